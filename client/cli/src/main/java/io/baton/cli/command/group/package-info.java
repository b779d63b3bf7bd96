/** Subcommands that create, change and delete groups. */
@NullMarked
package io.baton.cli.command.group;

import org.jspecify.annotations.NullMarked;
