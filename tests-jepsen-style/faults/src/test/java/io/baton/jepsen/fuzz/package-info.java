/** Fuzzes every decoder and every port with mutated input. */
@NullMarked
package io.baton.jepsen.fuzz;

import org.jspecify.annotations.NullMarked;
