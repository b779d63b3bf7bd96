/** The root command and the base classes of its subcommands, which are in the subpackages. */
@NullMarked
package io.baton.cli.command;

import org.jspecify.annotations.NullMarked;
