package io.baton.cli.command.access;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.authority.Authority;
import java.io.IOException;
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

/** Issues or renews a certificate; asks no cluster. */
@Command(
    name = "issue",
    description = "Issue a certificate with a new key, or renew one in its place.")
public final class CertsIssueCommand implements Runnable {
  private final CliContext context;

  @Parameters(
      paramLabel = "NAME",
      description = "Whose it is: a person's, a member's, or coordinator-ID.")
  String name = "";

  @Option(
      names = "--host",
      split = ",",
      paramLabel = "HOST",
      description =
          "Names and addresses at which others connect to it; a coordinator needs them. A renewal"
              + " keeps them.")
  List<String> hosts = new ArrayList<>();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Where to write ca.crt, tls.crt and tls.key; otherwise into NAME.")
  @Nullable Path to;

  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description = "The directory of the authority: ${DEFAULT-VALUE}.")
  Path ca = Path.of("baton-ca");

  @Option(names = "--valid", paramLabel = "DURATION", description = "How long it lasts: 365d.")
  Duration valid = Duration.ofDays(365);

  public CertsIssueCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
      throw new CommandFailure(
          ExitCode.USAGE, "NAME takes 1 to 64 letters, digits, '.', '_', '@' and '-'");
    }
    Path directory = to == null ? Path.of(name) : to;
    try {
      if (hosts.isEmpty()) {
        hosts = Authority.hostsIn(directory, name);
      }
      if (name.startsWith("coordinator-") && hosts.isEmpty()) {
        throw new CommandFailure(
            ExitCode.USAGE, "--host: a coordinator needs the hosts of its addresses");
      }
      Instant end = Authority.in(ca).issue(name, hosts, Instant.now().plus(valid), directory);
      context.tell(
          "The certificate of "
              + name
              + " is in "
              + directory
              + ", valid until "
              + end.truncatedTo(ChronoUnit.SECONDS)
              + ".");
    } catch (NoSuchFileException e) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          e.getFile() + " is missing; name the authority with --ca, or make one: baton certs init");
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.USAGE, "--host: " + e.getMessage());
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitCode.FAILED, "no certificate was issued: " + e);
    }
  }
}
