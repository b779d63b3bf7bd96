/** The subcommands for routine work on the members of a group with replication. */
@NullMarked
package io.baton.cli.command.replica;

import org.jspecify.annotations.NullMarked;
