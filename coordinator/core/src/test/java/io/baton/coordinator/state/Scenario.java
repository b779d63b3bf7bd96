package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.OperatingState.WithheldFailovers;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.CrossZoneWait;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.MetadataKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario transcript against the state machine. It keeps the transcript's comments and
 * command lines ({@code > switchover orders to=db-2}), and writes each command's result and events
 * below the command.
 *
 * <p>The cluster is at the latest feature level. Only a transcript about a replay rule or about the
 * raise starts lower.
 *
 * <p>A session is identified by its agent's name. If a command needs an epoch, a revision or a
 * renewal number, it uses the current one unless the line specifies another.
 *
 * <pre>
 * > open A                     opens a session for agent A
 * > crash A                    a witness reports that agent A's process has exited
 * > renew A                    sends one keepalive
 * > create G ttl=5000          > update G ttl=2000 if=2       > delete G      > settle G revision=9
 * > join A G M READY incarnation=i-2 directory=d dead=i-1
 * > ready A G UNHEALTHY        > leave A G                    > close A
 * > started A G epoch=4        > lapsed A G because=LAPSED    > stopped A G
 * > expire A G renewal=1       > expire-session A             > takeover A    > force G
 * > switchover G from=M to=M slot=1 wait=5000
 * > failover G to=M            > revoke G                     > ack G
 * > drain G M                  > undrain G M                  > drain-host H  > undrain-host H
 * > drain-zone Z               > undrain-zone Z               > abort-handover zone=Z
 * > pause G millis=60000       > pause                        > resume G      > resume
 * > over G RETRY of=A          > records G                  prints track records and allowances
 * > over G COOL_DOWN number=0  > disconnected A G
 * > obstacle A G CANNOT_START  > obstacle A G NONE            > started A G unconfirmed=1
 * > peers A G                  acknowledges the peer list that is currently offered
 * > claim-lease A G M READY epoch=6 peers=M,N seen=9 data=D offset=5     a join with a claim
 * > promises G M valid=0       reports whether the member's promises are valid
 * > backup                     > lose-cluster                 continues from the backup's seed
 * > returns A G                announces that the member is restarting and will return
 * > level 3                    as the first command, starts below the latest feature level
 * > raise level=4              raises the cluster's feature level, by default to the latest
 * > enable A G                 enables release requests for the agent (in a join: releases=1)
 * > releasing A G because=LEFT > overdue G [waits=0]          demote-deadline has passed
 * > force-handover G           > abort-handover G member=M    > abort-handover host=H
 * > lease G                    prints the state of the group's lease
 * > progress A G position=7    > explain G                    > withheld G
 * > sweep hours=24             the leader sweeps that often   > forget-absent G millis=0
 * > clock 60                   applies all later rounds at this second of the wall clock
 * > until 70 A,B               advances that clock second by second, while these agents renew
 * > routed G                   prints the member that routers send traffic to
 * </pre>
 *
 * <p>{@link LockWords} lists the commands for locks and jobs, and {@link IncidentWords} those for
 * incidents.
 *
 * <p>The commands accept these options:
 *
 * <ul>
 *   <li>{@code create} and {@code update}: mode, slots, min-active, ttl, demote, failover, grace,
 *       lock-delay, cool-down, flap-budget, failback, zones, max-lag and max-moves. {@code
 *       priority.M} and {@code weight.M} apply to member M, and {@code set.SPREAD=2} sets a {@link
 *       GroupSetting}.
 *   <li>{@code join}: host, zone, weight, rollout, peer (the member's peer address) and stopped (an
 *       epoch).
 *   <li>{@code ready} and {@code conditions}: see {@link HealthWords}.
 *   <li>{@code failover}: holder-is-dead=1.
 *   <li>Any command: by and why, which set the actor and the reason.
 * </ul>
 *
 * <p>Rounds are one second apart. An event that completes a handover is followed by the handover
 * record, with times in milliseconds since the detection.
 */
