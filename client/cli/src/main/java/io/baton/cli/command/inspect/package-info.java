/** Read-only subcommands that show the cluster's state and history. */
@NullMarked
package io.baton.cli.command.inspect;

import org.jspecify.annotations.NullMarked;
