/**
 * The checks of {@code baton doctor}, with one class per subject. They evaluate the collected facts
 * and do no I/O.
 */
@NullMarked
package io.baton.cli.doctor;

import org.jspecify.annotations.NullMarked;
