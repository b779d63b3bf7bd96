package io.baton.agent.internal.replication;

import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the in-sync set for one epoch of a primary. Not thread-safe.
 *
 * <p>The invariant is that the service waits for every standby that the coordinators may consider
 * in sync: the members of the committed set, and those of a proposal whose outcome is unknown.
 *
 * <ul>
 *   <li>To add a standby, the service first starts waiting for it. The primary's next offset is a
 *       barrier that covers all earlier writes. The standby is proposed once it has confirmed that.
 *   <li>To remove a standby, the smaller set is committed first, and then the service stops
 *       waiting.
 * </ul>
 *
 * <p>The set never shrinks below {@code min-in-sync}, so writes then wait for a standby that has
 * failed, until it returns or another one replaces it. With {@code last-standby-timeout}, it also
 * keeps standbys that are slow but advance, unless another one keeps up.
 *
 * <p>If too few copies are in sync, the service waits for a standby that does not exist, so it
 * needs no second way to block writes.
 */
final class InSyncPlanner {
  /** Names no member, so a service that waits for it acknowledges no write. */
  static final String MISSING_STANDBY = "_missing";

  private static final long NO_BARRIER = Long.MAX_VALUE;

  /** A standby that is being added. Its data ID is noted before its barrier is taken. */
  private record Admission(String dataId, long barrier) {}

  private final String self;
  private final String dataId;
  private final long epoch;
  private final StandbyProgress progress = new StandbyProgress();
  private final Map<String, Admission> admissions = new TreeMap<>();

  /**
   * The standbys that a restore has dropped from the set. The service waits for each until it can
   * be admitted again, or holds up writes.
   */
  private final Set<String> forgotten = new TreeSet<>();

  private ReplicationView view;
  private ReplicaStep.@Nullable SetStandbys inEffect;
  private @Nullable InSyncSet proposal;
  private long sequence;

  InSyncPlanner(String self, String dataId, long epoch, ReplicationView view) {
    this.self = self;
    this.dataId = dataId;
    this.epoch = epoch;
    this.view = view;
  }

  void onView(ReplicationView next) {
    if (next.inSync().epoch() > epoch) {
      return; // A successor's set must never release this primary from waiting.
    }
    if (view.inSync().epoch() == epoch && next.inSync().sequence() < view.inSync().sequence()) {
      forgotten.addAll(committedStandbys().keySet());
    }
    view = next;
    if (proposal != null && next.inSync().confirms(proposal)) {
      proposal = null;
    }
    if (!next.synchronous()) {
      admissions.clear();
      forgotten.clear();
    }
  }

  /** Stops waiting for all standbys, because the group no longer has replication. */
  void onReplicationDisabled() {
    proposal = null;
    onView(ReplicationView.EMPTY);
  }

  /** Handles a probe in which the service was the primary. */
  void onProbe(ReplicaCondition condition, long now) {
    if (condition.areStandbysUnknown()
        && view.details().availability().lastStandbyTimeoutMillis() > 0
        && view.inSync().epoch() == epoch) {
      admissions.clear(); // A barrier needs the current offset.
      return;
    }
    ReplicaStatus primary = condition.status();
    progress.onProbe(primary, now);
    if (!view.synchronous()) {
      return;
    }
    admissions
        .entrySet()
        .removeIf(entry ->
            holdsUpWrites(entry.getKey())
                || !entry.getValue().dataId().equals(view.dataIds().get(entry.getKey())));
    forgotten.removeIf(this::holdsUpWrites);
    if (proposal != null) {
      return;
    }
    if (view.inSync().epoch() != epoch) {
      propose(limit(workingStandbys()), 0);
      return;
    }
    takeBarriers(primary.offset());
    beginAdmissions();
    forgotten.removeIf(standby -> view.followers().contains(standby) && progress.keepsUp(standby));
    proposeChanges();
  }

  private void takeBarriers(long offset) {
    Set<String> awaited = inEffect == null ? Set.of() : inEffect.synchronous();
    admissions.replaceAll((standby, admission) ->
        admission.barrier() == NO_BARRIER && awaited.contains(standby)
            ? new Admission(admission.dataId(), offset)
            : admission);
  }

  private void beginAdmissions() {
    List<String> outsiders =
        view.dataIds().keySet().stream()
            .filter(standby -> view.followers().contains(standby) && progress.keepsUp(standby))
            .filter(standby -> !view.inSync().members().containsKey(standby))
            .sorted(Comparator.comparingInt(this::rank))
            .toList();
    for (String standby : outsiders) {
      long notWorse =
          Stream.concat(workingStandbys().keySet().stream(), admissions.keySet().stream())
              .filter(other -> rank(other) <= rank(standby))
              .count();
      if (notWorse < maxStandbys()) {
        admissions.putIfAbsent(
            standby,
            new Admission(Objects.requireNonNull(view.dataIds().get(standby)), NO_BARRIER));
      }
    }
  }

