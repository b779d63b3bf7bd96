/** Runs the hanging and the healthy programs of {@code tests-jepsen-style/hangs}. */
@NullMarked
package io.baton.jepsen.hangs;

import org.jspecify.annotations.NullMarked;
