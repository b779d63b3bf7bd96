/** Black-box tests of {@code baton run} with real programs. */
@NullMarked
package io.baton.jepsen.programs;

import org.jspecify.annotations.NullMarked;
