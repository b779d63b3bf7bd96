package io.baton.simulation.matrix;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.simulation.invariant.StatusShowsOutages;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The real core of one coordinator, which never fails, with one group. */
final class QuietCluster {
  static final String GROUP = "service";
  static final long STEP_MILLIS = 250;

  final SimScheduler scheduler = new SimScheduler();
  final CoordinatorCore core;
  private final Alarm alarm = new Alarm(scheduler, this::tick);
  private final List<String> trace = new ArrayList<>();
  private long index;
  private List<Problem> problems = List.of();
  private long readRevision;
  private long readAtMillis;

  QuietCluster() {
    CoordinatorInfo self = new CoordinatorInfo("c", "dir", "c:7000", "c:7002", "c:7001", false);
    int level = FeatureLevel.LATEST;
    core =
        new CoordinatorCore(
            new CoreSettings("quiet", "c", 600, 10),
            new CoordinatorCore.Ports(
                new UUID(1, 1),
                scheduler::now,
                () -> 1 + millis(),
                new Log(),
                new InMemoryStore(),
                () ->
                    List.of(
                        new ClusterCommand.Found("id", 60_000, 5_000, List.of(self)),
                        new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level))),
                () -> false,
                EventJournal.SILENT,
                this::inCoordinator,
                this::inCoordinator),
            ClusterState.empty());
    core.leaderChanged(1, "c");
    core.ready(1);
    tick();
    run(STEP_MILLIS);
  }

  long millis() {
    return scheduler.now() / SimScheduler.MILLI;
  }

  void after(long millis, Runnable task) {
    scheduler.after(millis * SimScheduler.MILLI, task);
  }

  void run(long millis) {
    scheduler.runUntil(scheduler.now() + millis * SimScheduler.MILLI);
  }

  void inCoordinator(Runnable task) {
    after(
        0,
        () -> {
          task.run();
          alarm.setEarlier(core.nextTickNanos());
        });
  }

  private void tick() {
    core.tick();
    alarm.setEarlier(core.nextTickNanos());
  }

  /** Submits an operator's command, which must be accepted. */
  void submit(Command command) {
    Consumer<Outcome> accepted =
        outcome -> {
          if (outcome instanceof Outcome.Rejected) {
            throw new AssertionError(outcome);
          }
        };
    inCoordinator(() -> core.submit(CommandRequest.of(command), handler(accepted)));
  }

  /**
   * Returns what {@code baton status} would list for the group. The lack of a standby is left out,
   * because that warning would hide a false OK.
   */
  List<Problem> problems() {
    core.read(false, this::readProblems, handler(found -> problems = found));
    return problems;
  }

  private List<Problem> readProblems(StateView view) {
    if (view.state().revision() == readRevision && millis() < readAtMillis + 10_000) {
      return problems;
    }
    readRevision = view.state().revision();
    readAtMillis = millis();
    return StatusShowsOutages.problems(view, view.state().group(GROUP)).stream()
        .filter(problem -> problem.code() != ProblemCode.NO_STANDBY)
        .toList();
  }

  void trace(String line) {
    trace.add(millis() + " " + line);
  }

  List<String> trace() {
    return trace;
  }

  private static <T> ResponseHandler<T> handler(Consumer<T> onResponse) {
    return new ResponseHandler<>() {
      @Override
      public void onResponse(T response) {
        onResponse.accept(response);
      }

      @Override
      public void onFailure(RequestFailure why) {
        throw new AssertionError(why);
      }
    };
  }

  private final class Log implements ReplicatedLog {
    @Override
    public void propose(Round round) {
      after(1, () -> inCoordinator(() -> core.applied(1, ++index, round)));
    }

    @Override
    public LogStatus status() {
      return new LogStatus(LogStatus.RaftRole.LEADER, 1, "c", index, index, index, List.of());
    }

    @Override
    public void stepDown(String why) {
      throw new AssertionError(why);
    }

    @Override
    public void transferLeadership(String why) {
      throw new AssertionError(why);
    }
  }
}
