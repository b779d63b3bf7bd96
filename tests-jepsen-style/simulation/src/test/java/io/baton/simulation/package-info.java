/** Tests of the simulation and of the code that it runs. */
@NullMarked
package io.baton.simulation;

import org.jspecify.annotations.NullMarked;
