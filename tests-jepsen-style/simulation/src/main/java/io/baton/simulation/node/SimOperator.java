package io.baton.simulation.node;

import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.GroupShapes;
import io.baton.simulation.Scenario;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.AcknowledgedIsInHistory;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.NothingAcknowledgedIsLost;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.single.SingleFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the clients of the cluster: operators who send commands, readers that continuously
 * query one coordinator each, and watchers that resume after failures.
 */
public final class SimOperator {
  /**
   * The prefix of all actor names. Each command has a unique actor, so that its effects can be
   * identified.
   */
  public static final String ACTOR_PREFIX = "operator-";

  private static final long OLD_WATCH_EVERY = 15 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final NothingAcknowledgedIsLost acknowledged = new NothingAcknowledgedIsLost();
  private final AcknowledgedIsInHistory historyCheck;
  private final List<SimWatcher> watchers = new ArrayList<>();
  private @Nullable SimCoordinator lastReader;
  private long sequence;
  private long restoredFrom;
  private final TreeSet<Long> unanswered = new TreeSet<>();
  private final Map<String, GroupSpec> specs = new HashMap<>();
  private final RandomSettings settings;
  private final @Nullable SingleFault singleFault;
  private long ttlMillis;

  public SimOperator(SimulatedCluster cluster, Scenario scenario) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.settings = new RandomSettings(random, scenario.has(Feature.ZONES));
    this.singleFault = scenario.singleFault();
    this.ttlMillis = scenario.setup().ttlMillis();
    this.historyCheck = new AcknowledgedIsInHistory(cluster.history());
  }

  public List<Invariant> invariants() {
    return List.of(acknowledged, historyCheck);
  }

  /** Creates the groups, then starts reading and watching. */
  public void begin() {
    cluster.groups().forEach(this::create);
    for (SimCoordinator each : cluster.coordinators()) {
      readLoop(each);
      long from = each.state().revision() + 1;
      String group = cluster.groups().get(0);
      watchers.add(new SimWatcher(cluster, each, "", from, SimWatcher.Behavior.SLOW));
      watchers.add(new SimWatcher(cluster, each, group, from, SimWatcher.Behavior.STEADY));
    }
    watchers.forEach(SimWatcher::subscribe);
    scheduleOldWatch();
  }

  /** Notes the last revision that the old cluster has acknowledged. */
  public void onRestored() {
    restoredFrom = acknowledged.newest();
  }

  boolean hasSeenRestoredCluster() {
    return acknowledged.newest() > restoredFrom;
  }

  /** Resumes the watches on a coordinator that has restarted. */
  void onCoordinatorRestarted(SimCoordinator coordinator) {
    for (SimWatcher each : watchers) {
      if (each.watches(coordinator)) {
        cluster.recordCase(CoverageCase.WATCH_RESUMED);
        each.subscribe();
      }
    }
  }

  /**
   * Checks at the end of the run that all permanent watchers have received everything up to the
   * revision.
   */
  public void checkAtEnd(long revision) {
    watchers.forEach(each -> each.checkAtEnd(revision));
  }

  /** Periodically starts a watch from an old revision, which may already be compacted. */
  private void scheduleOldWatch() {
    scheduler.after(
        OLD_WATCH_EVERY,
        () -> {
          List<SimCoordinator> all = cluster.coordinators();
          SimCoordinator chosen = all.get(random.nextInt(all.size()));
          long floor = chosen.state().cluster().compactedRevision();
          long newest = chosen.state().revision();
          long from = random.nextInt(3) == 0 ? floor - 2 : newest - random.nextInt(900);
          new SimWatcher(cluster, chosen, "", Math.max(1, from), SimWatcher.Behavior.SHORT_LIVED)
              .subscribe();
          scheduleOldWatch();
        });
  }

  // ------------------------------------------------------------------ commands

  private GroupSpec spec(String group) {
    if (singleFault != null) {
      return singleFault.layout().spec();
    }
    GroupSpec spec =
        specs.computeIfAbsent(
            group,
            g -> {
              GroupSpec drawn = cluster.shapes(g).randomSpec(random, members(g));
              return cluster.has(Feature.OUTAGES) ? GroupShapes.holdingIfPeersAgree(drawn) : drawn;
            });
    return cluster
        .replication()
        .withSettings(group, settings.addTo(spec))
        .withTimes(ttlMillis(group), 5_000, settings.demoteMillis());
  }

  /** If agents have several groups, each group gets another of the TTLs from 1 s to 5 s. */
  private long ttlMillis(String group) {
    int index = cluster.groups().indexOf(group);
    return index > 0 && cluster.has(Feature.SEVERAL_GROUPS)
        ? 1_000 + (ttlMillis + 4_000 + 2_000L * index) % 5_000
        : ttlMillis;
  }

  private List<String> members(String group) {
    return cluster.members(group).stream().map(SimAgent::member).toList();
  }

  private void create(String group) {
    sendWithRetries(new GroupCommand.CreateGroup(group, spec(group)));
  }

  public void switchover() {
    if (cluster.hasAdministrator()) {
      cluster.administrator().switchover(false);
    } else {
      sendWithRetries(new OperatorCommand.Switchover(randomGroup(), 0, "", "", 0));
    }
  }

  public void changeTtl(long millis) {
    ttlMillis = millis;
    cluster.groups().forEach(this::update);
  }

  public void changePolicy() {
    String group = randomGroup();
    specs.put(group, cluster.shapes(group).withRandomPolicy(spec(group), random, members(group)));
    update(group);
  }

  public void switchReplicationMode() {
    String group = pick(cluster.replication().groups());
    cluster.replication().switchMode(group);
    update(group);
  }

  /** Sends the group's current spec. */
  public void update(String group) {
    sendWithRetries(new GroupCommand.UpdateGroup(group, spec(group), 0));
  }

  public void recreateGroup(long millis) {
    ttlMillis = millis;
    String group = pick(cluster.groups().stream().filter(g -> !cluster.isReplicated(g)).toList());
    specs.remove(group);
    sendWithRetries(new GroupCommand.DeleteGroup(group, 0), outcome -> createWhenFree(group));
  }

  /** Drains a member, and undrains it as soon as the response arrives. */
  void drainAndUndrain(String group, String member) {
    sendWithRetries(
        new OperatorCommand.DrainMember(group, member, true, 0),
        outcome -> sendWithRetries(new OperatorCommand.DrainMember(group, member, false, 0)));
  }

  private void createWhenFree(String group) {
    sendWithRetries(
        new GroupCommand.CreateGroup(group, spec(group)),
        outcome -> {
          if (outcome instanceof Outcome.Rejected) {
            scheduler.after(300 * SimScheduler.MILLI, () -> createWhenFree(group));
          }
        });
  }

  private String randomGroup() {
    return pick(cluster.groups());
  }

  private String pick(List<String> groups) {
    return groups.get(random.nextInt(groups.size()));
  }

  /** Sends a command with retries, and ignores the response. */
  public void sendWithRetries(Command command) {
    sendWithRetries(command, outcome -> {});
  }

  /**
   * Sends a command to random coordinators, with the same request ID, until one of them responds.
   */
  private void sendWithRetries(Command command, Consumer<Outcome> onOutcome) {
    attempt(new PendingCommand(request(command), onOutcome, false));
  }

  /** Sends a command with retries, even while a holder from before a restore is working. */
  void sendRashly(Command command) {
    attempt(new PendingCommand(request(command), outcome -> {}, true));
  }

  private CommandRequest request(Command command) {
    long number = ++sequence;
    unanswered.add(number);
    cluster.observer().onCommandSent(ACTOR_PREFIX + number, command);
    return new CommandRequest(
        new RequestId("operator", number, acknowledged.newest(), unanswered.first()),
        new Actor(ACTOR_PREFIX + number, ""),
        command);
  }

  private void attempt(PendingCommand pending) {
    if (pending.answered) {
      return;
    }
    if (!pending.rash && cluster.restores().hasOldHolder()) {
      scheduler.after(100 * SimScheduler.MILLI, () -> attempt(pending));
      return;
    }
    List<SimCoordinator> all = cluster.coordinators();
    // The search for the leader would blur the time bound of a single fault.
    SimCoordinator leader = singleFault == null ? null : cluster.raft().leader();
    SimCoordinator to = leader != null ? leader : all.get(random.nextInt(all.size()));
    int attempt = ++pending.attempts;
    long timeoutNanos = random.nextInt(4) == 0 ? 2 * SimScheduler.MILLI : 2 * SimScheduler.SECOND;
    scheduler.after(
        timeoutNanos,
        () -> {
          if (attempt == pending.attempts) {
            attempt(pending);
          }
        });
    if (to.process().isRunning()) {
      to.runStep(() -> to.api().submit(pending.request, new Attempt(pending, to, attempt)));
    }
  }

  /** A command that is retried with the same request ID until it receives a response. */
  private static final class PendingCommand {
    private final CommandRequest request;
    private final Consumer<Outcome> onOutcome;
    private final boolean rash;
    private int attempts;
    private boolean outcomeWasUnknown;
    private boolean answered;

    PendingCommand(CommandRequest request, Consumer<Outcome> onOutcome, boolean rash) {
      this.request = request;
      this.rash = rash;
      this.onOutcome = onOutcome;
    }

    long baseRevision() {
      return Objects.requireNonNull(request.id()).baseRevision();
    }

    long number() {
      return Objects.requireNonNull(request.id()).sequence();
    }
  }

  /** One attempt to send a command to one coordinator. */
  private final class Attempt implements ResponseHandler<Outcome> {
    private final PendingCommand pending;
    private final SimCoordinator target;
    private final int number;

    Attempt(PendingCommand pending, SimCoordinator target, int number) {
      this.pending = pending;
      this.target = target;
      this.number = number;
    }

    /**
     * Handles a response. A rejection of an abandoned attempt is ignored, because another attempt
     * may still succeed.
     */
    @Override
    public void onResponse(Outcome outcome) {
      boolean abandoned = number < pending.attempts || pending.answered;
      if (abandoned && outcome instanceof Outcome.Rejected) {
        return;
      }
      // A restored cluster cannot know whether a command of the old one took effect.
      if (!(outcome instanceof Outcome.Rejected
          && pending.baseRevision() <= restoredFrom
          && restoredFrom > 0)) {
        cluster.observer().onResponse(pending.request.actor().name(), outcome);
      }
      if (outcome instanceof Outcome.Applied applied) {
        applied(applied);
      }
      if (!pending.answered) {
        pending.answered = true;
        unanswered.remove(pending.number());
        pending.onOutcome.accept(outcome);
      }
    }

    private void applied(Outcome.Applied answer) {
      cluster.history().appendNewEvents(target);
      boolean changed = historyCheck.onResponse(pending.request, answer);
      cluster.recordCase(changed ? CoverageCase.CHANGE_FOUND : CoverageCase.NOTHING_TO_CHANGE);
      cluster.recordCase(CoverageCase.ANSWERED_AFTER_DOUBT, changed && pending.outcomeWasUnknown);
      acknowledged.onAcknowledged(answer.revision());
    }

    @Override
    public void onFailure(RequestFailure failure) {
      pending.outcomeWasUnknown |= failure instanceof RequestFailure.OutcomeUnknown;
      cluster.recordCase(
          CoverageCase.OUTCOME_UNKNOWN, failure instanceof RequestFailure.OutcomeUnknown);
      scheduler.after(50 * SimScheduler.MILLI, () -> attempt(pending));
    }
  }

  // ------------------------------------------------------------------ reads

  /**
   * Reads periodically without waiting for responses. A reader that waited could miss a stale
   * response.
   */
  private void readLoop(SimCoordinator pinned) {
    scheduler.after(
        (200 + random.nextInt(400)) * SimScheduler.MILLI,
        () -> {
          if (pinned.process().isRunning()) {
            read(pinned);
          }
          readLoop(pinned);
        });
  }

  private void read(SimCoordinator pinned) {
    long atLeast = acknowledged.newest();
    boolean wasLeader = pinned.raft().isLeader();
    pinned.runStep(() ->
        pinned
            .api()
            .read(
                true,
                view -> view.state().revision(),
                new ResponseHandler<>() {
                  @Override
                  public void onResponse(Long revision) {
                    acknowledged.onRead(pinned.id(), atLeast, revision);
                    cluster.recordCase(CoverageCase.READ_BY_NEW_LEADER, lastReader != pinned);
                    lastReader = pinned;
                  }

                  @Override
                  public void onFailure(RequestFailure failure) {
                    cluster.recordCase(CoverageCase.READ_REFUSED, wasLeader);
                  }
                }));
  }
}
