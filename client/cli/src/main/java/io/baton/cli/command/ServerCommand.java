package io.baton.cli.command;

import io.baton.operator.internal.CommandFailure;
import picocli.CommandLine.Command;

/**
 * A placeholder that makes {@code server} appear in the help. The launcher script starts the server
 * with a different main class.
 */
@Command(
    name = "server",
    description = "Run a coordinator with --config FILE, or a temporary one with --dev.")
final class ServerCommand implements Runnable {
  @Override
  public void run() {
    throw CommandFailure.usage(
        "the server must be started with the launcher script: bin/baton server --config FILE");
  }
}
