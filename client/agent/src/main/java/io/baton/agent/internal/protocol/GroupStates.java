package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.agenda.Agenda;
import io.baton.agent.internal.protocol.extension.Extendable;
import io.baton.agent.internal.protocol.extension.ExtensionRequests;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The member's state in each of the agent's groups. An agent may have thousands, so the core visits
 * only the <em>marked</em> ones: those that an input concerns, and those whose wake-up time has
 * come. A group must be marked before it is changed, which also takes it out of the {@link
 * SteadyGroups}. It returns there after an acknowledgement that finds it steady.
 *
 * <p>Once the work in a group that the agent leaves has stopped, its state is <em>departing</em>
 * until the coordinators have ended the membership. That may take as long as an outage, so the
 * service can join the group again meanwhile. The new state then gets the service's inputs, but
 * does not join, and the departing one gets the coordinators' messages.
 */
final class GroupStates {
  private final Map<String, GroupMemberState> byName = new HashMap<>();
  private final Set<GroupMemberState> leaving = new HashSet<>();
  private final Map<String, GroupMemberState> departing = new HashMap<>();
  private final Set<GroupMemberState> all = new LinkedHashSet<>();
  private final Set<GroupMemberState> unsteady = new LinkedHashSet<>();
  private final SteadyGroups steady;

  /** The groups that may have something to send, in the order in which they get their turn. */
  private final Set<GroupMemberState> waitingToSend = new LinkedHashSet<>();

  private final CoreContext context;
  private final Agenda<GroupMemberState> agenda = new Agenda<>();
  private final Map<GroupMemberState, Summary> summaries = new HashMap<>();

  /** The number of unsteady groups with each summary. Most groups share one of a few. */
  private final Map<Summary, Integer> counts = new LinkedHashMap<>();

  /** The coverage of the latest renewal, as it was received and by group. */
  private List<Coverage> covered = List.of();

  private Map<String, Coverage> coverageByGroup = Map.of();

  /** Whether the current input is a renewal. */
  private boolean renewed;

  private boolean hasLeftAny;

  /**
   * What the session needs to know about one group, or about all of them.
   *
   * @param holdsLease whether there is a lease that a late reconnection would cost
   * @param idle whether the member has joined, and has no lease or lock to attend to
   * @param quiescent whether no callback is running or pending, and no supervised work is running
   * @param allSent whether every request for a lock has been sent
   * @param needsDeadline whether a lease or lock depends on the deadline, or waits for it
   * @param overdueAt when the next acknowledgement is overdue, if an extension could then help
   * @param timing the timing that the membership needs, or null if there is no membership
   */
  record Summary(
      boolean holdsLease,
      boolean holdsLock,
      boolean idle,
      boolean quiescent,
      boolean allSent,
      boolean needsDeadline,
      long overdueAt,
      @Nullable SessionTiming timing) {
    static final Summary OF_NO_GROUP =
        new Summary(false, false, true, true, true, false, NanoTimes.NEVER, null);

    static Summary of(GroupMemberState member) {
      GroupMembership current = member.current();
      LockClaims claims = member.claims();
      return new Summary(
          member.holdsLease(),
          claims.holdsLock(),
          member.isIdle(),
          member.isQuiescent() && claims.isQuiescent(),
          claims.isAllSent(),
          member.holdsLease() || claims.needsDeadline(),
          current == null ? NanoTimes.NEVER : current.extensionDueAt(),
          member.timing());
    }

    /**
     * Returns when to ask for an extension. The groups in which the member is a standby count too,
     * because an expiry in one group invalidates the session's ticket.
     */
    long extensionDueAt() {
      return needsDeadline ? overdueAt : NanoTimes.NEVER;
    }

    Summary with(Summary other) {
      return new Summary(
          holdsLease || other.holdsLease,
          holdsLock || other.holdsLock,
          idle && other.idle,
          quiescent && other.quiescent,
          allSent && other.allSent,
          needsDeadline || other.needsDeadline,
          Math.min(overdueAt, other.overdueAt),
          faster(timing, other.timing));
    }

    private static @Nullable SessionTiming faster(
        @Nullable SessionTiming one, @Nullable SessionTiming other) {
      if (one == null || other == null) {
        return one == null ? other : one;
      }
      return one.min(other);
    }
  }

  /** Creates the states, all of which are marked. */
  GroupStates(List<MemberConfig> members, CoreContext context) {
    this.context = context;
    this.steady = new SteadyGroups(context.durations());
    members.forEach(this::add);
  }

