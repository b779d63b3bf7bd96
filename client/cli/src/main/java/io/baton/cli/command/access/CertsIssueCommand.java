package io.baton.cli.command.access;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.LongDurationConverter;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Issues or renews a certificate. Does not connect to the cluster. */
@Command(
    name = "issue",
    description = "Issue a certificate with a new key, or renew an existing certificate.")
public final class CertsIssueCommand implements Runnable {
  private final CliContext context;

  @Parameters(
      paramLabel = "NAME",
      description = "Name to certify: a user, a member, or coordinator-ID.")
  String name = "";

  @Option(
      names = "--host",
      split = ",",
      paramLabel = "HOST",
      description =
          "Host names and IP addresses at which the certificate's owner accepts connections."
              + " Required for a coordinator. A renewal keeps the existing hosts by default.")
  List<String> hosts = new ArrayList<>();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Directory for ca.crt, tls.crt and tls.key. Default: NAME.")
  @Nullable Path to;

  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description = "Directory of the certificate authority. Default: ${DEFAULT-VALUE}.")
  Path ca = Path.of("baton-ca");

  @Option(
      names = "--valid",
      converter = LongDurationConverter.class,
      paramLabel = "DURATION",
      description = "Validity period of the certificate. Default: 365d.")
  Duration valid = Duration.ofDays(365);

  public CertsIssueCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
      throw new CommandFailure(
          ExitCode.USAGE, "NAME must consist of 1 to 64 letters, digits, '.', '_', '@' and '-'");
    }
    Path directory = to == null ? Path.of(name) : to;
    try {
      if (hosts.isEmpty()) {
        hosts = Authority.hostsIn(directory, name);
      }
      if (name.startsWith("coordinator-") && hosts.isEmpty()) {
        throw new CommandFailure(
            ExitCode.USAGE,
            "--host is required for a coordinator; list the hosts of its addresses");
      }
      Instant expiry = Authority.in(ca).issue(name, hosts, Instant.now().plus(valid), directory);
      context.printText(
          "Wrote the certificate for "
              + name
              + " to "
              + directory
              + ". It is valid until "
              + expiry.truncatedTo(ChronoUnit.SECONDS)
              + ".");
    } catch (NoSuchFileException e) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          e.getFile()
              + " is missing; specify the CA directory with --ca, or create a CA: baton certs"
              + " init");
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.USAGE, "--host: " + e.getMessage());
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "cannot issue the certificate: "
              + (e instanceof FileSystemException ? e.toString() : e.getMessage()));
    }
  }
}
