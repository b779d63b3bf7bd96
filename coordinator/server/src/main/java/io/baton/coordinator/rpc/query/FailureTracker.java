package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.health.problem.LostLeasesRule;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.RecentFailures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the history to remember the recent failures of each group's active members. Every
 * coordinator does so, and a new leader therefore knows them too. Owned by the core thread.
 */
public final class FailureTracker implements StatusFacts {

  private static final int MAX_TIMES = 100;

  /** The failures of one group, of which {@code last} is the latest. */
  private record Series(List<Long> atMillis, HistoryEvent last, ChangeCause cause) {}

  /** Ordered by the last failure, so that the outdated series are at the front. */
  private final Map<String, Series> byGroup = new LinkedHashMap<>();

  /** The latest resignation in each group, until its member's readiness shows why it resigned. */
  private final Map<String, HistoryEvent> resignations = new HashMap<>();

  /** Takes note of a new event. */
  public void onEvent(HistoryEvent event) {
    ChangeCause cause = event.cause();
    if (cause == ChangeCause.RESIGNED) {
      resignations.put(event.group(), event);
    }
    switch (event.type()) {
      case LEASE_REVOKED, LEASE_ENDED -> {
        if (cause != null && cause.isFailure()) {
          onFailure(event, cause);
        }
      }
      case READINESS_CHANGED -> onReadiness(event);
      case GROUP_REMOVED -> {
        byGroup.remove(event.group());
        resignations.remove(event.group());
      }
      default -> {}
    }
  }

  /**
   * An agent resigns if its task throws. It then reports that it is unhealthy, whereas a member
   * that resigns on purpose is only syncing until it is ready again.
   */
  private void onReadiness(HistoryEvent event) {
    HistoryEvent resignation = resignations.get(event.group());
    String readiness = event.details().get("readiness");
    if (resignation == null
        || !resignation.member().equals(event.member())
        || MemberReadiness.SYNCING.name().equals(readiness)) {
      return;
    }
    resignations.remove(event.group());
    if (MemberReadiness.UNHEALTHY.name().equals(readiness)) {
      onFailure(resignation, ChangeCause.SERVICE_FAILED);
    }
  }

  private void onFailure(HistoryEvent event, ChangeCause cause) {
    Series previous = byGroup.get(event.group());
    // Leases that were held at the same time may all have been lost to one fault.
    if (previous != null && event.epoch() < previous.last().revision()) {
      return;
    }
    long oldestMillis = event.atMillis() - LostLeasesRule.WINDOW_MILLIS;
    List<Long> times = new ArrayList<>(previous == null ? List.of() : previous.atMillis());
    times.removeIf(at -> at < oldestMillis);
    if (times.size() == MAX_TIMES) {
      times.remove(0);
    }
    times.add(event.atMillis());
    byGroup.remove(event.group());
    byGroup.put(event.group(), new Series(times, event, cause));
    var oldestFirst = byGroup.values().iterator();
    while (oldestFirst.next().last().atMillis() < oldestMillis) {
      oldestFirst.remove();
    }
  }

  @Override
  public void addTo(GetStatusResponse.Builder status, GroupScope scope) {
    long oldestMillis = status.getAtMillis() - LostLeasesRule.WINDOW_MILLIS;
    byGroup.values().stream()
        .filter(series -> series.atMillis().size() >= LostLeasesRule.MIN_FAILURES)
        .filter(series -> series.last().atMillis() >= oldestMillis)
        .filter(series -> scope.covers(series.last().group()))
        .limit(FieldValidation.MAX_PAGE)
        .map(FailureTracker::encode)
        .forEach(status::addRecentFailures);
  }

  private static RecentFailures encode(Series series) {
    return RecentFailures.newBuilder()
        .setGroup(series.last().group())
        .addAllAtMillis(series.atMillis())
        .setMember(series.last().member())
        .setCause(Cause.valueOf("CAUSE_" + series.cause().name()))
        .setDetail(series.last().details().getOrDefault("detail", ""))
        .build();
  }
}
