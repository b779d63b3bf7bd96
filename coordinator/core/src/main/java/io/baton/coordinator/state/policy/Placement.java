package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.SuccessionRules;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.fitness.Fitness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the member that gets a free slot, and reports the {@link FailoverRule} that chose or
 * excluded each member. Candidates are ranked by replication position first, and then by the
 * group's preferences. Equal candidates take turns: the one that gave up a lease least recently
 * comes first, so a member that has failed to start comes last.
 *
 * <p>Failures rank before the number of leases. Otherwise two members that crash in turns would
 * pass a lease back and forth, and a healthy but busy member would never get it.
 */
public final class Placement {
  private final GroupRules rules;
  private final int maxListed;

  public Placement(GroupRules rules) {
    this(rules, StateLimits.MAX_LISTED_CANDIDATES);
  }

  /** Creates a placement whose explanations list at most {@code maxListed} members. */
  Placement(GroupRules rules, int maxListed) {
    this.rules = rules;
    this.maxListed = maxListed;
  }

  /** Returns the criteria by which candidates for a slot are ranked, most significant first. */
  private List<Criterion> criteria(int slot, Slot.@Nullable Handover handover) {
    Preference preference = rules.preference();
    Criterion position =
        new Criterion(FailoverRule.MOST_CAUGHT_UP, rules.members().byPosition().reversed());
    Criterion priority =
        new Criterion(
            FailoverRule.PRIORITY, Comparator.comparingInt(preference::priority).reversed());
    Criterion zone =
        new Criterion(FailoverRule.ZONE, Comparator.comparingInt(preference::zoneRank));
    Criterion weight =
        new Criterion(FailoverRule.WEIGHT, Comparator.comparingInt(preference::weight).reversed());
    Criterion yield =
        new Criterion(
            FailoverRule.LEAST_RECENT_YIELD, Comparator.comparingLong(Member::yieldedRevision));
    Criterion id = new Criterion(FailoverRule.SMALLEST_ID, Comparator.comparing(Member::id));
    return rules.members().clusterHas(ReplayRule.PLACEMENT_ACROSS_GROUPS)
        ? List.of(
            position,
            new Criterion(FailoverRule.FEWEST_FAILURES, Comparator.comparing(this::ranksLast)),
            priority,
            zone,
            new Criterion(
                FailoverRule.SPREAD,
                Comparator.comparingInt(m -> rules.members().countColocatedLeases(m, slot))),
            weight,
            new Criterion(
                FailoverRule.FEWEST_FAILURES, Comparator.comparingInt(rules.members()::failures)),
            new Criterion(
                FailoverRule.LEAST_RECENT_YIELD,
                Comparator.comparing(m -> wasLastHolder(m, handover))),
            new Criterion(
                FailoverRule.FEWEST_LEASES,
                Comparator.comparingInt(rules.members()::countOtherActiveGroups)),
            new Criterion(
                FailoverRule.NEWER_MEMBER, Comparator.comparing(m -> !isReplacement(m, handover))),
            new Criterion(
                FailoverRule.SAME_ROLLOUT,
                Comparator.comparing(m -> !takeover().rollouts().servedLast(m))),
            yield,
            id)
        : List.of(position, priority, zone, weight, yield, id);
  }

  /** A member ranks last, whatever its priority, if it loops or one of its checks cannot run. */
  private boolean ranksLast(Member member) {
    return rules.members().clusterHas(ReplayRule.TRACK_RECORDS)
        && (member.trackRecord().isLooping() || member.fitness() == Fitness.UNCHECKED);
  }

  /**
   * Returns whether the member's current process was the slot's last holder. Having lost its lease,
   * it would otherwise always win on fewest leases.
   */
  private static boolean wasLastHolder(Member member, Slot.@Nullable Handover handover) {
    return handover != null && member.id().equals(handover.from()) && member.hasYieldedSinceJoin();
  }

  /**
   * Returns whether the member joined during the lease of a holder that then left or was drained.
   * If all members are being replaced, the others are about to be stopped, and this one is not.
   */
  private boolean isReplacement(Member member, Slot.@Nullable Handover handover) {
    return handover != null
        && rules.members().clusterHas(ReplayRule.PLACEMENT_BY_AGE)
        && (handover.cause() == ChangeCause.LEFT || handover.cause() == ChangeCause.DRAINED)
        && member.joinRevision() > handover.epoch();
  }

  private TakeoverRules takeover() {
    return rules.members().takeover();
  }

