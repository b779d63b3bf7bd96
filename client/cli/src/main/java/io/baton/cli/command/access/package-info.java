/** Subcommands for accounts and certificates. */
@NullMarked
package io.baton.cli.command.access;

import org.jspecify.annotations.NullMarked;