  // ------------------------------------------------------------------ joining and leaving

  /** Adds and marks the state of a group that the agent does not belong to. */
  GroupMemberState add(MemberConfig config) {
    GroupMemberState member = new GroupMemberState(config, context);
    member.joinAttempts().setSuspended(departing.containsKey(config.group()));
    byName.put(config.group(), member);
    all.add(member);
    mark(member);
    return member;
  }

  /** Adds a departing state for a membership whose join was applied after the agent had left. */
  GroupMemberState addStray(String group, long now) {
    GroupMemberState member = add(MemberConfig.ofStray(group));
    member.close(now, NanoTimes.NEVER);
    detach(member);
    return member;
  }

  void beginLeaving(GroupMemberState member, long now, long interruptAt) {
    leaving.add(member);
    member.close(now, interruptAt);
  }

  /** Detaches the marked groups whose work has stopped, and forgets those that have departed. */
  void advanceDepartures(Consumer<String> onLeft) {
    if (leaving.isEmpty() && departing.isEmpty()) {
      return;
    }
    for (GroupMemberState member : List.copyOf(marked())) {
      if (leaving.contains(member) && member.hasStoppedAllWork()) {
        detach(member);
        onLeft.accept(member.config().group());
      }
      if (member.changes().isDetached() && member.isUnknownToCluster()) {
        forget(member);
      }
    }
  }

  private void detach(GroupMemberState member) {
    member.changes().detach();
    hasLeftAny = true;
    departing.putIfAbsent(member.config().group(), member);
    byName.remove(member.config().group());
    leaving.remove(member);
  }

  private void forget(GroupMemberState member) {
    all.remove(member);
    unsteady.remove(member);
    agenda.remove(member);
    waitingToSend.remove(member);
    uncount(summaries.remove(member));
    GroupMemberState successor = byName.get(member.config().group());
    if (departing.remove(member.config().group(), member) && successor != null) {
      successor.joinAttempts().setSuspended(false);
      mark(successor);
    }
  }

  /** Returns whether the coordinators' messages about the group concern the service. */
  boolean isAttached(String group) {
    return byName.containsKey(group) && !isDeparting(group);
  }

  /** Returns whether the agent has ever left a group, and so has discarded what it knew of one. */
  boolean hasLeftAny() {
    return hasLeftAny;
  }

  boolean isDeparting(String group) {
    return departing.containsKey(group);
  }

  // ------------------------------------------------------------------ marked groups

  void mark(GroupMemberState member) {
    agenda.mark(member);
    unsteady.add(member);
    steady.remove(member);
  }

  void markAll() {
    all.forEach(this::mark);
  }

  void markUnsteady() {
    unsteady.forEach(agenda::mark);
  }

  void markDue(long now) {
    agenda.markDue(now);
    marked().forEach(this::mark); // An input that has failed may have left one of them steady.
    steady.due(now).forEach(this::mark);
  }

  /**
   * Marks a group, and applies its deadlines. Returns null if the agent does not belong to the
   * group. Call this only before the core evaluates the input, which acts on an expired lease.
   */
  @Nullable GroupMemberState visit(String group, long now) {
    GroupMemberState member = addressee(group);
    if (member != null) {
      mark(member);
      member.expire(now);
    }
    return member;
  }

  private @Nullable GroupMemberState addressee(String group) {
    return departing.getOrDefault(group, byName.get(group));
  }

  /**
   * Applies an acknowledgement to the steady groups, and returns its entries for the others. It
   * takes no time to compare the coverage with the previous one if the list is the same object.
   */
  List<Coverage> renewSteady(InboundMessage.Ack ack, long sentAt) {
    if (!ack.covered().equals(covered)) {
      Map<String, Coverage> next = HashMap.newHashMap(ack.covered().size());
      ack.covered().forEach(each -> next.put(each.group(), each));
      steady.notCoveredBy(next).forEach(this::mark);
      coverageByGroup = next;
    }
    covered = ack.covered();
    steady.renew(sentAt, ack.ticket());
    renewed = true;
    return covered.size() < unsteady.size()
        ? covered.stream().filter(each -> unsteady.contains(addressee(each.group()))).toList()
        : unsteady.stream().map(this::coverageOf).filter(Objects::nonNull).toList();
  }

  private @Nullable Coverage coverageOf(GroupMemberState member) {
    return coverageByGroup.get(member.config().group());
  }

