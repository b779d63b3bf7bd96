/** Runs the production supervisor of {@code baton run} around a model program and a model guard. */
@NullMarked
package io.baton.simulation.supervised;

import org.jspecify.annotations.NullMarked;
