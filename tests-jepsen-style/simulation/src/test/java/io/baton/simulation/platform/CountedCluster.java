package io.baton.simulation.platform;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The real cores of one coordinator and its agents, without faults or randomness. It counts what
 * they send and write. Messages take no time, and a commit takes one millisecond.
 */
final class CountedCluster {
  /**
   * What an operation has cost, apart from the renewals.
   *
   * @param entries the number of log entries with commands
   * @param transmissions the number of gRPC messages, each of which may be a batch
   */
  record Cost(
      Map<String, Integer> commands,
      int entries,
      Map<String, Integer> messages,
      int transmissions) {
    int allCommands() {
      return commands.values().stream().mapToInt(Integer::intValue).sum();
    }

    int allMessages() {
      return messages.values().stream().mapToInt(Integer::intValue).sum();
    }
  }

  /** Long enough for a start to be confirmed. */
  private static final int SETTLE_MILLIS = 40_000;

  final Queue<Runnable> tasks = new ArrayDeque<>();
  final List<CountedAgent> agents = new ArrayList<>();
  final CoordinatorCore core;
  private final List<Round> proposed = new ArrayList<>();
  private final Map<String, Integer> commands = new TreeMap<>();
  private final Map<String, Integer> messages = new TreeMap<>();
  private int entries;
  private int transmissions;
  private long index;
  private long millis = 1;

  CountedCluster() {
    CoordinatorInfo self = new CoordinatorInfo("c", "dir", "c:7000", "c:7002", "c:7001", false);
    int level = FeatureLevel.LATEST;
    core =
        new CoordinatorCore(
            new CoreSettings("counted", "c", 600, 10),
            new CoordinatorCore.Ports(
                new UUID(1, 1),
                this::nanos,
                () -> millis,
                new Log(),
                new InMemoryStore(),
                () ->
                    List.of(
                        new ClusterCommand.Found("id", 60_000, 10_000, List.of(self)),
                        new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level))),
                () -> false,
                EventJournal.SILENT,
                tasks::add,
                tasks::add),
            ClusterState.empty());
    core.leaderChanged(1, "c");
    core.ready(1);
    run(10);
  }

  long nanos() {
    return millis * 1_000_000;
  }

  /** Submits an operator's command, which must be accepted. */
  void submit(Command command) {
    core.submit(
        CommandRequest.of(command),
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome outcome) {
            if (outcome instanceof Outcome.Rejected) {
              throw new AssertionError(outcome);
            }
          }

          @Override
          public void onFailure(RequestFailure why) {
            throw new AssertionError(why);
          }
        });
  }

  /** Returns the cost of an operation, including all that follows from it. */
  Cost costOf(Runnable operation) {
    run(SETTLE_MILLIS);
    commands.clear();
    messages.clear();
    entries = 0;
    transmissions = 0;
    operation.run();
    run(SETTLE_MILLIS);
    return new Cost(new TreeMap<>(commands), entries, new TreeMap<>(messages), transmissions);
  }

  void countTransmission(List<?> content) {
    List<String> kinds =
        content.stream()
            .map(message -> message.getClass().getSimpleName())
            .filter(kind -> !kind.equals("KeepAlive") && !kind.equals("Ack"))
            .toList();
    kinds.forEach(kind -> messages.merge(kind, 1, Integer::sum));
    transmissions += kinds.isEmpty() ? 0 : 1;
  }

  void run(int duration) {
    for (long end = millis + duration; millis < end; millis++) {
      for (Round round : proposed) {
        tasks.add(() -> core.applied(1, ++index, round));
      }
      proposed.clear();
      if (millis % 100 == 0 || nanos() >= core.nextDeadlineNanos()) {
        tasks.add(core::tick);
      }
      agents.forEach(CountedAgent::tickIfDue);
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }
  }

  private final class Log implements ReplicatedLog {
    @Override
    public void propose(Round round) {
      proposed.add(round);
      entries += round.requests().isEmpty() ? 0 : 1;
      for (CommandRequest request : round.requests()) {
        commands.merge(request.command().getClass().getSimpleName(), 1, Integer::sum);
      }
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
