package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.operator.DiscardedLog;
import io.baton.operator.Drain;
import io.baton.operator.ExitCode;
import io.baton.operator.ForcedStop;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Follows a drain until the drained members hold no lease, and their successors work. One thread
 * waits at a time.
 */
public final class RunningDrain implements Drain {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Set<ExitCode> RETRYABLE =
      Set.of(ExitCode.UNREACHABLE, ExitCode.NO_LEADER, ExitCode.OUTCOME_OPEN);

  private final Supplier<ClusterClient> clients;
  private final DrainRequest request;
  private final Deadline sentAt;
  private final DrainResponse response;
  private final DrainSuccessors successors = new DrainSuccessors();
  private final DrainHistory history;
  private volatile boolean forced;
  private boolean polled;
  private List<BlockedHolder> blocked = List.of();

  public RunningDrain(
      Supplier<ClusterClient> clients,
      DrainRequest request,
      Deadline sentAt,
      DrainResponse response) {
    this.clients = clients;
    this.request = request;
    this.sentAt = sentAt;
    this.response = response;
    this.history =
        new DrainHistory(request.getMember().getGroup(), response.getRevision(), successors);
  }

  @Override
  public DrainResponse response() {
    return response;
  }

  @Override
  public List<ForcedStop> forcedStops() {
    return history.forcedStops();
  }

  @Override
  public List<DiscardedLog> discarded() {
    return history.discarded();
  }

  /** Forces the handovers that are pending now, and those that later polls find. */
  public void force() {
    forced = true;
    var _ = readRemainingWithRetry(sentAt);
  }

  @Override
  public void await(Duration timeout, Consumer<String> progress) {
    follow(Deadline.clamp(timeout), false, progress);
  }

  @Override
  public void awaitWhileLeasesLeave(Duration timeout, Consumer<String> progress) {
    follow(Deadline.clamp(timeout), true, progress);
  }

  private void follow(Duration timeout, boolean extend, Consumer<String> progress) {
    Deadline deadline = extend ? Deadline.in(timeout) : sentAt.plus(timeout);
    DrainProgress report = new DrainProgress(request, progress);
    RemainingLeases before = RemainingLeases.NONE;
    RemainingLeases remaining = readRemainingWithRetry(deadline);
    Set<String> awaited = new HashSet<>();
    Set<String> settling = new HashSet<>();
    while (!remaining.isEmpty() || !successors.groups().isEmpty()) {
      Optional<Event> abort = history.abortAmong(remaining);
      if (abort.isPresent()) {
        throw report.aborted(abort.get());
      }
      Optional<Lease> stalled =
          remaining.releasing().stream().filter(GroupHealth::hasNotStopped).findFirst();
      if (stalled.isPresent() && !forced) {
        throw report.stalled(clients.get(), stalled.get());
      }
      Optional<String> returned = successors.returned();
      if (returned.isPresent()) {
        throw report.returned(returned.get());
      }
      if (onlyBlockedRemain(remaining)
          && blocked.stream()
              .noneMatch(holder -> holder.mayResolve() || (forced && !holder.sharded()))) {
        throw report.blocked(blocked);
      }
      report.update(before, remaining);
      report.update(blocked);
      report.update(successors);
      if (extend && awaited.addAll(successors.groups())) {
        deadline = deadline.orLater(Deadline.in(timeout.plus(successors.allowance())));
      }
      if (extend && settling.addAll(successors.settlingGroups())) {
        deadline = deadline.orLater(Deadline.in(timeout.plus(DrainSuccessors.SETTLE_ALLOWANCE)));
      }
      if (extend) {
        deadline = extended(deadline, timeout, before, remaining);
      }
      if (deadline.hasPassed()) {
        throw remaining.isEmpty()
            ? report.timedOut(successors, timeout)
            : report.timedOut(remaining, timeout);
      }
      deadline.sleep(POLL_INTERVAL);
      before = remaining;
      remaining = readRemainingWithRetry(deadline);
    }
  }

  /** Blocked holders come last, so that the other groups of a host or a zone move first. */
  private boolean onlyBlockedRemain(RemainingLeases remaining) {
    return !blocked.isEmpty()
        && blocked.size() == remaining.holders().size()
        && successors.groups().isEmpty();
  }

