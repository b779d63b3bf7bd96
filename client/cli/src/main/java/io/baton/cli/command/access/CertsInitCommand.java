package io.baton.cli.command.access;

import io.baton.cli.command.LongDurationConverter;
import io.baton.cli.command.Subcommand;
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

/** Creates a certificate authority. Does not connect to the cluster. */
@Command(name = "init", description = "Create a certificate authority (CA).")
public final class CertsInitCommand extends Subcommand implements Runnable {
  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description = "Directory in which to create the CA. Default: ${DEFAULT-VALUE}.")
  Path ca = Path.of("baton-ca");

  @Option(
      names = "--valid",
      converter = LongDurationConverter.class,
      paramLabel = "DURATION",
      description = "Validity period of the CA certificate. Default: 3650d.")
  Duration valid = Duration.ofDays(3650);

  @Override
  public void run() {
    try {
      var _ = Authority.create(ca, Instant.now().plus(valid));
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.precondition(
          ca + " already contains a certificate authority; choose another directory with --ca");
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(
          ExitCode.FAILED, "cannot create a certificate authority in " + ca + ": " + e);
    }
    context.printText(
        "Created a certificate authority in "
            + ca
            + ". Anyone with its ca.key controls the cluster.");
  }
}
