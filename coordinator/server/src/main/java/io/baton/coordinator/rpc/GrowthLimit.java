package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.ClientQuotas;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateSize;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.health.AmountText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rejects what would enlarge a full state for good: new groups, larger settings, and new jobs.
 * Joins, reports and moves are never rejected, because the rest of the heap is their reserve.
 *
 * <p>A released lock leaves nothing behind, so the state cannot tell a new name from one in regular
 * use. Locks therefore have a reserve too, and only a group that piles them up is refused.
 *
 * <p>The limits depend on the coordinators' configuration and heaps, so they are checked before a
 * command enters the log. Owned by the core thread.
 */
public final class GrowthLimit {
  /** A snapshot that is being loaded doubles the state, and so can a read of all groups. */
  private static final int HEAP_PER_STATE = 4;

  private static final int STATE_PER_LOCK_RESERVE = 4;

  private final CoordinatorApi api;
  private final int maxGroups;
  private volatile ToLongFunction<ClusterState> smallestHeapBytes = _ -> Long.MAX_VALUE;

  /** The groups whose growth has been submitted but not applied, and the sum of that growth. */
  private final Set<String> growing = new HashSet<>();

  private long growingBytes;

  /** By how much a command would enlarge a group. */
  private record Growth(String group, boolean creates, long bytes) {}

  GrowthLimit(CoordinatorApi api, int maxGroups) {
    this.api = api;
    this.maxGroups = maxGroups;
  }

  /** Returns the size of the state at which a coordinator with this heap refuses growth. */
  public static long maxStateBytes(long heapBytes) {
    return heapBytes / HEAP_PER_STATE;
  }

  /** Sets the source of the smallest heap among a state's coordinators. Any thread may call it. */
  void setSmallestHeap(ToLongFunction<ClusterState> source) {
    smallestHeapBytes = source;
  }

  public CoordinatorApi api() {
    return api;
  }

  /** Submits a command like {@link CoordinatorApi#submit}, unless it would exceed a limit. */
  public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    ClusterState state = state();
    Growth growth = growthOf(state, request.command());
    Outcome.Rejected refused = rejectionOf(state, growth);
    if (refused != null) {
      reply.onResponse(refused);
    } else if (growth == null || !growing.add(growth.group())) {
      api.submit(request, reply);
    } else {
      growingBytes += growth.bytes();
      api.submit(request, reply.after(() -> end(growth)));
    }
  }

  private void end(Growth growth) {
    growing.remove(growth.group());
    growingBytes -= growth.bytes();
  }

  /** Returns the rejection that {@link #submit} would give now, or null. */
  public Outcome.@Nullable Rejected rejectionOf(ClusterState state, Command command) {
    return rejectionOf(state, growthOf(state, command));
  }

  /** The command for a group that is growing may be a retry, whose first attempt will succeed. */
  private Outcome.@Nullable Rejected rejectionOf(ClusterState state, @Nullable Growth growth) {
    if (growth == null || growing.contains(growth.group())) {
      return null;
    }
    return growth.creates() && state.groups().size() >= maxGroups
        ? ClientQuotas.limitReached("groups", maxGroups, "groups")
        : rejectionIfFull(state);
  }

  private static @Nullable Growth growthOf(ClusterState state, Command command) {
    if (command instanceof GroupCommand.CreateGroup create && state.group(create.group()) == null) {
      return new Growth(create.group(), true, StateSize.of(create.spec()));
    }
    if (command instanceof GroupCommand.UpdateGroup update) {
      Group group = state.group(update.group());
      long bytes =
          group == null ? 0 : StateSize.of(update.spec()) - StateSize.of(group.info().spec());
      return bytes > 0 ? new Growth(update.group(), false, bytes) : null;
    }
    return null;
  }

  /**
   * Returns the rejection of a lock or job request whose name the state has no room for.
   *
   * @param action the action of a job request, or null for a plain lock
   */
  Optional<Outcome.Rejected> checkName(FromAgent.Acquire lock, JobCommand.@Nullable Action action) {
    ClusterState state = state();
    boolean grows =
        action == null
            ? state.locks().queue(lock.group(), lock.name()).isEmpty()
                && exceedsLockReserve(state, lock.group())
            : action != JobCommand.Action.READ
                && state.jobs().get(lock.group(), lock.name()) == null;
    return Optional.ofNullable(grows ? rejectionIfFull(state) : null);
  }

  /**
   * Returns whether a group's claims take more than is left of the reserve. One group thus gets
   * half of it at most, a second one half of the rest, and every group gets one lock.
   */
  private boolean exceedsLockReserve(ClusterState state, String group) {
    long maxBytes = maxBytes(state);
    long allClaims = StateSize.ofClaims(state.locks().claims().size());
    long used = Math.clamp(StateSize.of(state) - maxBytes, 0, allClaims);
    long left = Math.max(0, maxBytes / STATE_PER_LOCK_RESERVE - used);
    return StateSize.ofClaims(state.locks().count(group).all()) > left;
  }

  private long maxBytes(ClusterState state) {
    return maxStateBytes(smallestHeapBytes.applyAsLong(state));
  }

  private Outcome.@Nullable Rejected rejectionIfFull(ClusterState state) {
    long maxBytes = maxBytes(state);
    return StateSize.of(state) + growingBytes < maxBytes
        ? null
        : new Outcome.Rejected(
            Outcome.Code.LIMIT,
            "",
            "the cluster's state has reached the "
                + AmountText.bytes(maxBytes)
                + " that its smallest heap allows, so the request was not executed; delete unused"
                + " groups or jobs, or raise BATON_HEAP on every coordinator");
  }

  private ClusterState state() {
    return LocalRead.of(api, view -> Optional.of(view.state()), Optional.<ClusterState>empty())
        .orElseThrow();
  }
}
