package io.baton.operator.internal;

import io.baton.operator.Drain;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Follows a drain until who is drained holds no lease any more. */
record Leaving(
    Supplier<ClusterClient> clients, DrainRequest order, Deadline sent, DrainResponse begun)
    implements Drain {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Set<ExitCode> NO_ANSWER =
      Set.of(ExitCode.UNREACHABLE, ExitCode.NO_LEADER, ExitCode.OUTCOME_OPEN);

  @Override
  public void await(Duration patience, Consumer<String> progress) {
    follow(patience, () -> sent.plus(patience), progress);
  }

  @Override
  public void awaitWhileLeasesLeave(Duration patience, Consumer<String> progress) {
    follow(patience, () -> Deadline.in(patience), progress);
  }

  /** The end is asked for at the beginning, and whenever a lease has left. */
  private void follow(Duration patience, Supplier<Deadline> end, Consumer<String> progress) {
    Deadline deadline = end.get();
    LeasesLeft before = LeasesLeft.NONE;
    LeasesLeft left = leftOnceAnswered(deadline);
    while (!left.isEmpty()) {
      left.since(before).forEach(progress);
      if (deadline.passed()) {
        throw new Failure(ExitCode.OUTCOME_OPEN, ended(left, patience));
      }
      deadline.pause(PAUSE);
      before = left;
      left = leftOnceAnswered(deadline);
      if (left.count() < before.count()) {
        deadline = end.get();
      }
    }
  }

  private List<String> ended(LeasesLeft left, Duration patience) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (order.getHost().isEmpty() ? member() : "Host " + order.getHost())
            + " is not empty after "
            + Times.setting(patience.toMillis())
            + "; the drain goes on. What is left:");
    lines.addAll(left.lines());
    return lines;
  }

  /** Coordinators may be between two leaders: the order stands, and they are asked again. */
  private LeasesLeft leftOnceAnswered(Deadline deadline) {
    while (true) {
      try {
        return left(new Everything(clients.get(), false));
      } catch (Failure failure) {
        if (deadline.passed() || !NO_ANSWER.contains(failure.code())) {
          throw failure.adding("the drain was ordered, and goes on");
        }
        deadline.pause(PAUSE);
      }
    }
  }

  private LeasesLeft left(Everything all) {
    Set<String> drained =
        order.getHost().isEmpty()
            ? Set.of(member())
            : all.members("").stream()
                .filter(member -> member.getSite().getHost().equals(order.getHost()))
                .map(member -> LeasesLeft.holder(member.getGroup(), member.getId()))
                .collect(Collectors.toSet());
    List<Lease> leases = drained.isEmpty() ? List.of() : leases(all);
    return LeasesLeft.of(
        leases.stream()
            .filter(l -> drained.contains(LeasesLeft.holder(l.getGroup(), l.getMember())))
            .toList());
  }

  private List<Lease> leases(Everything all) {
    try {
      return all.leases(order.getMember().getGroup());
    } catch (Failure failure) {
      if (failure.code() == ExitCode.NOT_FOUND) {
        return List.of(); // The group was deleted meanwhile.
      }
      throw failure;
    }
  }

  private String member() {
    return LeasesLeft.holder(order.getMember().getGroup(), order.getMember().getMember());
  }
}
