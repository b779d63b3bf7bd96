package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the coordinators' states, which must be equal at the same applied index. */
public final class ReplicaComparator {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private ReplicaComparator() {}

  /**
   * Waits until the given coordinators have the same applied index. The cluster must be idle, with
   * no requests and no open sessions.
   *
   * @return each coordinator's status at that index, including its state hash
   * @throws IllegalStateException if the timeout expires
   */
  public static List<GetStatusResponse> atSameIndex(
      LocalCluster cluster, Collection<Integer> nodes, Duration timeout)
      throws InterruptedException {
    return Await.value(
        "all coordinators to reach the same applied index",
        timeout,
        () -> statuses(cluster, nodes).filter(ReplicaComparator::haveSameIndex));
  }

  /** Returns whether all state hashes are equal. */
  public static boolean areEqual(List<GetStatusResponse> atSameIndex) {
    return atSameIndex.stream().map(GetStatusResponse::getStateHash).distinct().count() == 1;
  }

  /** Lists each coordinator with its state hash. */
  public static String describe(List<GetStatusResponse> atSameIndex) {
    return atSameIndex.stream()
        .map(s -> s.getAnsweredBy() + " " + s.getStateHash().substring(0, 16))
        .collect(Collectors.joining(", "));
  }

  private static boolean haveSameIndex(List<GetStatusResponse> statuses) {
    return statuses.stream().map(GetStatusResponse::getAppliedIndex).distinct().count() == 1;
  }

  /**
   * Returns the coordinators' statuses, or empty if one of them does not respond or has no leader.
   */
  private static Optional<List<GetStatusResponse>> statuses(
      LocalCluster cluster, Collection<Integer> nodes) {
    List<GetStatusResponse> statuses = new ArrayList<>();
    for (int node : nodes) {
      try {
        GetStatusResponse status =
            cluster
                .admin(node, CALL_TIMEOUT)
                .getStatus(
                    GetStatusRequest.newBuilder().setLocal(true).setWithStateHash(true).build());
        if (status.getLeaderId().isEmpty()) {
          return Optional.empty();
        }
        statuses.add(status);
      } catch (StatusRuntimeException unavailable) {
        return Optional.empty();
      }
    }
    return Optional.of(statuses);
  }
}
