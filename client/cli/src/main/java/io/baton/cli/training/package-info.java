/** The training run that selects the classes for the distribution's AppCDS archive. */
@NullMarked
package io.baton.cli.training;

import org.jspecify.annotations.NullMarked;
