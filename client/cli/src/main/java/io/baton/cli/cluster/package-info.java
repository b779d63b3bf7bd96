/** Probes each coordinator and its ports for {@code baton doctor}. */
@NullMarked
package io.baton.cli.cluster;

import org.jspecify.annotations.NullMarked;