  /** An ordering of candidates, and the rule that is reported if this ordering decides. */
  private record Criterion(FailoverRule rule, Comparator<Member> order) {
    static Comparator<Member> orderOf(List<Criterion> criteria) {
      return criteria.stream()
          .map(Criterion::order)
          .reduce(Comparator::thenComparing)
          .orElseThrow();
    }
  }

  /**
   * The result of a placement.
   *
   * @param chosen the chosen member, or null if there is none
   * @param blockedBy the rule that blocks granting the slot to the best candidate, or null if there
   *     is none
   */
  public record Choice(
      @Nullable Member chosen,
      @Nullable FailoverRule blockedBy,
      List<Candidate> candidates,
      int omitted) {}

  /** Chooses the member that gets a free slot now. */
  Choice choose(Slot free) {
    FailoverRule blockedBy = rules.blockingRuleFor(free);
    if (blockedBy == null) {
      Choice best = chooseIgnoringBlocks(free);
      if (best.chosen() == null || !rules.awaitsRenewalOf(best.chosen())) {
        return best;
      }
      blockedBy = FailoverRule.AWAITING_CLAIM;
    }
    Member former = mayReturn(blockedBy) ? former(free) : null;
    return former == null
        ? new Choice(null, blockedBy, explain(null, blockedBy), omitted())
        : new Choice(
            former, blockedBy, explain(former, FailoverRule.FORMER_HOLDER, blockedBy), omitted());
  }

  /** Chooses the member that would get a free slot if no rule blocked the grant. */
  public Choice chooseIgnoringBlocks(Slot free) {
    Member target = target(free);
    if (target != null) {
      return choice(target, FailoverRule.TARGET);
    }
    SuccessionRules succession = rules.succession();
    Member returning =
        succession == null ? Retries.staysWith(rules, free) : succession.returningHolder();
    if (returning == null && succession == null) {
      returning = MoveReturns.returningHolder(rules, free);
    }
    if (returning != null) {
      return choice(returning, FailoverRule.FORMER_HOLDER);
    }
    List<Member> candidates = members().filter(rules.members()::isCandidate).toList();
    if (!candidates.isEmpty()) {
      List<Member> ranked = candidates.size() == 1 ? candidates : rank(free, candidates);
      return choice(ranked.getFirst(), ruleFor(free, ranked));
    }
    Member leastBad = leastBad(free);
    return leastBad == null
        ? new Choice(null, null, explain(null, FailoverRule.NOT_FIRST), omitted())
        : choice(leastBad, FailoverRule.LEAST_BAD);
  }

  /**
   * Returns the candidates, best first. The member that has just given up the slot is included only
   * if there is no other candidate.
   */
  private List<Member> rank(Slot free, List<Member> candidates) {
    Slot.Handover handover = free.handover();
    List<Member> all = withoutOtherTargets(free, candidates.stream().sorted(orderFor(free)));
    SuccessionRules succession = rules.succession();
    if (succession != null) {
      all = excludeUnlessAll(all, m -> succession.leaseTakenFrom(m) != null);
      all = excludeUnlessAll(all, rules.members()::isLastResortReplica);
    } else {
      List<String> tried = MoveReturns.tried(rules, free);
      List<Member> replacements = Retries.replacements(rules, free);
      all = excludeUnlessAll(all, m -> !replacements.contains(m));
      all = excludeUnlessAll(all, m -> !m.wantsRole());
      all = excludeUnlessAll(all, takeover()::hasObstacle);
      all = excludeUnlessAll(all, m -> tried.contains(m.id()));
      all = excludeUnlessAll(all, rules.members().onFailedHost(free));
      all = takeover().level6().withoutCrashLoops(all);
    }
    List<Member> remaining =
        handover == null || hasBestCopyAfterCrash(all, handover)
            ? all
            : excludeUnlessAll(all, m -> hasJustGivenUp(m, handover));
    remaining = excludeUnlessAll(remaining, m -> rules.usesRetries() && m.record().tried());
    return rules.members().clusterHas(ReplayRule.PLACEMENT_BY_FAILURES)
        ? excludeUnlessAll(remaining, Member::startFailed)
        : remaining;
  }

