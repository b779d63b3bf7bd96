package io.baton.cli.command.access;

import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.bundle.Renewal;
import io.baton.cli.command.Subcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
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

/** Renews the certificates of a CA directory. Does not connect to the cluster. */
@Command(
    name = "renew",
    description = {
      "Renew every certificate and bundle that the CA has issued.",
      "The names and hosts stay, and the keys are new. If the CA would expire less than a year"
          + " after the new certificates, it is renewed too. Install the results in any order."
    })
public final class CertsRenewCommand extends Subcommand implements Runnable {
  @Parameters(paramLabel = "NAME", arity = "0..*", description = "Renew only these names.")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--shared-name",
      paramLabel = "HOST",
      split = ",",
      description = "Replace the names that all coordinators' certificates share. '' removes them.")
  @Nullable List<String> sharedNames;

  @Mixin CaOptions ca = new CaOptions();

  @Override
  public void run() {
    ca.attempt(this::renew);
  }

  private void renew() throws IOException, GeneralSecurityException {
    CaDirectory directory = new CaDirectory(ca.directory());
    Instant until = ca.until();
    Renewal renewal = new Renewal(directory, until);
    List<Issuance> selected = select(renewal.candidates());
    if (renewal.extendAuthorityIfDue()) {
      context.printText(
          "Renewed the CA until %s. Its key is the same. Also copy its ca.crt to any client that is not listed here."
              .formatted(directory.authority().certificate().getNotAfter().toInstant()));
    }
    if (sharedNames != null) {
      directory.setSharedNames(sharedNames);
    }
    Instant expiry = directory.authority().expiry(until);
    if (expiry.isBefore(until)) {
      context.notice(
          "warning: the CA expires at " + expiry + "; renew it with the tool that created it");
    }
    List<String> skipped = new ArrayList<>();
    for (Issuance each : selected) {
      String what =
          each.form() == Issuance.Form.SERVICE_WITH_TOKEN
              ? "it keeps its token"
              : "valid until " + expiry.truncatedTo(ChronoUnit.SECONDS);
      try {
        context.print(CaOptions.shorten(renewal.renew(each)) + ": " + what);
      } catch (Renewal.SkippedException e) {
        skipped.add(each.name() + " was not renewed, because " + e.getMessage());
      }
    }
    context.printText(
        "Install each bundle on its machines with baton install, and copy each directory over its"
            + " installed copies. Nothing needs a restart.");
    if (!skipped.isEmpty()) {
      throw new CommandFailure(ExitCode.FAILED, skipped);
    }
  }

  private List<Issuance> select(List<Issuance> all) {
    List<String> unknown = new ArrayList<>(names);
    unknown.removeAll(all.stream().map(Issuance::name).toList());
    if (all.isEmpty() || !unknown.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          "%s has no record of %s; issue it with: baton certs issue NAME"
              .formatted(
                  ca.directory(),
                  unknown.isEmpty() ? "any certificate" : String.join(", ", unknown)));
    }
    return all.stream().filter(each -> names.isEmpty() || names.contains(each.name())).toList();
  }
}
