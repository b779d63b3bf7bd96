/** Mutated input for every decoder and every port. */
@NullMarked
package io.baton.jepsen.fuzz;

import org.jspecify.annotations.NullMarked;
