/**
 * The decisions of {@code baton run}, without I/O, threads or a clock. {@link
 * io.baton.run.core.SupervisorCore} starts and restarts the program, and {@link
 * io.baton.run.core.StopSequence} stops it.
 */
@NullMarked
package io.baton.run.core;

import org.jspecify.annotations.NullMarked;
