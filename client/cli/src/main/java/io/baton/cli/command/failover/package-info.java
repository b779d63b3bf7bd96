/** Subcommands that move leases or control automatic failover. */
@NullMarked
package io.baton.cli.command.failover;

import org.jspecify.annotations.NullMarked;
