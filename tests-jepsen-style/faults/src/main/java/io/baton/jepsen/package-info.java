/** Fault injection tests of complete clusters. */
@NullMarked
package io.baton.jepsen;

import org.jspecify.annotations.NullMarked;
