/** An in-process coordinator, and tests that need only its responses. */
@NullMarked
package io.baton.jepsen.inprocess;

import org.jspecify.annotations.NullMarked;
