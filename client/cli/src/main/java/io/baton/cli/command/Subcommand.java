package io.baton.cli.command;

/** The base class of subcommands that read the global options, or print anything. */
public abstract class Subcommand {
  /** Set by {@link BatonCommand#commandLine} before the arguments are parsed. */
  @SuppressWarnings("NullAway.Init")
  protected CliContext context;
}
