package io.baton.cli.command.bundle;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.access.AccessTokenCommand;
import io.baton.cli.command.access.CaOptions;
import io.baton.cli.command.group.ModeOptions;
import io.baton.cli.command.group.SpecOptions;
import io.baton.cli.command.sidecar.ServiceFile;
import io.baton.cli.spec.SpecSettings;
import io.baton.cli.spec.SpecText;
import io.baton.cli.text.AccessText;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TokenIssuer;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.tls.PrivateFile;
import io.baton.tls.Tokens;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates what is missing of a service's group and account, and writes new credentials. */
@Command(
    name = "service",
    description = {
      "Create a service's group and account, and write its credentials to GROUP.bundle.",
      "An existing group or account is left unchanged, so you can repeat the command for a new"
          + " certificate or token."
    })
public final class BundleServiceCommand extends ClusterSubcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the group, and of its account. Optional with --file.")
  String group = "";

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "A service file, which baton install then runs. It has the group's settings too. Default:"
              + " that of the previous bundle.")
  @Nullable Path serviceFile;

  @Option(
      names = "--members",
      paramLabel = "PATTERN",
      description = "Member ids that the account may use. Default: any, such as the host names.")
  String members = "";

  @Option(
      names = "--host",
      split = ",",
      paramLabel = "HOST",
      description =
          "The members' host names and IP addresses, for Prometheus and hold-if-peers-agree to"
              + " connect to. Default: those of the previous bundle.")
  List<String> hosts = new ArrayList<>();

  @Option(
      names = "--survive-outages",
      description =
          "Keep the service running while no coordinator is reachable: set hold-if-peers-agree in"
              + " a new or empty group, and make baton install set up a peer port and a state"
              + " directory. Needs --host. Default: as in the previous bundle, while the group has"
              + " that policy.")
  boolean surviveOutages;

  @Option(names = "--token", description = "Authenticate with a new token, not a certificate.")
  boolean token;

  @Option(
      names = "--keep-old",
      converter = AccessTokenCommand.KeepOldConverter.class,
      paramLabel = "DURATION",
      description = "With --token, how long the previous token stays valid. Default: 24h.")
  @Nullable Duration keepOld;

  @Mixin CaOptions ca = new CaOptions();
  @Mixin ModeOptions mode = new ModeOptions();
  @Mixin SpecOptions spec = new SpecOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ca.attempt(() -> write(context.operator(cluster)));
    return ExitCode.OK;
  }

  private void write(Operator operator) throws IOException, GeneralSecurityException {
    Optional<ServiceFile> described = Optional.ofNullable(serviceFile).map(this::read);
    if (group.isEmpty()) {
      throw new IllegalArgumentException("missing NAME; give it, or a service file with -f FILE");
    }
    Bundle.requireName("group name", group);
    if (group.startsWith(Bundle.COORDINATOR_PREFIX)) {
      throw new IllegalArgumentException(
          "a certificate named "
              + group
              + " would have a coordinator's permissions; use another name");
    }
    if (token ? !hosts.isEmpty() : keepOld != null) {
      throw new IllegalArgumentException(
          "--keep-old needs --token, and --host needs a certificate");
    }
    RunningCluster running = RunningCluster.read(context, operator, ca.directory());
    GroupSpec requested = described.map(each -> each.group().spec()).orElseGet(this::flags);
    ServiceRegistration service =
        new ServiceRegistration(context, operator, group, requested, members);
    String text =
        described.isPresent()
            ? described.filter(ServiceFile::hasRunSection).map(ServiceFile::text).orElse("")
            : previous(running).map(Issuance::configuration).findFirst().orElse("");
    GroupSpec effective = service.effectiveSpec();
    Issuance issuance = issuance(running, requested, effective).withServiceFile(text);
    if (issuance.surviveOutages()
        && described.stream()
            .anyMatch(each -> !(each.values("ip").isEmpty() && each.values("unit").isEmpty()))) {
      throw new IllegalArgumentException(
          "--survive-outages cannot be used with the file's ip or unit");
    }
    Path file = running.ca().output(issuance);
    running.record();
    if (token) {
      service.register(issuance.surviveOutages());
      Duration keep = keepOld == null ? Tokens.DEFAULT_KEEP_OLD : keepOld;
      ChangeAccessResponse response =
          new TokenIssuer(operator.access()::change, context.actor(""), group, keep)
              .issue(secret -> store(running.ca(), issuance, secret));
      context.printText(group + " has a new token." + AccessText.oldTokens(response));
    } else {
      // An invalid host must fail before the cluster changes.
      Bundle bundle = running.ca().withCertificate(issuance, ca.until());
      service.register(issuance.surviveOutages());
      PrivateFile.write(file, bundle.toJson());
    }
    running.ca().record(issuance);

    context.printText("Wrote the bundle. For each of the service's machines, run:");
    context.print("  " + InstallCommand.overSsh("HOST", CaOptions.shorten(file)));
    if (text.isEmpty() && SpecText.isReplicated(effective)) {
      context.printText(
          "If Baton runs a database, the first installation also needs: --user USER"
              + " --run-option recipe=NAME --run-option address=HOST:PORT -- COMMAND");
    } else if (text.isEmpty()) {
      context.printText(
          "If Baton runs the program, the first installation also needs: --user USER -- COMMAND"
              + (issuance.surviveOutages() ? "" : ", or --unit UNIT."));
    }
  }

  private GroupSpec flags() {
    return mode.applyTo(spec.spec());
  }

  /** Reads the service file, and takes the options that it implies. */
  private ServiceFile read(Path path) {
    ServiceFile described = ServiceFile.forBundle(context, path);
    String name = described.group().name();
    if (!group.isEmpty() && !group.equals(name)) {
      throw new IllegalArgumentException(path + " describes the group " + name + ", not " + group);
    }
    if (!SpecSettings.of(flags()).isEmpty()) {
      throw new IllegalArgumentException("with --file, put the group's settings into " + path);
    }
    group = name;
    surviveOutages |= described.options().contains("--survive-outages");
    return described;
  }

  private Issuance issuance(RunningCluster running, GroupSpec requested, GroupSpec effective)
      throws IOException {
    Issuance plain = Issuance.ofService(running.name(), group, hosts(running), token);
    boolean holds = OutageRequirements.holds(effective);
    if (!surviveOutages && !(holds && previous(running).anyMatch(Issuance::surviveOutages))) {
      if (holds) {
        context.notice(
            "warning: with hold-if-peers-agree, a member without a peer port cannot become active;"
                + " to set one up, add --survive-outages");
      }
      return plain;
    }
    if (token) {
      throw new IllegalArgumentException(
          "a service with --survive-outages cannot use --token: its peer port needs a certificate");
    }
    if (requested.getFailover().getOnCoordinatorLossValue() != 0
        && !OutageRequirements.holds(requested)) {
      throw new IllegalArgumentException(
          "--survive-outages cannot be used with another --on-coordinator-loss");
    }
    OutageRequirements.requireMode(effective);
    OutageRequirements.requireHosts(
        plain.hosts(), running.hosts().stream().allMatch(each -> each.api().isLoopback()));
    return plain.survivingOutages();
  }

  private static void store(CaDirectory directory, Issuance issuance, String secret) {
    Path file = directory.output(issuance);
    try {
      PrivateFile.write(file, directory.withToken(issuance, secret + "\n").toJson());
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "cannot write %s: %s; the previous token will expire, so repeat the command"
              .formatted(file, e));
    }
  }

  private List<String> hosts(RunningCluster running) throws IOException {
    return token || !hosts.isEmpty()
        ? hosts
        : previous(running).flatMap(each -> each.hosts().stream()).toList();
  }

  private Stream<Issuance> previous(RunningCluster running) throws IOException {
    List<Issuance.Form> forms = List.of(Issuance.Form.SERVICE, Issuance.Form.SERVICE_WITH_TOKEN);
    return running.ca().records().stream()
        .filter(each -> forms.contains(each.form()) && each.name().equals(group));
  }
}
