package io.baton.coordinator.state.lifetime;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.LifetimeEvent;
import io.baton.coordinator.state.LifetimeTable;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.RetiredJobs;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides the leader's hourly sweep, and an operator's request to forget absent names. A sweep
 * marks each name that it finds unused, and forgets the records whose mark is old enough. Using a
 * name removes its mark. Reads the state but does not change it.
 */
public final class LifetimeDecisions {
  private final ClusterState state;
  private final LifetimeTable lifetimes;

  public LifetimeDecisions(ClusterState state) {
    this.state = state;
    this.lifetimes = state.lifetimes();
  }

  /** Decides a sweep. Its number makes a duplicate obsolete, so that no hour counts twice. */
  public Decision sweep(LeaderCommand.Sweep command) {
    if (!state.cluster().has(ReplayRule.NAME_LIFETIMES)
        || command.hour() != lifetimes.clock().hours() + 1) {
      return Decision.obsolete("the sweep is not the next one");
    }
    List<UnusedRecord> unused = UnusedRecords.of(state, "", ChangeCause.DEADLINE_PASSED);
    List<JobState> observed = new ArrayList<>();
    List<Event> removals = new ArrayList<>();
    for (UnusedRecord record : unused) {
      int hours =
          record.keptHours() == UnusedRecord.NEVER ? -1 : lifetimes.absentHours(record.name());
      if (hours >= 0 && hours + 1 >= record.keptHours()) {
        removals.add(record.removal());
      }
    }
    for (Group group : state.groups().values()) {
      observed.addAll(new RetiredJobs(state, group).observed());
      removals.addAll(surplusDrains(group));
    }
    List<Event> events =
        new ArrayList<>(removals.subList(0, Math.min(removals.size(), StateLimits.MAX_FORGOTTEN)));
    events.add(new LifetimeEvent.Swept(unused.stream().map(UnusedRecord::name).toList(), observed));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  private List<Event> surplusDrains(Group group) {
    if (group.info().deleting()
        || group.info().operating().drained().size() <= StateLimits.LONG_ABSENT_DRAINS_KEPT) {
      return List.of();
    }
    List<Name> absent = Drains.longAbsent(state, Name.Type.MEMBER, group.info().name());
    return absent.stream()
        .limit(Math.max(0, absent.size() - StateLimits.LONG_ABSENT_DRAINS_KEPT))
        .map(name -> Drains.end(name, DrainEnd.EVICTED))
        .toList();
  }

  /** Decides an operator's request for a group that exists, or for the cluster. */
  public Decision forget(OperatorCommand.ForgetAbsent command) {
    return Decision.accept(
        Outcome.Done.DONE,
        selectedBy(command).stream()
            .limit(StateLimits.MAX_FORGOTTEN)
            .map(UnusedRecord::removal)
            .toList());
  }

  /** Returns the records that match the request, of which one command forgets a limited number. */
  public List<UnusedRecord> selectedBy(OperatorCommand.ForgetAbsent command) {
    return UnusedRecords.of(state, command.group(), ChangeCause.REQUESTED).stream()
        .filter(UnusedRecord::onRequest)
        .filter(record ->
            Math.max(0, lifetimes.absentHours(record.name())) * StateLimits.HOUR_MILLIS
                >= command.minAbsentMillis())
        .toList();
  }
}