public final class Scenario {
  /** Event details that are omitted from transcripts, because no scenario depends on them. */
  private static final Pattern OMITTED_DETAILS =
      Pattern.compile("address|mode|slots|failover|promote_millis|demote_millis|(old|new)\\..+");

  private StateFixture cluster;
  private final Map<String, Long> sessions;
  private final Map<Long, Long> keepalives = new LinkedHashMap<>();

  /** The time at which the clock was stopped, or 0 if it is running. */
  private long clockMillis;

  private List<Entity> backup = List.of();

  /** An immutable copy of a scenario whose clock is stopped. It can be continued many times. */
  public record Checkpoint(List<Entity> entities, Map<String, Long> sessions, long clockMillis) {}

  /** Creates a scenario with an empty cluster at the latest feature level. */
  public Scenario() {
    cluster = new StateFixture();
    sessions = new LinkedHashMap<>();
  }

  /** Creates a scenario that continues from a checkpoint. */
  public Scenario(Checkpoint from) {
    cluster = new StateFixture(ClusterState.restore(from.entities().stream()));
    sessions = new LinkedHashMap<>(from.sessions());
    clockMillis = from.clockMillis();
  }

  public Checkpoint checkpoint() {
    return new Checkpoint(cluster.entities().toList(), Map.copyOf(sessions), clockMillis);
  }

  public ClusterState state() {
    return cluster.state();
  }

  /** Returns the events of the last round. */
  public List<HistoryEvent> events() {
    return cluster.events();
  }

  /** Runs the transcript's commands, and returns the transcript with their actual output. */
  static String play(String transcript) {
    return new Scenario().continueWith(transcript);
  }

  /** Runs the transcript's commands in this scenario, and returns it with their actual output. */
  public String continueWith(String transcript) {
    List<String> lines = new ArrayList<>();
    for (String line : transcript.lines().toList()) {
      if (line.startsWith("> ")) {
        lines.add(line);
        lines.addAll(play(new ScenarioWords(line.substring(2))));
      } else if (line.isBlank() || line.startsWith("#")) {
        lines.add(line);
      }
    }
    return String.join("\n", lines) + "\n";
  }

  /** Applies a command that changes the state, without formatting its output. */
  public RoundResult apply(ScenarioWords words) {
    if (words.verb().equals("clock")) {
      clockMillis = 1_000 * Long.parseLong(words.word(1));
    }
    if (words.verb().equals("level")) {
      if (state().revision() != 0) {
        throw new IllegalArgumentException("only an empty cluster can start at a level: " + words);
      }
      cluster = new StateFixture(Integer.parseInt(words.word(1)));
    }
    if (clockMillis != 0) {
      cluster.setNextMillis(clockMillis);
    }
    return switch (words.verb()) {
      case "clock", "level" -> cluster.round(List.of());
      case "renew" -> cluster.round(List.of(keepalive(words)));
      case "progress" -> {
        ReplicationProgress progress = new ReplicationProgress(words.option("position", 0), -1);
        yield cluster.round(List.of(keepalive(words).with(Map.of(words.word(2), progress))));
      }
      default -> request(words);
    };
  }

  /** Applies a round in every second, so that the time is no outage. */
  private void runUntil(ScenarioWords words) {
    while (clockMillis < 1_000 * Long.parseLong(words.word(1))) {
      clockMillis += 1_000;
      cluster.setNextMillis(clockMillis);
      cluster.round(
          Stream.of(words.wordOr(2, "").split(","))
              .filter(agent -> !agent.isEmpty())
              .map(agent -> keepalive(new ScenarioWords("renew " + agent)))
              .toList());
    }
  }

  private Renewal keepalive(ScenarioWords words) {
    long session = session(words);
    return new Renewal(session, keepalives.merge(session, 1L, Long::sum));
  }

  private RoundResult request(ScenarioWords words) {
    Actor actor = new Actor(words.option("by", "system"), words.option("why", ""));
    RoundResult result = cluster.round(List.of(), new CommandRequest(null, actor, command(words)));
    if (result.outcomes().get(0) instanceof Outcome.Applied applied
        && applied.result() instanceof Outcome.Opened opened) {
      sessions.put(words.word(1), opened.session());
    }
    return result;
  }