  /**
   * Extends the deadline while the drain makes progress. The leader ends a pending release at its
   * deadline, and a forced stop takes one more TTL.
   */
  private static Deadline extended(
      Deadline deadline, Duration timeout, RemainingLeases before, RemainingLeases remaining) {
    OptionalLong ttlMillis = remaining.releasing().stream().mapToLong(Lease::getTtlMillis).max();
    return ttlMillis.isPresent() || remaining.count() < before.count()
        ? deadline.orLater(Deadline.in(timeout.plusMillis(ttlMillis.orElse(0))))
        : deadline;
  }

  /**
   * Reads the remaining leases, and retries until the deadline if the cluster does not respond. The
   * drain stays in effect during a leader election.
   */
  private RemainingLeases readRemainingWithRetry(Deadline deadline) {
    while (true) {
      try {
        return remaining(new PagedLister(clients.get(), false));
      } catch (CommandFailure failure) {
        if (deadline.hasPassed() || !RETRYABLE.contains(failure.code())) {
          throw failure.withSuffix("the drain was accepted and continues");
        }
        deadline.sleep(POLL_INTERVAL);
      }
    }
  }

  private RemainingLeases remaining(PagedLister lister) {
    List<Member> members = request.hasMember() ? List.of() : lister.members("");
    Set<String> drained =
        request.hasMember()
            ? Set.of(member())
            : members.stream()
                .filter(member -> covers(request, member))
                .map(member -> RemainingLeases.holder(member.getGroup(), member.getId()))
                .collect(Collectors.toSet());
    List<Lease> leases = drained.isEmpty() ? List.of() : inGroup(lister::leases);
    if (!polled) {
      successors.addEarlierMoves(clients.get(), leases, drained);
      polled = true;
    }
    RemainingLeases remaining =
        RemainingLeases.of(
            leases.stream()
                .filter(l -> drained.contains(RemainingLeases.holder(l.getGroup(), l.getMember())))
                .toList());
    // A successor may have been granted its lease after the history was read.
    do {
      history.catchUp(clients.get(), drained);
    } while (successors.refresh(clients.get()));
    if (forced && !remaining.releasing().isEmpty() && history.abortAmong(remaining).isEmpty()) {
      var _ =
          new HandoverControl(clients.get())
              .force(HandoverControl.selector(request), request.getActor());
    }
    Set<String> idle = remaining.idleHolders();
    if (request.hasMember() && !idle.isEmpty()) {
      members = inGroup(lister::members);
    }
    blocked = BlockedHolder.among(idle, members, request, clients.get());
    if (forced && onlyBlockedRemain(remaining) && history.abortAmong(remaining).isEmpty()) {
      forceOneBlocked();
    }
    return remaining;
  }

  /** Moves one lease at a time, because each of these successors is likely to fail. */
  private void forceOneBlocked() {
    HandoverControl control = new HandoverControl(clients.get());
    for (BlockedHolder holder : blocked) {
      Optional<String> target = holder.forcedTarget();
      if (target.isPresent()
          && control.tryForcedSwitchover(holder.lease(), target.get(), request.getActor())) {
        blocked = List.of();
        return;
      }
    }
  }

  /** Returns whether the drain selects the member. */
  static boolean covers(DrainRequest request, Member member) {
    if (request.hasMember()) {
      return member.getGroup().equals(request.getMember().getGroup())
          && member.getId().equals(request.getMember().getMember());
    }
    return request.hasZone()
        ? member.getSite().getZone().equals(request.getZone())
        : member.getSite().getHost().equals(request.getHost());
  }

  /** Lists the items of the drained member's group, or of all groups for a host or a zone. */
  private <T> List<T> inGroup(Function<String, List<T>> list) {
    try {
      return list.apply(request.getMember().getGroup());
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.NOT_FOUND) {
        return List.of(); // The group was deleted in the meantime.
      }
      throw failure;
    }
  }

  private String member() {
    return RemainingLeases.holder(request.getMember().getGroup(), request.getMember().getMember());
  }
}
