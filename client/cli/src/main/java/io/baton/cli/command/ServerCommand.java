package io.baton.cli.command;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import picocli.CommandLine.Command;

/** Stands in the list of verbs; the start script runs the server in a process of its own kind. */
@Command(
    name = "server",
    description = "Run a coordinator: --config FILE, or --dev for one that forgets everything.")
final class ServerCommand implements Runnable {
  @Override
  public void run() {
    throw new CommandFailure(
        ExitCode.USAGE, "the server is started by the script: bin/baton server --config FILE");
  }
}
