/** Visits each coordinator and its ports, for the doctor. */
@NullMarked
package io.baton.cli.cluster;

import org.jspecify.annotations.NullMarked;