  /**
   * Returns whether the primary whose service failed has writes that no other candidate has. From
   * feature level 4 on, all candidates have equal copies.
   */
  private boolean hasBestCopyAfterCrash(List<Member> ranked, Slot.Handover handover) {
    return rules.members().replicas() != null
        && handover.cause() == ChangeCause.SERVICE_FAILED
        && ranked.size() > 1
        && ranked.get(0).id().equals(handover.from())
        && !ranked.get(0).startFailed()
        && rules.members().byPosition().compare(ranked.get(0), ranked.get(1)) > 0;
  }

  /** Returns the members that do not match the predicate, or all members if none would remain. */
  static List<Member> excludeUnlessAll(List<Member> all, Predicate<Member> excluded) {
    List<Member> remaining = all.stream().filter(excluded.negate()).toList();
    return remaining.isEmpty() ? all : remaining;
  }

  /**
   * Returns whether an operator took the slot from this member or, from feature level 2 on, whether
   * the member lost the slot because its service failed.
   */
  private boolean hasJustGivenUp(Member member, Slot.Handover handover) {
    return member.id().equals(handover.from())
        && (handover.cause() == ChangeCause.REVOKED
            || handover.cause() == ChangeCause.SWITCHOVER
            || ((handover.cause() == ChangeCause.PROMOTION_FAILED
                    || handover.cause() == ChangeCause.SERVICE_FAILED)
                && rules.members().clusterHas(ReplayRule.PLACEMENT_BY_FAILURES)
                && member.hasYieldedSinceJoin()));
  }

  /**
   * Removes the candidates that are the intended successors for other slots, unless no candidate
   * would remain.
   */
  private List<Member> withoutOtherTargets(Slot free, Stream<Member> eligible) {
    List<Member> all = eligible.toList();
    Set<String> otherTargets = rules.targetsOfOtherSlots(free.index());
    return excludeUnlessAll(all, m -> otherTargets.contains(m.id()));
  }

  /** Returns the members that can be candidates, which are those that are not syncing. */
  private Stream<Member> members() {
    return rules.group().nonSyncingMembers().stream();
  }

  /**
   * Returns the intended successor if it is eligible, and null otherwise. A member that an
   * operator's failover names is eligible even if it is unhealthy or lagging.
   */
  private @Nullable Member target(Slot free) {
    Slot.Handover handover = free.handover();
    Member target = handover == null ? null : rules.group().member(handover.target());
    if (handover == null || target == null) {
      return null;
    }
    boolean eligible =
        handover.approved()
            ? rules.members().mayBeNamed(target)
            : rules.members().isCandidate(target);
    return eligible ? target : null;
  }

  private static boolean mayReturn(FailoverRule blockedBy) {
    return blockedBy == FailoverRule.PAUSED
        || blockedBy == FailoverRule.MANUAL
        || blockedBy == FailoverRule.OBSERVE
        || blockedBy == FailoverRule.RETURNING;
  }

  private @Nullable Member former(Slot free) {
    Slot.Handover handover = free.handover();
    Member former = handover == null ? null : rules.group().member(handover.from());
    return former != null && rules.members().isCandidate(former) ? former : null;
  }

  /** Returns the best unhealthy member. One whose lease an operator has revoked stays stopped. */
  private @Nullable Member leastBad(Slot free) {
    boolean enough = rules.spec().mode().hasSlotPerMember() && rules.group().hasLeases();
    if (enough || rules.members().hasPotentialCandidate()) {
      return null;
    }
    Slot.Handover handover = free.handover();
    boolean revoked = handover != null && handover.cause() == ChangeCause.REVOKED;
    List<Member> untried = Retries.replacements(rules, free);
    return (untried.isEmpty() ? members() : untried.stream())
        .filter(rules.members()::isLastResort)
        .filter(m -> !(revoked && wasLastHolder(m, handover)))
        .min(orderFor(free))
        .orElse(null);
  }

  private Comparator<Member> orderFor(Slot free) {
    return Criterion.orderOf(criteria(free.index(), free.handover()));
  }

  /**
   * Returns the rule of the first criterion in which the best candidate differs from the second
   * best.
   */
  private FailoverRule ruleFor(Slot free, List<Member> ranked) {
    if (ranked.size() == 1) {
      boolean outranks =
          rules.members().replicas() != null
              && members()
                  .anyMatch(
                      m -> rules.members().exclusionRule(m) == FailoverRule.BEHIND_OTHER_COPY);
      return outranks ? FailoverRule.MOST_CAUGHT_UP : FailoverRule.ONLY_CANDIDATE;
    }
    FailoverRule rule =
        criteria(free.index(), free.handover()).stream()
            .filter(c -> c.order().compare(ranked.get(0), ranked.get(1)) != 0)
            .map(Criterion::rule)
            .findFirst()
            .orElse(FailoverRule.SMALLEST_ID);
    return rule.isRetired() && rules.members().clusterHas(ReplayRule.TRACK_RECORDS)
        ? FailoverRule.TIE_BREAK
        : rule;
  }

