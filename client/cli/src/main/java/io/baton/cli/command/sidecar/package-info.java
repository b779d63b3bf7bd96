/** Long-running subcommands that supervise a service or route traffic to it. */
@NullMarked
package io.baton.cli.command.sidecar;

import org.jspecify.annotations.NullMarked;
