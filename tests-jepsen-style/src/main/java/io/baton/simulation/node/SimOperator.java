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
import io.baton.simulation.GroupShapes;
import io.baton.simulation.Scenario;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.AcknowledgedIsInHistory;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.NothingAcknowledgedIsLost;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the clients of the cluster: operators who send commands, readers that continuously query one coordinator each, and watchers that resume after failures.
 */
public final class SimOperator {
  /**
   * The prefix of all actor names. Each command has a unique actor, so that its effects can be identified.
   */
  public static final String NAME = "operator-";

  private static final long OLD_WATCH_EVERY = 15 * SimScheduler.SECOND;

  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final NothingAcknowledgedIsLost acknowledged = new NothingAcknowledgedIsLost();
  private final AcknowledgedIsInHistory done;
  private final List<SimWatcher> watchers = new ArrayList<>();
  private @Nullable SimCoordinator lastReader;
  private long sequence;
  private final TreeSet<Long> unanswered = new TreeSet<>();
  private final GroupShapes shapes;
  private final Map<String, GroupSpec> specs = new HashMap<>();
  private final Set<String> impatient = new HashSet<>();
  private long ttlMillis;

  public SimOperator(SimulatedCluster world, Scenario scenario) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.shapes = scenario.shapes();
    this.ttlMillis = scenario.ttlMillis();
    this.done = new AcknowledgedIsInHistory(world.history());
  }

  public List<Invariant> invariants() {
    return List.of(acknowledged, done);
  }

  /** Creates the groups, then starts reading and watching. */
  public void begin() {
    world.groups().forEach(this::create);
    for (SimCoordinator each : world.coordinators()) {
      readLoop(each);
      long from = each.state().revision() + 1;
      String group = world.groups().get(0);
      watchers.add(new SimWatcher(world, each, "", from, SimWatcher.Manner.SLOW));
      watchers.add(new SimWatcher(world, each, group, from, SimWatcher.Manner.STEADY));
    }
    watchers.forEach(SimWatcher::subscribe);
    watchOld();
  }

  /**
   * Resumes the watches on a coordinator that has restarted.
   */
  void restarted(SimCoordinator coordinator) {
    for (SimWatcher each : watchers) {
      if (each.watches(coordinator)) {
        world.covered(CoverageCase.WATCH_RESUMED);
        each.subscribe();
      }
    }
  }

  /**
   * Checks at the end of the run that all permanent watchers have received everything up to the revision.
   */
  public void settled(long revision) {
    watchers.forEach(each -> each.settled(revision));
  }

  /**
   * Periodically starts a watch from an old revision, which may already be compacted.
   */
  private void watchOld() {
    scheduler.after(
        OLD_WATCH_EVERY,
        () -> {
          List<SimCoordinator> all = world.coordinators();
          SimCoordinator one = all.get(random.nextInt(all.size()));
          long floor = one.state().cluster().compactedRevision();
          long newest = one.state().revision();
          long from = random.nextInt(3) == 0 ? floor - 2 : newest - random.nextInt(900);
          new SimWatcher(world, one, "", Math.max(1, from), SimWatcher.Manner.PASSING).subscribe();
          watchOld();
        });
  }

  // ------------------------------------------------------------------ commands

  private GroupSpec spec(String group) {
    GroupSpec spec = specs.computeIfAbsent(group, g -> shapes.draw(random, members(g)));
    if (spec.failover().disconnectGraceMillis() > 0) {
      impatient.add(group);
    }
    return world
        .versions()
        .settings(spec)
        .withTimes(ttlMillis, 5_000, world.versions().demoteMillis());
  }

  public boolean hasGivenUpOneHolder(String group) {
    return impatient.contains(group);
  }

  private List<String> members(String group) {
    return world.agents().stream()
        .filter(a -> a.group().equals(group) && !world.isTwin(a))
        .map(SimAgent::member)
        .toList();
  }

  private void create(String group) {
    insist(new GroupCommand.CreateGroup(group, spec(group)));
  }

  public void switchover() {
    if (shapes == GroupShapes.ANY) {
      world.administrator().switchover(false);
    } else {
      insist(new OperatorCommand.Switchover(anyGroup(), 0, "", "", 0));
    }
  }

  public void changeTtl(long millis) {
    ttlMillis = millis;
    world.groups().forEach(this::update);
  }

  public void changePolicy() {
    String group = anyGroup();
    specs.put(group, shapes.policy(spec(group), random, members(group)));
    update(group);
  }

  private void update(String group) {
    insist(new GroupCommand.UpdateGroup(group, spec(group), 0));
  }

  public void recreateGroup(long millis) {
    ttlMillis = millis;
    String group = anyGroup();
    specs.remove(group);
    insist(new GroupCommand.DeleteGroup(group, 0), outcome -> createWhenFree(group));
  }

  /**
   * Drains a member, and undrains it as soon as the response arrives.
   */
  void drainAndUndrain(String group, String member) {
    insist(
        new OperatorCommand.DrainMember(group, member, true),
        outcome -> insist(new OperatorCommand.DrainMember(group, member, false)));
  }

  private void createWhenFree(String group) {
    insist(
        new GroupCommand.CreateGroup(group, spec(group)),
        outcome -> {
          if (outcome instanceof Outcome.Rejected) {
            scheduler.after(300 * SimScheduler.MILLI, () -> createWhenFree(group));
          }
        });
  }

  private String anyGroup() {
    return world.groups().get(random.nextInt(world.groups().size()));
  }

  /**
   * Sends a command with retries, and ignores the response.
   */
  public void insist(Command command) {
    insist(command, outcome -> {});
  }

  /**
   * Sends a command to random coordinators, with the same request ID, until one of them responds.
   */
  private void insist(Command command, Consumer<Outcome> then) {
    long number = ++sequence;
    unanswered.add(number);
    world.releases().ordered(NAME + number, command);
    CommandRequest request =
        new CommandRequest(
            new RequestId("operator", number, acknowledged.newest(), unanswered.first()),
            new Actor(NAME + number, ""),
            command);
    attempt(new Asked(request, then));
  }

  private void attempt(Asked asked) {
    if (asked.answered) {
      return;
    }
    List<SimCoordinator> all = world.coordinators();
    SimCoordinator to = all.get(random.nextInt(all.size()));
    int attempt = ++asked.attempts;
    long patience = random.nextInt(4) == 0 ? 2 * SimScheduler.MILLI : 2 * SimScheduler.SECOND;
    scheduler.after(
        patience,
        () -> {
          if (attempt == asked.attempts) {
            attempt(asked);
          }
        });
    if (to.life().running()) {
      to.act(() -> to.api().submit(asked.request, new Try(asked, to, attempt)));
    }
  }

  /**
   * A command that is retried with the same request ID until it receives a response.
   */
  private static final class Asked {
    private final CommandRequest request;
    private final Consumer<Outcome> then;
    private int attempts;
    private boolean doubtful;
    private boolean answered;

    Asked(CommandRequest request, Consumer<Outcome> then) {
      this.request = request;
      this.then = then;
    }

    long number() {
      return Objects.requireNonNull(request.id()).sequence();
    }
  }

  /**
   * One attempt to send a command to one coordinator.
   */
  private final class Try implements ResponseHandler<Outcome> {
    private final Asked asked;
    private final SimCoordinator at;
    private final int number;

    Try(Asked asked, SimCoordinator at, int number) {
      this.asked = asked;
      this.at = at;
      this.number = number;
    }

    /**
     * Handles a response. A rejection of an abandoned attempt is ignored, because another attempt may still succeed.
     */
    @Override
    public void answer(Outcome outcome) {
      boolean givenUp = number < asked.attempts || asked.answered;
      if (givenUp && outcome instanceof Outcome.Rejected) {
        return;
      }
      world.observer().answered(asked.request.actor().name(), outcome);
      if (outcome instanceof Outcome.Applied applied) {
        applied(applied);
      }
      if (!asked.answered) {
        asked.answered = true;
        unanswered.remove(asked.number());
        asked.then.accept(outcome);
      }
    }

    private void applied(Outcome.Applied answer) {
      world.history().learn(at);
      boolean changed = done.answered(asked.request, answer);
      world.covered(changed ? CoverageCase.CHANGE_FOUND : CoverageCase.NOTHING_TO_CHANGE);
      world.covered(CoverageCase.ANSWERED_AFTER_DOUBT, changed && asked.doubtful);
      acknowledged.answered(answer.revision());
    }

    @Override
    public void refuse(RequestFailure why) {
      asked.doubtful |= why instanceof RequestFailure.OutcomeUnknown;
      world.covered(CoverageCase.OUTCOME_UNKNOWN, why instanceof RequestFailure.OutcomeUnknown);
      scheduler.after(50 * SimScheduler.MILLI, () -> attempt(asked));
    }
  }

  // ------------------------------------------------------------------ reads

  /**
   * Reads periodically without waiting for responses. A reader that waited could miss a stale response.
   */
  private void readLoop(SimCoordinator pinned) {
    scheduler.after(
        (200 + random.nextInt(400)) * SimScheduler.MILLI,
        () -> {
          if (pinned.life().running()) {
            read(pinned);
          }
          readLoop(pinned);
        });
  }

  private void read(SimCoordinator pinned) {
    long atLeast = acknowledged.newest();
    boolean led = pinned.raft().leads();
    pinned.act(
        () ->
            pinned
                .api()
                .read(
                    true,
                    view -> view.state().revision(),
                    new ResponseHandler<>() {
                      @Override
                      public void answer(Long revision) {
                        acknowledged.read(pinned.id(), atLeast, revision);
                        world.covered(CoverageCase.READ_BY_NEW_LEADER, lastReader != pinned);
                        lastReader = pinned;
                      }

                      @Override
                      public void refuse(RequestFailure why) {
                        world.covered(CoverageCase.READ_REFUSED, led);
                      }
                    }));
  }
}
