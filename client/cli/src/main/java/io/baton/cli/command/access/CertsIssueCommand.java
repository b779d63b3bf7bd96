package io.baton.cli.command.access;

import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.command.Subcommand;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Issues or renews a certificate. Does not connect to the cluster. */
@Command(
    name = "issue",
    description = "Issue a certificate with a new key, or renew an existing certificate.")
public final class CertsIssueCommand extends Subcommand implements Runnable {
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

  @Mixin CaOptions ca = new CaOptions();

  @Override
  public void run() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
      throw CommandFailure.usage(
          "NAME must consist of 1 to 64 letters, digits, '.', '_', '@' and '-'");
    }
    ca.attempt(() -> issue(to == null ? Path.of(name) : to));
  }

  private void issue(Path target) throws IOException, GeneralSecurityException {
    if (hosts.isEmpty()) {
      hosts = Authority.hostsIn(target, name);
    }
    if (name.startsWith("coordinator-") && hosts.isEmpty()) {
      throw CommandFailure.usage(
          "--host is required for a coordinator; list the hosts of its addresses");
    }
    CaDirectory directory = new CaDirectory(ca.directory());
    Issuance issuance = directory.inDirectory(name, hosts, target);
    Instant until = ca.until();
    try {
      directory.issue(issuance, until);
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("--host: " + e.getMessage());
    }
    try {
      directory.record(issuance);
    } catch (IOException readOnly) {
      context.notice("warning: baton certs renew may miss this certificate: " + readOnly);
    }
    context.printText(
        "Wrote the certificate for %s to %s. It is valid until %s."
            .formatted(
                name, target, directory.authority().expiry(until).truncatedTo(ChronoUnit.SECONDS)));
  }
}
