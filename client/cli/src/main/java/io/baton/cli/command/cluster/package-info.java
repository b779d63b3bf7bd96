/** Subcommands for coordinators, upgrades, backups and recovery. */
@NullMarked
package io.baton.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
