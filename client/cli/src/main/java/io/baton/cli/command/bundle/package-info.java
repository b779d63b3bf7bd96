/** The subcommands that write and install bundles. */
@NullMarked
package io.baton.cli.command.bundle;

import org.jspecify.annotations.NullMarked;