  /**
   * Returns the result for a slot of a sharded group, whose owner the shard plan has determined.
   */
  Choice shardChoice(Slot slot, Member owner) {
    return choice(
        owner, slot.target().equals(owner.id()) ? FailoverRule.TARGET : FailoverRule.SHARE);
  }

  /** Returns the result for the chosen member, with an explanation for the other members. */
  private Choice choice(Member chosen, FailoverRule rule) {
    return new Choice(chosen, null, explain(chosen, rule, FailoverRule.NOT_FIRST), omitted());
  }

  private List<Candidate> explain(@Nullable Member chosen, FailoverRule rule) {
    return explain(chosen, rule, rule);
  }

  private List<Candidate> explain(
      @Nullable Member chosen, FailoverRule rule, FailoverRule ruleForOthers) {
    List<Candidate> candidates = new ArrayList<>();
    if (chosen != null) {
      candidates.add(candidate(chosen, rule));
    }
    for (Member member : rules.group().members().values()) {
      if (candidates.size() == maxListed) {
        break;
      }
      if (chosen == null || !member.id().equals(chosen.id())) {
        FailoverRule exclusion = rules.members().exclusionRule(member);
        Obstacle obstacle = takeover().obstacle(member);
        FailoverRule otherwise = obstacle == null ? ruleForOthers : obstacle.kind().rule();
        candidates.add(candidate(member, exclusion != null ? exclusion : otherwise));
      }
    }
    return List.copyOf(candidates);
  }

  private Candidate candidate(Member member, FailoverRule rule) {
    return new Candidate(
        member.id(), rule, rules.members().position(member), rules.members().lineage(member));
  }

  private int omitted() {
    return Math.max(0, rules.group().members().size() - maxListed);
  }

  /** Compares two members by priority and zone only. The preferred member comes first. */
  int comparePreference(Member one, Member other) {
    Preference preference = rules.preference();
    int byPriority = Integer.compare(preference.priority(other), preference.priority(one));
    return byPriority != 0
        ? byPriority
        : Integer.compare(preference.zoneRank(one), preference.zoneRank(other));
  }

  /**
   * Returns the best candidate for a switchover of a held slot, or null if no candidate can be
   * spared for it. Candidates in the slot's home zone come first.
   */
  public @Nullable Member bestSpareCandidate(int slot) {
    return bestSpareCandidate(slot, member -> true);
  }

  /**
   * Returns the target of a switchover that names none. Unless it is forced, the target must be
   * expected to work.
   */
  public @Nullable Member switchoverTarget(Lease lease, boolean force) {
    Member best = bestSpareCandidate(lease.slot(), takeover().worthStopping(lease));
    return best == null && force ? bestSpareCandidate(lease.slot()) : best;
  }

  @Nullable Member bestSpareCandidate(int slot, Predicate<Member> selected) {
    if (rules.countSpareCandidates(slot) <= 0) {
      return null;
    }
    Set<String> otherTargets = rules.targetsOfOtherSlots(slot);
    MemberRules home =
        rules.forSlot(Objects.requireNonNull(rules.group().slots().get(slot))).members();
    return members()
        .filter(rules.members()::isCandidate)
        .filter(m -> !otherTargets.contains(m.id()))
        .filter(selected)
        .min(
            Comparator.comparing((Member m) -> !home.isInAllowedZone(m))
                .thenComparing(takeover()::hasObstacle)
                .thenComparing(Criterion.orderOf(criteria(slot, null))))
        .orElse(null);
  }

  /**
   * Returns the most preferred candidate for a held slot, or null if there is none. A member that
   * has failed to start is not tried again at the expense of a working holder.
   */
  @Nullable Member mostPreferred(int slot, Member holder) {
    Comparator<Member> byPreference = this::comparePreference;
    return members()
        .filter(m -> rules.members().canTakeOver(m) && (rules.usesRetries() || !m.startFailed()))
        .filter(m -> !takeover().isBackingOff(m) && (!ranksLast(m) || ranksLast(holder)))
        .min(byPreference.thenComparing(Criterion.orderOf(criteria(slot, null))))
        .orElse(null);
  }
}
