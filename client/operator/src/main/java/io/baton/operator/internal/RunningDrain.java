package io.baton.operator.internal;

import io.baton.operator.Drain;
import io.baton.operator.ExitCode;
import io.baton.operator.ForcedStop;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Follows a drain until the drained members hold no lease. One thread waits at a time. */
final class RunningDrain implements Drain {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Set<ExitCode> NO_ANSWER =
      Set.of(ExitCode.UNREACHABLE, ExitCode.NO_LEADER, ExitCode.OUTCOME_OPEN);

  private final Supplier<ClusterClient> clients;
  private final DrainRequest order;
  private final Deadline sent;
  private final DrainResponse begun;
  private final DrainHistory history;
  private volatile boolean forced;

  RunningDrain(
      Supplier<ClusterClient> clients, DrainRequest order, Deadline sent, DrainResponse begun) {
    this.clients = clients;
    this.order = order;
    this.sent = sent;
    this.begun = begun;
    this.history = new DrainHistory(order.getMember().getGroup(), begun.getRevision());
  }

  @Override
  @SuppressWarnings("deprecation") // response() delegates to this released method
  public DrainResponse begun() {
    return begun;
  }

  @Override
  public List<ForcedStop> forcedStops() {
    return history.forcedStops();
  }

  /** Forces the handovers that are pending now, and those that later polls find. */
  void force() {
    forced = true;
    var unused = leftOnceAnswered(sent);
  }

  @Override
  public void await(Duration patience, Consumer<String> progress) {
    follow(patience, false, progress);
  }

  @Override
  public void awaitWhileLeasesLeave(Duration patience, Consumer<String> progress) {
    follow(patience, true, progress);
  }

  private void follow(Duration patience, boolean extend, Consumer<String> progress) {
    Deadline deadline = extend ? Deadline.in(patience) : sent.plus(patience);
    DrainProgress report = new DrainProgress(order, progress);
    RemainingLeases before = RemainingLeases.NONE;
    RemainingLeases left = leftOnceAnswered(deadline);
    while (!left.isEmpty()) {
      Optional<Event> abort = history.abortAmong(left);
      if (abort.isPresent()) {
        throw report.aborted(abort.get());
      }
      report.update(before, left);
      if (extend) {
        deadline = extended(deadline, patience, before, left);
      }
      if (deadline.passed()) {
        throw report.timedOut(left, patience);
      }
      deadline.pause(PAUSE);
      before = left;
      left = leftOnceAnswered(deadline);
    }
  }

  /**
   * Extends the deadline while the drain makes progress. The leader ends a pending release at its
   * deadline, and a forced stop takes one more TTL.
   */
  private static Deadline extended(
      Deadline deadline, Duration patience, RemainingLeases before, RemainingLeases left) {
    OptionalLong ttlMillis = left.releasing().stream().mapToLong(Lease::getTtlMillis).max();
    return ttlMillis.isPresent() || left.count() < before.count()
        ? deadline.orLater(Deadline.in(patience.plusMillis(ttlMillis.orElse(0))))
        : deadline;
  }

  /**
   * Reads the remaining leases, and retries until the deadline if the cluster does not respond. The
   * drain stays in effect during a leader election.
   */
  private RemainingLeases leftOnceAnswered(Deadline deadline) {
    while (true) {
      try {
        return left(new PagedLister(clients.get(), false));
      } catch (CommandFailure failure) {
        if (deadline.passed() || !NO_ANSWER.contains(failure.code())) {
          throw failure.adding("the drain was accepted and continues");
        }
        deadline.pause(PAUSE);
      }
    }
  }

  private RemainingLeases left(PagedLister all) {
    Set<String> drained =
        order.getHost().isEmpty()
            ? Set.of(member())
            : all.members("").stream()
                .filter(member -> member.getSite().getHost().equals(order.getHost()))
                .map(member -> RemainingLeases.holder(member.getGroup(), member.getId()))
                .collect(Collectors.toSet());
    List<Lease> leases = drained.isEmpty() ? List.of() : leases(all);
    RemainingLeases left =
        RemainingLeases.of(
            leases.stream()
                .filter(l -> drained.contains(RemainingLeases.holder(l.getGroup(), l.getMember())))
                .toList());
    history.catchUp(clients.get(), drained);
    if (forced && !left.releasing().isEmpty() && history.abortAmong(left).isEmpty()) {
      var unused =
          new HandoverControl(clients.get())
              .force(HandoverControl.selector(order), order.getActor());
    }
    return left;
  }

  private List<Lease> leases(PagedLister all) {
    try {
      return all.leases(order.getMember().getGroup());
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.NOT_FOUND) {
        return List.of(); // The group was deleted in the meantime.
      }
      throw failure;
    }
  }

  private String member() {
    return RemainingLeases.holder(order.getMember().getGroup(), order.getMember().getMember());
  }
}
