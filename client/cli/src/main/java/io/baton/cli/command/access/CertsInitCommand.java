package io.baton.cli.command.access;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes a certificate authority; asks no cluster. */
@Command(name = "init", description = "Make a certificate authority.")
public final class CertsInitCommand implements Runnable {
  private final CliContext context;

  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description = "The directory of the authority: ${DEFAULT-VALUE}.")
  Path ca = Path.of("baton-ca");

  @Option(names = "--valid", paramLabel = "DURATION", description = "How long it lasts: 3650d.")
  Duration valid = Duration.ofDays(3650);

  public CertsInitCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    try {
      var unused = Authority.create(ca, Instant.now().plus(valid));
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          ExitCode.PRECONDITION, ca + " is taken already; name another with --ca");
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitCode.FAILED, "no authority was made in " + ca + ": " + e);
    }
    context.tell("The authority is in " + ca + ". Who has its ca.key controls the cluster.");
  }
}