  private void proposeChanges() {
    Map<String, String> standbys = workingStandbys();
    long offset = view.inSync().offset();
    for (Map.Entry<String, Admission> entry : admissions.entrySet()) {
      long barrier = Math.max(offset, entry.getValue().barrier());
      if (progress.hasReached(entry.getKey(), barrier)
          && standbys.keySet().stream().allMatch(other -> progress.hasReached(other, barrier))) {
        standbys.put(entry.getKey(), entry.getValue().dataId());
        offset = barrier;
      }
    }
    Map<String, String> next = limit(standbys);
    admissions.keySet().removeAll(standbys.keySet());
    if (!next.equals(committedStandbys())) {
      propose(next, standbys.keySet().containsAll(next.keySet()) ? offset : view.inSync().offset());
    }
  }

  /**
   * Returns the best of the standbys that work, within the maximum. If they are too few, those that
   * hold up writes stay, because they still have every acknowledged write.
   */
  private Map<String, String> limit(Map<String, String> working) {
    Map<String, String> all = new TreeMap<>(working);
    if (working.size() < minStandbys()) {
      committedStandbys().forEach(all::putIfAbsent);
    } else if (working.isEmpty()) {
      all.putAll(committedStandbys());
      all.keySet().removeIf(standby -> isStuck(standby) || !view.followers().contains(standby));
    }
    List<String> best =
        all.keySet().stream()
            .sorted(
                Comparator.comparing((String standby) -> !working.containsKey(standby))
                    .thenComparingInt(this::rank)
                    .thenComparing(standby -> !view.inSync().members().containsKey(standby)))
            .limit(maxStandbys())
            .toList();
    all.keySet().retainAll(best);
    return all;
  }

  private int rank(String standby) {
    return view.details().syncRanks().getOrDefault(standby, Integer.MAX_VALUE);
  }

  private int minStandbys() {
    return view.synchronous() ? view.details().minInSync() - 1 : 0;
  }

  private int maxStandbys() {
    return view.details().maxInSync() - 1;
  }

  /** An inherited standby that is no follower yet may still be rewinding for an earlier primary. */
  private Map<String, String> workingStandbys() {
    Map<String, String> standbys = committedStandbys();
    standbys
        .keySet()
        .removeIf(standby -> holdsUpWrites(standby) || !view.followers().contains(standby));
    return standbys;
  }

  private void propose(Map<String, String> standbys, long offset) {
    Map<String, String> members = new TreeMap<>(standbys);
    members.put(self, dataId);
    proposal = new InSyncSet(epoch, ++sequence, members, offset);
  }

  private Map<String, String> committedStandbys() {
    Map<String, String> standbys = new TreeMap<>(view.inSync().members());
    standbys.remove(self);
    return standbys;
  }

  private boolean holdsUpWrites(String standby) {
    return progress.holdsUpWrites(standby, TimeUnit.MILLISECONDS.toNanos(view.syncTimeoutMillis()));
  }

  private boolean isStuck(String standby) {
    long millis = view.details().availability().lastStandbyTimeoutMillis();
    return progress.isStuck(standby, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /** Names the connected standbys that stay in the set although they hold up writes, if any do. */
  String problem() {
    List<String> slow =
        committedStandbys().keySet().stream()
            .filter(standby -> progress.hasReached(standby, 0) && holdsUpWrites(standby))
            .toList();
    return slow.isEmpty() || proposal != null
        ? ""
        : "its writes wait for a slow standby: " + String.join(", ", slow);
  }

  /** Returns the call that the service needs, or null if its standbys are set correctly. */
  ReplicaStep.@Nullable SetStandbys pendingChange() {
    Set<String> awaited = new TreeSet<>(admissions.keySet());
    awaited.addAll(forgotten);
    awaited.addAll(view.inSync().members().keySet());
    if (proposal != null) {
      awaited.addAll(proposal.members().keySet());
    }
    Set<String> all = new TreeSet<>(view.dataIds().keySet());
    all.addAll(view.details().availability().building());
    all.addAll(awaited);
    all.remove(self);
    awaited.remove(self);
    if (committedStandbys().keySet().stream().filter(view.followers()::contains).count()
        < minStandbys()) {
      awaited.add(MISSING_STANDBY);
    }
    ReplicaStep.SetStandbys needed = new ReplicaStep.SetStandbys(all, awaited);
    return needed.equals(inEffect) ? null : needed;
  }

  /** Records which standbys the service has now, or null if a failure has left that unknown. */
  void onStandbysSet(ReplicaStep.@Nullable SetStandbys applied) {
    inEffect = applied;
  }

  /** Returns the proposal that the coordinators have yet to confirm, or null if there is none. */
  @Nullable InSyncSet proposal() {
    return proposal;
  }

  /** Returns whether the service has stopped waiting for the previous primary's standbys. */
  boolean hasTakenOver() {
    return (!view.synchronous() || view.inSync().epoch() == epoch) && pendingChange() == null;
  }

  /** Returns whether a standby is about to be added. */
  boolean isAdmitting() {
    return proposal == null && !admissions.isEmpty();
  }
}
