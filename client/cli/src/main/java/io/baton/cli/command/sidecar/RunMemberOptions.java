package io.baton.cli.command.sidecar;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.internal.runtime.DefaultStateDirectory;
import io.baton.cli.command.CliContext;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecSettings;
import io.baton.files.Quantities;
import io.baton.files.internal.MetadataKeys;
import io.baton.operator.internal.CommandFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code baton run} that describe the member, as an embedded agent would. */
final class RunMemberOptions {
  private static final int MAX_WEIGHT = 1_000;

  @Option(
      names = "--member",
      paramLabel = "ID",
      description = "This member's id within the group. Default: the host name.")
  String member = "";

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description =
          "Address at which clients reach the service. Published to watchers of the group.")
  String address = "";

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description =
          "Where to serve /active, /passive, /ready, /live, /healthy, /role and /metrics.")
  String http = "";

  @Option(
      names = "--host",
      paramLabel = "NAME",
      description =
          "This member's host, for `drain --host` and `spread: host`. Default: the host name.")
  @Nullable String host;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "This member's zone, for the group's `zones` and `spread: zone`.")
  String zone = "";

  @Option(
      names = "--weight",
      paramLabel = "N",
      description = "This member's weight, from 1 to 1000. Default: 1.")
  int weight = 1;

  @Option(
      names = "--metadata",
      paramLabel = "KEY=VALUE",
      description = "Metadata to publish to members and watchers of the group. May be repeated.")
  Map<String, String> metadata = new LinkedHashMap<>();

  @Option(
      names = "--state-directory",
      paramLabel = "DIRECTORY",
      description =
          "A local directory for this member alone. With it, a restarted supervisor need not wait"
              + " for its old lease to expire, and baton witness can report a crash.")
  @Nullable Path stateDirectory;

  @Option(
      names = "--survive-outages",
      description =
          "Keep working while no coordinator is reachable, in a group with hold-if-peers-agree."
              + " Defaults --peers to port 7090 at this machine's host in the certificate, and"
              + " --state-directory to one in ~/.local/state/baton. Adds the policy to"
              + " --create-group. Not with --unit or --ip.")
  boolean surviveOutages;

  @Option(
      names = "--peers",
      paramLabel = "HOST:PORT",
      description =
          "Where to listen for the other members, for `on-coordinator-loss: hold-if-peers-agree`."
              + " Needs --state-directory.")
  String peers = "";

  @Option(
      names = "--peers-advertise",
      paramLabel = "HOST:PORT",
      description = "The address that the other members connect to. Default: that of --peers.")
  String peersAdvertise = "";

  @Option(
      names = "--insecure-peers",
      description = "Allow --peers on an address other than loopback without a certificate.")
  boolean insecurePeers;

  @Option(
      names = "--spec-commands",
      description =
          "Allow any `command` check of the group to run on this machine. A group with such a check refuses a new member without this option or --file, whose own checks always run.")
  boolean specCommands;

  @Option(
      names = "--rollout",
      paramLabel = "ID",
      description =
          "The release that this member runs. A new ID gets the role for a trial, and its standbys"
              + " fail /ready until it has passed. A crash fails the trial, whatever --restarts"
              + " allows, and the role returns. Default: $BATON_ROLLOUT.")
  @Nullable String rollout;

  @Option(
      names = "--rollout-trial",
      paramLabel = "DURATION",
      description =
          "How long a new release must work to pass its trial. Default: $BATON_ROLLOUT_TRIAL, or 10s.")
  @Nullable Duration rolloutTrial;

  @Option(
      names = "--settle-time",
      converter = SettleTimeConverter.class,
      paramLabel = "DURATION",
      description =
          "How long the command must run for its start to have worked. Without a check of its own port, a"
              + " switchover or drain waits this long, and fails if the command does. Default:"
              + " $BATON_SETTLE_TIME, or 5s.")
  @Nullable Duration settleTime;

  /** Accepts zero, as {@code BATON_SETTLE_TIME} does. */
  static final class SettleTimeConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return Quantities.duration(text);
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(String.valueOf(invalid.getMessage()));
      }
    }
  }

  @Mixin CreateGroupOption createGroup = new CreateGroupOption();

  /** The group of the service file, if there is one. */
  @Nullable GroupFile service;

  String id(CliContext context) {
    return member.isEmpty() ? context.streams().host().toLowerCase(Locale.ROOT) : member;
  }

  /** Returns the given state directory, or creates the default of {@code --survive-outages}. */
  @Nullable Path prepareStateDirectory() {
    return stateDirectory == null && surviveOutages
        ? DefaultStateDirectory.create(peers.isEmpty() ? peersAdvertise : peers)
        : stateDirectory;
  }

  /**
   * Returns an agent builder with these options. The supervisor adds the state directory.
   *
   * @param reportsPosition whether a recipe tells the coordinators how far the data lags
   */
  AgentBuilder agent(CliContext context, String group, boolean reportsPosition) {
    validate();
    AgentBuilder builder =
        Agent.builder()
            .endpoints(context.endpoints())
            .http(http)
            .zone(zone)
            .insecurePeers(insecurePeers)
            .surviveOutages(surviveOutages)
            .group(group)
            .member(id(context))
            .address(address)
            .weight(weight)
            .allowSpecCommands(specCommands);
    metadata.forEach(builder::metadata);
    declareUnsupportedSettings(builder, reportsPosition);
    if (host != null) {
      builder.host(host);
    }
    if (!peers.isEmpty() || surviveOutages) {
      builder.peers(peers, peersAdvertise.isEmpty() ? peers : peersAdvertise);
    }
    if (settleTime != null) {
      builder.settleTime(settleTime);
    }
    addRollout(builder, context.streams().environment().getOrDefault("BATON_ROLLOUT", ""));
    return service == null
        ? createGroup.applyTo(builder, context, group)
        : builder.createGroup(SpecSettings.of(service.spec()));
  }

  private void declareUnsupportedSettings(AgentBuilder builder, boolean reportsPosition) {
    List<String> settings = new ArrayList<>();
    // A file's next version may add a command check, which the group must accept before it is
    // installed.
    if (!specCommands && service == null) {
      settings.add(MetadataKeys.UNSUPPORTED_COMMAND_CHECKS);
    }
    if (!reportsPosition) {
      settings.add(MetadataKeys.UNSUPPORTED_MAX_LAG);
    }
    if (!settings.isEmpty()) {
      builder.metadata(MetadataKeys.UNSUPPORTED, String.join(",", settings));
    }
  }

  /** The agent takes from the environment whatever is not set here. */
  private void addRollout(AgentBuilder builder, String inheritedId) {
    if (rolloutTrial != null) {
      if (rollout == null && inheritedId.isEmpty()) {
        throw CommandFailure.usage("--rollout-trial needs --rollout or BATON_ROLLOUT");
      }
      builder.rollout(rollout == null ? inheritedId : rollout, rolloutTrial);
    } else if (rollout != null) {
      builder.rollout(rollout);
    }
  }

  private void validate() {
    if (!address.matches("|.+:[0-9]{1,5}") || address.contains("/")) {
      throw CommandFailure.usage("--address: '" + address + "' is not HOST:PORT");
    }
    if (weight < 1 || weight > MAX_WEIGHT) {
      throw CommandFailure.usage("--weight: " + weight + " is not between 1 and 1000");
    }
    if (!surviveOutages && peers.isEmpty() && !peersAdvertise.isEmpty()) {
      throw CommandFailure.usage("--peers-advertise needs --peers");
    }
    if (!surviveOutages && !peers.isEmpty() && stateDirectory == null) {
      throw CommandFailure.usage("--peers needs --state-directory");
    }
  }
}