  private List<String> play(ScenarioWords words) {
    if (words.verb().equals("clock") || words.verb().equals("level")) {
      apply(words);
      return List.of();
    }
    if (words.verb().equals("backup")) {
      backup = cluster.entities().toList();
      return List.of();
    }
    if (words.verb().equals("lose-cluster")) {
      cluster = new StateFixture(StateRestorer.seed(ClusterState.restore(backup.stream()), 0, 0));
      return List.of();
    }
    if (words.verb().equals("progress")) {
      apply(words);
      List<String> lines = cluster.events().stream().map(Scenario::line).toList();
      return lines.isEmpty() ? List.of("  nothing to do") : lines;
    }
    if (words.verb().equals("sweep")) {
      return sweep(words.option("hours", 1));
    }
    if (words.verb().equals("explain")) {
      return explain(words);
    }
    if (words.verb().equals("replicas")) {
      return ReplicationWords.describe(cluster.group(words.word(1)));
    }
    if (words.verb().equals("routed")) {
      Lease lease = ClaimRules.routedLease(state(), cluster.group(words.word(1)), 0);
      return List.of("  " + (lease == null || lease.isLeaving() ? "nobody" : lease.member()));
    }
    if (words.verb().equals("incidents")) {
      return IncidentWords.describe(state(), words.word(1));
    }
    if (words.verb().equals("times")) {
      apply(words);
      return List.of();
    }
    if (words.verb().equals("until")) {
      runUntil(words);
      return List.of();
    }
    if (words.verb().equals("records")) {
      return HealthWords.describe(state(), cluster.group(words.word(1)));
    }
    if (words.verb().equals("lease")) {
      return List.of(lease(words));
    }
    if (words.verb().equals("withheld")) {
      WithheldFailovers withheld = cluster.group(words.word(1)).info().operating().withheld();
      return List.of("  " + withheld.count() + ", the last at " + withheld.lastAtMillis());
    }
    if (words.verb().equals("renew")) {
      RenewalResult renewal = apply(words).renewals().get(0);
      String result = renewal.isSessionGone() ? "  gone" : "  renewal " + renewal.renewalNumber();
      return Stream.concat(Stream.of(result), cluster.events().stream().map(Scenario::line))
          .toList();
    }
    List<String> lines = new ArrayList<>();
    if (apply(words).outcomes().get(0) instanceof Outcome.Rejected rejected) {
      lines.add("  refused: " + (rejected.code() + " " + rejected.field()).strip());
      lines.add("    " + rejected.message());
    }
    for (HistoryEvent event : cluster.events()) {
      lines.add(line(event));
      HandoverRecord handover = event.handover();
      if (handover != null) {
        lines.add(line(handover));
      }
    }
    lines.addAll(LockWords.describe(cluster.last()));
    if (lines.isEmpty() && words.verb().equals("replica") && !cluster.last().touched().isEmpty()) {
      return List.of();
    }
    return lines.isEmpty() ? List.of("  nothing to do") : lines;
  }