  /** Applies a confirmed extension to the memberships that it covers. */
  void extend(ExtensionRequests.Sent confirmed, long now) {
    steady.catchUp();
    for (Extendable each : confirmed.covered()) {
      GroupMemberState member = addressee(each.group());
      if (member != null && !steady.contains(member)) {
        mark(member);
        member.expire(now);
      }
      GroupMembership current = member == null ? null : member.current();
      if (current != null) {
        current.extend(confirmed.at(), each);
      }
    }
    steady.onExtended();
  }

  /** Like {@link #visit}, for all groups. */
  Collection<GroupMemberState> visitAll(long now) {
    markAll();
    forEachMarked(member -> member.expire(now));
    return all();
  }

  Collection<GroupMemberState> marked() {
    return agenda.marked();
  }

  /** Runs the action for every marked group, and only then rethrows a failure. */
  void forEachMarked(Consumer<GroupMemberState> action) {
    RuntimeException failure = null;
    Error error = null;
    for (GroupMemberState member : marked()) {
      try {
        action.accept(member);
      } catch (RuntimeException e) {
        failure = e;
      } catch (Error e) {
        error = e;
      }
    }
    if (error != null) {
      throw error;
    } else if (failure != null) {
      throw failure;
    }
  }

  /**
   * Lets the marked groups send, after those that are still waiting, while the stream has room. A
   * group builds its messages only at its turn, so one report covers all changes until then.
   */
  void takeTurns(BooleanSupplier hasRoom, Consumer<GroupMemberState> send) {
    waitingToSend.addAll(marked());
    while (!waitingToSend.isEmpty() && hasRoom.getAsBoolean()) {
      GroupMemberState member = waitingToSend.iterator().next();
      mark(member);
      waitingToSend.remove(member);
      send.accept(member);
      if (member.outbox().hasUnsentParts()) {
        waitingToSend.add(member);
      }
    }
  }

  boolean isAnyWaitingToSend() {
    return !waitingToSend.isEmpty();
  }

  boolean isReportWaiting(GroupMemberState member) {
    return waitingToSend.contains(member) && member.outbox().hasUnsentReport();
  }

  /** Ends an input: stores the wake-up times of the marked groups, and unmarks them. */
  void reschedule(long now, boolean canSend) {
    updateSummaries();
    boolean afterRenewal = renewed;
    renewed = false;
    agenda.reschedule(member -> {
      boolean hasSent = canSend && !waitingToSend.contains(member);
      return afterRenewal && hasSent && addIfSteady(member, now)
          ? Agenda.NEVER
          : member.nextWake(now, hasSent);
    });
  }

  private boolean addIfSteady(GroupMemberState member, long now) {
    Coverage coverage = coverageOf(member);
    if (coverage == null || !member.isSteady(coverage, now)) {
      return false;
    }
    uncount(summaries.remove(member));
    steady.add(member, coverage);
    unsteady.remove(member);
    return true;
  }

  /** Returns when a group next needs attention. That is now if an input has failed halfway. */
  long nextWake(long now) {
    return marked().isEmpty() ? Math.min(agenda.nextWake(), steady.nextWake()) : now;
  }

  // ------------------------------------------------------------------ queries

  /** Returns the summary of all groups. */
  Summary summary() {
    updateSummaries();
    Summary total = steady.summary();
    for (Summary each : counts.keySet()) {
      total = total.with(each);
    }
    return total;
  }

  private void updateSummaries() {
    for (GroupMemberState member : marked()) {
      Summary next = Summary.of(member);
      Summary before = summaries.get(member);
      if (!next.equals(before)) {
        counts.merge(next, 1, Integer::sum);
        summaries.put(member, next);
        uncount(before);
      }
    }
  }

  private void uncount(@Nullable Summary summary) {
    if (summary != null) {
      counts.computeIfPresent(summary, (same, count) -> count == 1 ? null : count - 1);
    }
  }

  /** Returns the acknowledgements that an extension would prolong. */
  List<Extendable> extendable() {
    steady.catchUp();
    List<Extendable> found = new ArrayList<>();
    for (GroupMemberState member : all()) {
      GroupMembership current = member.current();
      Extendable extendable = current == null ? null : current.extendable();
      if (extendable != null) {
        found.add(extendable);
      }
    }
    return found;
  }

  Collection<GroupMemberState> all() {
    return all;
  }

  Collection<GroupMemberState> unsteady() {
    return unsteady;
  }

  GroupMemberState get(String group) {
    GroupMemberState member = byName.get(group);
    if (member == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
    }
    return member;
  }
}