  private List<String> sweep(long hours) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < hours; i++) {
      cluster.sweep();
      cluster.events().forEach(event -> lines.add(line(event)));
    }
    return lines.isEmpty() ? List.of("  no events") : lines;
  }

  private List<String> explain(ScenarioWords words) {
    PlacementExplanation explanation =
        PlacementExplanation.of(cluster.state(), words.word(1), slot(words)).orElseThrow();
    List<String> lines = new ArrayList<>();
    lines.add(
        "  "
            + (explanation.holder().isEmpty() ? "free" : "held by " + explanation.holder())
            + (explanation.heldBack() == null ? "" : ", held back: " + explanation.heldBack()));
    explanation.candidates().forEach(c -> lines.add("  " + candidate(c)));
    CrossZoneWait.in(cluster.state(), cluster.group(words.word(1)))
        .forEach(wait ->
            lines.add(
                "  slot %d waits to leave zone '%s'%s"
                    .formatted(
                        wait.slot(), wait.home().zone(), wait.planned() ? " by a handover" : "")));
    return lines;
  }

  private Command command(ScenarioWords words) {
    return switch (words.verb()) {
      case "open" -> TestCommands.openSession(words.word(1));
      case "close" -> new AgentCommand.CloseSession(session(words));
      case "create" -> new GroupCommand.CreateGroup(words.word(1), spec(words, GroupSpec.DEFAULT));
      case "update" ->
          new GroupCommand.UpdateGroup(
              words.word(1),
              spec(words, cluster.group(words.word(1)).info().spec()),
              words.option("if", 0));
      case "delete" -> new GroupCommand.DeleteGroup(words.word(1), words.option("if", 0));
      case "settle" -> new LeaderCommand.Settle(words.word(1), words.option("revision", 0));
      case "switchover" ->
          new OperatorCommand.Switchover(
              words.word(1),
              slot(words),
              words.option("from", ""),
              words.option("to", ""),
              words.option("wait", 0),
              words.option("force", 0) == 1);
      case "failover" ->
          new OperatorCommand.Failover(
              words.word(1),
              slot(words),
              words.option("to", ""),
              words.option("holder-is-dead", 0) == 1,
              words.option("accept-data-loss", 0) == 1);
      case "revoke" ->
          new OperatorCommand.Revoke(words.word(1), slot(words), words.option("from", ""));
      case "forget-copy" -> new OperatorCommand.ForgetReplica(words.word(1), words.word(2));
      case "task" ->
          new OperatorCommand.StartReplicaTask(
              words.word(1), words.word(2), ReplicaTask.Kind.valueOf(words.word(3)));
      case "forget-absent" ->
          new OperatorCommand.ForgetAbsent(words.wordOr(1, ""), words.option("millis", 0));
      case "promises" ->
          new AgentCommand.ReportPromises(
              words.word(1), words.word(2), words.word(2) + "-1", words.option("valid", 1) == 1);
      case "times" -> IncidentWords.report(words);
      case "ack" -> new OperatorCommand.Acknowledge(words.word(1));
      case "drain", "undrain" ->
          new OperatorCommand.DrainMember(
              words.word(1),
              words.word(2),
              words.verb().equals("drain"),
              words.option("millis", 0));
      case "drain-host", "undrain-host" ->
          new OperatorCommand.DrainHost(
              words.word(1),
              words.verb().equals("drain-host"),
              words.option("millis", 0),
              (int) words.option("parallel", 0));
      case "drain-zone", "undrain-zone" ->
          new OperatorCommand.DrainZone(
              words.word(1),
              words.verb().equals("drain-zone"),
              words.option("millis", 0),
              (int) words.option("parallel", 0));
      case "pause" -> new OperatorCommand.Pause(words.wordOr(1, ""), words.option("millis", 0));
      case "resume" -> new OperatorCommand.Resume(words.wordOr(1, ""));
      case "over" -> delayElapsed(words);
      case "restore" -> TestCommands.restore("c", words.option("seconds", 0), List.of());
      case "witness" -> new ClusterCommand.Witness(words.option("revision", 0), List.of("*"));
      case "hold-over" ->
          new LeaderCommand.WaitOver("", PendingDelay.Kind.RESTORE, 0, words.option("revision", 0));
      case "raise" -> TestCommands.raiseLevel((int) words.option("level", FeatureLevel.LATEST));
      case "force-handover" -> new OperatorCommand.ForceHandover(selector(words));
      case "abort-handover" -> new OperatorCommand.AbortHandover(selector(words));
      case "overdue" -> overdue(words);
      case "force" -> force(words);
      case "expire-session" ->
          new LeaderCommand.ExpireSession(session(words), words.option("renewal", renewal(words)));
      case "crash" -> new AgentCommand.ReportCrash(words.word(1));
      case "takeover" ->
          new LeaderCommand.Takeover(session(words), words.option("renewal", renewal(words)));
      case "release-lock",
          "free-lock",
          "rested",
          "miss",
          "review",
          "run-job",
          "suspend-job",
          "resume-job" ->
          LockWords.command(words, state());
      default -> memberCommand(words, session(words), words.word(2));
    };
  }

  private Command memberCommand(ScenarioWords words, long session, String group) {
    return switch (words.verb()) {
      case "join" -> join(words, session, group);
      case "claim-lease" -> new AgentCommand.ClaimLease(join(words, session, group), claim(words));
      case "replica" ->
          ReplicationWords.report(
              words, cluster.state(), cluster.group(group), cluster.membership(session, group));
      case "in-sync" ->
          ReplicationWords.proposal(words, cluster.group(group), session, epoch(words, group));
      case "acquire", "release", "register", "claim", "skip", "read", "finish" ->
          LockWords.memberCommand(words, session, joinRevision(session, group));
      case "leave" -> new AgentCommand.Leave(session, group, joinRevision(session, group));
      case "promises-ended" ->
          new AgentCommand.EndPromises(session, group, joinRevision(session, group));
      case "returns" -> new AgentCommand.Returns(session, group, joinRevision(session, group));
      case "ready", "conditions" ->
          HealthWords.report(words, state(), session, group, joinRevision(session, group));
      case "started" ->
          new AgentCommand.Started(
              session,
              group,
              slot(words),
              epoch(words, group),
              words.option("unconfirmed", 0) == 1);
      case "obstacle" ->
          new AgentCommand.SetObstacle(
              session,
              group,
              joinRevision(session, group),
              words.word(3).equals("NONE")
                  ? null
                  : new Obstacle(Obstacle.Kind.valueOf(words.word(3)), "reported"));
      case "stopped" ->
          new AgentCommand.Stopped(session, group, slot(words), epoch(words, group), stop(words));
      case "enable" ->
          new AgentCommand.EnableReleaseRequests(session, group, joinRevision(session, group));
      case "releasing" ->
          new AgentCommand.Releasing(
              session,
              group,
              slot(words),
              epoch(words, group),
              ChangeCause.valueOf(words.option("because", "HANDOVER_ABORTED")),
              "");
      case "peers" ->
          new AgentCommand.AcknowledgePeers(
              session,
              group,
              words.option("epoch", agreement(group).epoch()),
              words.option("revision", agreement(group).offered().revision()));
      case "disconnected" ->
          new LeaderCommand.Disconnected(
              session,
              group,
              renewal(words),
              cluster.group(group).info().specRevision(),
              words.option("silent", 0));
      case "lapsed" ->
          new AgentCommand.Lapsed(
              session,
              group,
              slot(words),
              epoch(words, group),
              ChangeCause.valueOf(words.option("because", "LAPSED")),
              words.option("detail", ""));
      case "expire" ->
          new LeaderCommand.Expire(
              session,
              group,
              words.option("renewal", renewal(words)),
              words.option("spec", cluster.group(group).info().specRevision()),
              words.option("silent", 0));
      default -> throw new IllegalArgumentException("unknown command: " + words);
    };
  }

  /**
   * Returns the stop record, or null below level 3. A stop is clean unless the line has {@code
   * forced=reason}.
   */
  private @Nullable StopRecord stop(ScenarioWords words) {
    if (!cluster.state().cluster().has(ReplayRule.GRACEFUL_RELEASES)) {
      return null;
    }
    String forced = words.option("forced", "");
    return forced.isEmpty() ? StopRecord.CLEAN : StopRecord.forcedBecause(forced);
  }

  private static HandoverSelector selector(ScenarioWords words) {
    String host = words.option("host", "");
    String member = words.option("member", "");
    String zone = words.option("zone", "");
    if (!zone.isEmpty()) {
      return new HandoverSelector.OfZone(zone);
    }
    if (!host.isEmpty()) {
      return new HandoverSelector.OfHost(host);
    }
    return member.isEmpty()
        ? new HandoverSelector.OfSlot(words.word(1), slot(words))
        : new HandoverSelector.OfMember(words.word(1), member);
  }

  private Command overdue(ScenarioWords words) {
    String group = words.word(1);
    PendingDelay delay =
        cluster
            .state()
            .pendingDelay(PendingDelay.keyOf(group, PendingDelay.Kind.RELEASE, slot(words)));
    return new LeaderCommand.ReleaseOverdue(
        group,
        slot(words),
        words.option("revision", delay == null ? 0 : delay.revision()),
        words.option("spec", cluster.group(group).info().specRevision()),
        words.option("waits", 1) == 1);
  }

  private String lease(ScenarioWords words) {
    Lease lease = cluster.lease(words.word(1), slot(words));
    GracefulRelease release = lease.pendingRelease();
    PendingDelay deadline =
        cluster
            .state()
            .pendingDelay(
                PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RELEASE, lease.slot()));
    return "  "
        + lease.member()
        + " epoch="
        + lease.epoch()
        + (lease.isRevoked() ? " revoked" : " valid")
        + (release == null ? "" : " releasing=" + release.cause())
        + (release == null || !release.isOverdue() ? "" : " missed=" + release.missedDeadlines())
        + (deadline == null ? "" : " deadline=" + deadline.millis())
        + (lease.isPinned() ? " pinned" : "");
  }

  private PeerAgreement agreement(String group) {
    return Objects.requireNonNull(cluster.state().agreement(group), "no agreement");
  }

  private LeaseClaim claim(ScenarioWords words) {
    String data = words.option("data", "");
    long epoch = words.option("epoch", 0);
    return new LeaseClaim(
        epoch,
        Stream.of(words.option("peers", "").split(","))
            .filter(id -> !id.isEmpty())
            .map(id -> new Peer(id, id + "-1", "", id + ":7100"))
            .toList(),
        words.option("seen", state().revision()),
        data.isEmpty()
            ? null
            : new ReplicaReport(
                1, data, words.option("offset", 0), epoch, 0, 0, 0, Map.of(), false, null));
  }

  private static AgentCommand.Join join(ScenarioWords words, long session, String group) {
    String member = words.word(3);
    String dead = words.option("dead", "");
    String rollout = words.option("rollout", "");
    return JoinBuilder.of(session, group, member)
        .with(rollout.isEmpty() ? Map.of() : Map.of(MetadataKeys.ROLLOUT, rollout))
        .withReadiness(MemberReadiness.valueOf(words.word(4)))
        .as(words.option("incarnation", member + "-1"))
        .from(words.option("directory", ""))
        .on(
            new MemberLocation(
                words.option("host", ""),
                words.option("zone", ""),
                (int) words.option("weight", 1),
                words.option("peer", "")))
        .handlingReleaseRequests(words.option("releases", 0) == 1)
        .stoppedThrough(words.option("stopped", 0))
        .declaringDead(dead.isEmpty() ? new String[0] : dead.split(","))
        .build();
  }

  private Command force(ScenarioWords words) {
    LeaderCommand.ForceFree current = cluster.force(cluster.lease(words.word(1), slot(words)));
    return new LeaderCommand.ForceFree(
        current.group(),
        current.slot(),
        words.option("epoch", current.epoch()),
        words.option("revoked", current.revokedRevision()),
        words.option("spec", current.specRevision()));
  }

  private static GroupSpec spec(ScenarioWords words, GroupSpec current) {
    return SpecWords.spec(words, current);
  }

  private static int slot(ScenarioWords words) {
    return (int) words.option("slot", 0);
  }

  private Command delayElapsed(ScenarioWords words) {
    PendingDelay.Kind kind = PendingDelay.Kind.valueOf(words.word(2));
    long number = words.option("number", sessions.getOrDefault(words.option("of", ""), 0L));
    String group = words.word(1).equals("-") ? "" : words.word(1);
    PendingDelay delay = cluster.state().pendingDelay(PendingDelay.keyOf(group, kind, number));
    long revision = words.option("revision", delay == null ? 0 : delay.revision());
    return new LeaderCommand.WaitOver(group, kind, number, revision);
  }

  private long session(ScenarioWords words) {
    Long session = sessions.get(words.word(1));
    if (session == null) {
      throw new IllegalArgumentException("unknown agent " + words.word(1) + " in: " + words);
    }
    return session;
  }

  private long renewal(ScenarioWords words) {
    Session session = cluster.state().session(session(words));
    return session == null ? 0 : session.renewalNumber();
  }

  private long joinRevision(long session, String group) {
    Session found = cluster.state().session(session);
    boolean member = found != null && found.memberships().containsKey(group);
    return member ? cluster.membership(session, group).joinRevision() : 0;
  }

  private long epoch(ScenarioWords words, String group) {
    Group found = cluster.state().group(group);
    Lease lease = found == null ? null : found.lease(slot(words));
    return words.option("epoch", lease == null ? 0 : lease.epoch());
  }

  // ------------------------------------------------------------------ formatting

  /**
   * Formats an event, for example {@code 5 lease-granted orders#0 db-1 epoch=5 session=1 FREE_SLOT
   * [db-1 ONLY_CANDIDATE]}.
   */
  private static String line(HistoryEvent event) {
    StringJoiner line = new StringJoiner(" ");
    line.add(String.format("%4d", event.revision()));
    line.add(event.type().name().toLowerCase(java.util.Locale.ROOT).replace('_', '-'));
    if (!event.group().isEmpty()) {
      line.add(event.epoch() == 0 ? event.group() : event.group() + "#" + event.slot());
    }
    if (!event.member().isEmpty()) {
      line.add(event.member());
    }
    if (event.epoch() != 0) {
      line.add("epoch=" + event.epoch());
    }
    if (event.session() != 0) {
      line.add("session=" + event.session());
    }
    event
        .details()
        .forEach((name, value) ->
            line.add(OMITTED_DETAILS.matcher(name).matches() ? "" : name + "=" + value));
    if (event.cause() != null) {
      line.add(event.cause().name());
    }
    if (!event.candidates().isEmpty()) {
      StringJoiner candidates = new StringJoiner(", ", "[", "]");
      event.candidates().forEach(c -> candidates.add(candidate(c)));
      line.add(candidates.toString());
    }
    return line.toString().replaceAll("(?<=[^ ]) +", " ");
  }

  /**
   * Formats a handover record, for example {@code after db-1 epoch=5 session=2 LAPSED detail=disk:
   * detected, decided +0 freed ...}.
   */
  private static String line(HandoverRecord record) {
    StringJoiner line = new StringJoiner(" ", "       after ", "");
    line.add(record.from()).add("epoch=" + record.epoch()).add("session=" + record.session());
    line.add(record.cause().name());
    if (record.silentMillis() != 0) {
      line.add("silent=" + record.silentMillis());
    }
    if (!record.detail().isEmpty()) {
      line.add("detail=" + record.detail());
    }
    Actor operator = record.orderedBy();
    if (operator != null) {
      line.add(("by=" + operator.name() + " " + operator.reason()).strip());
    }
    StopRecord stop = record.stop();
    if (stop != null) {
      line.add("stop=" + stop.kind());
    }
    if (record.position() != 0) {
      line.add("@" + record.position());
    }
    if (record.failedAttempts() != 0) {
      line.add("failed=" + record.failedAttempts());
    }
    long from = record.detectedMillis();
    return line
        + String.format(
            ": detected, decided +%d freed +%d %s granted +%d active +%d",
            record.decidedMillis() - from,
            record.freedMillis() - from,
            record.ended(),
            record.grantedMillis() - from,
            record.activeMillis() - from);
  }

  private static String candidate(Candidate candidate) {
    String position = candidate.position() == 0 ? "" : "@" + candidate.position();
    return candidate.member() + position + " " + candidate.rule();
  }
}
