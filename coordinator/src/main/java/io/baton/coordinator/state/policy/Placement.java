package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses who gets a free slot, and says why for every member, by the rules of {@link
 * FailoverRule}. Whoever is further comes first, then the group's preference; equals take turns:
 * who has yielded a lease least recently comes first, so that a member that failed to start comes
 * last.
 */
public final class Placement {
  private final GroupRules rules;
  private final int named;

  public Placement(GroupRules rules) {
    this(rules, StateLimits.CANDIDATES_NAMED);
  }

  /** Names so many members at most when it says why. */
  Placement(GroupRules rules, int named) {
    this.rules = rules;
    this.named = named;
  }

  /** What counts for a slot, the first difference first. */
  private List<Criterion> criteria(int slot, Slot.@Nullable Handover handover) {
    Preference preference = rules.preference();
    Criterion position =
        new Criterion(
            FailoverRule.MOST_CAUGHT_UP,
            Comparator.comparingLong(rules.members()::position).reversed());
    Criterion priority =
        new Criterion(
            FailoverRule.PRIORITY, Comparator.comparingInt(preference::priority).reversed());
    Criterion zone =
        new Criterion(FailoverRule.ZONE, Comparator.comparingInt(preference::zonePlace));
    Criterion weight =
        new Criterion(FailoverRule.WEIGHT, Comparator.comparingInt(preference::weight).reversed());
    Criterion yield =
        new Criterion(
            FailoverRule.LEAST_RECENT_YIELD, Comparator.comparingLong(Member::yieldedRevision));
    Criterion id = new Criterion(FailoverRule.SMALLEST_ID, Comparator.comparing(Member::id));
    return rules.members().looksFurther()
        ? List.of(
            position,
            priority,
            zone,
            new Criterion(
                FailoverRule.SPREAD, Comparator.comparingInt(m -> rules.members().crowd(m, slot))),
            weight,
            new Criterion(
                FailoverRule.FEWEST_FAILURES, Comparator.comparingInt(rules.members()::failures)),
            new Criterion(
                FailoverRule.LEAST_RECENT_YIELD, Comparator.comparing(m -> lost(m, handover))),
            new Criterion(
                FailoverRule.FEWEST_LEASES,
                Comparator.comparingInt(rules.members()::activeElsewhere)),
            yield,
            id)
        : List.of(position, priority, zone, weight, yield, id);
  }

  /** Whether this very process had the slot last: it has no lease, and would always be next. */
  private static boolean lost(Member member, Slot.@Nullable Handover handover) {
    return handover != null
        && member.id().equals(handover.from())
        && member.hasYieldedSinceItJoined();
  }

  /** What tells candidates apart, and the rule that names it. */
  private record Criterion(FailoverRule rule, Comparator<Member> order) {
    static Comparator<Member> orderOf(List<Criterion> criteria) {
      return criteria.stream()
          .map(Criterion::order)
          .reduce(Comparator::thenComparing)
          .orElseThrow();
    }
  }

  /**
   * The decision.
   *
   * @param chosen null: nobody
   * @param heldBack why the best candidate does not simply get it; null: nothing
   */
  public record Choice(
      @Nullable Member chosen,
      @Nullable FailoverRule heldBack,
      List<Candidate> candidates,
      int omitted) {}

  /** Who gets a free slot now. */
  Choice choose(Slot free) {
    FailoverRule heldBack = rules.heldBack(free);
    if (heldBack == null) {
      return chooseFreely(free);
    }
    Member former = mayReturn(heldBack) ? former(free) : null;
    return former == null
        ? new Choice(null, heldBack, explain(null, heldBack), omitted())
        : new Choice(
            former, heldBack, explain(former, FailoverRule.FORMER_HOLDER, heldBack), omitted());
  }

  /** Who would get it if nothing held it back. */
  public Choice chooseFreely(Slot free) {
    Member target = target(free);
    if (target != null) {
      return choice(target, FailoverRule.TARGET);
    }
    List<Criterion> criteria = criteria(free.index(), free.handover());
    Comparator<Member> order = Criterion.orderOf(criteria);
    List<Member> fit = fit(free, order);
    if (!fit.isEmpty()) {
      return choice(fit.get(0), ruleFor(fit, criteria));
    }
    Member leastBad = leastBad(order);
    return leastBad == null
        ? new Choice(null, null, explain(null, FailoverRule.NOT_FIRST), omitted())
        : choice(leastBad, FailoverRule.LEAST_BAD);
  }

  /** The best first. Who has just given it up gets it back only where there is no other. */
  private List<Member> fit(Slot free, Comparator<Member> order) {
    Slot.Handover handover = free.handover();
    List<Member> all =
        notMeantForAnother(free, members().filter(rules.members()::fit).sorted(order));
    List<Member> others = handover == null ? all : others(all, m -> gaveItUp(m, handover));
    return rules.members().looksFurther() ? others(others, Member::startFailed) : others;
  }

  /** Without some of them, unless nobody is left. */
  private static List<Member> others(List<Member> all, Predicate<Member> but) {
    List<Member> others = all.stream().filter(but.negate()).toList();
    return others.isEmpty() ? all : others;
  }

  /** Whether an operator took it from that member, or from level 2 on its service failed. */
  private boolean gaveItUp(Member member, Slot.Handover handover) {
    return member.id().equals(handover.from())
        && (handover.cause() == Cause.REVOKED
            || handover.cause() == Cause.SWITCHOVER
            || ((handover.cause() == Cause.PROMOTION_FAILED
                    || handover.cause() == Cause.SERVICE_FAILED)
                && rules.members().looksFurther()
                && member.hasYieldedSinceItJoined()));
  }

  /** Whom another slot is to go to takes this one only where there is nobody else. */
  private List<Member> notMeantForAnother(Slot free, Stream<Member> fit) {
    List<Member> all = fit.toList();
    Set<String> meant = rules.targetsBut(free.index());
    return others(all, m -> meant.contains(m.id()));
  }

  /** Those that may be candidates. */
  private Stream<Member> members() {
    return rules.group().awake().stream();
  }

  /** An operator's failover takes whom it names, though unhealthy or behind. */
  private @Nullable Member target(Slot free) {
    Slot.Handover handover = free.handover();
    Member target = handover == null ? null : rules.group().member(handover.target());
    if (handover == null || target == null) {
      return null;
    }
    boolean fit =
        handover.approved()
            ? rules.members().excludedWhateverHappens(target) == null
            : rules.members().fit(target);
    return fit ? target : null;
  }

  private static boolean mayReturn(FailoverRule heldBack) {
    return heldBack == FailoverRule.PAUSED
        || heldBack == FailoverRule.MANUAL
        || heldBack == FailoverRule.OBSERVE
        || heldBack == FailoverRule.RETURNING;
  }

  private @Nullable Member former(Slot free) {
    Slot.Handover handover = free.handover();
    Member former = handover == null ? null : rules.group().member(handover.from());
    return former != null && rules.members().fit(former) ? former : null;
  }

  private @Nullable Member leastBad(Comparator<Member> order) {
    boolean enough = rules.spec().mode().growsWithMembers() && rules.group().hasLeases();
    if (enough || rules.members().anyoneMayBecomeFit()) {
      return null;
    }
    return members().filter(rules.members()::isBetterThanNobody).min(order).orElse(null);
  }

  /** The first criterion by which the first differs from the second. */
  private static FailoverRule ruleFor(List<Member> fit, List<Criterion> criteria) {
    if (fit.size() == 1) {
      return FailoverRule.ONLY_CANDIDATE;
    }
    return criteria.stream()
        .filter(c -> c.order().compare(fit.get(0), fit.get(1)) != 0)
        .map(Criterion::rule)
        .findFirst()
        .orElse(FailoverRule.SMALLEST_ID);
  }

  /** The decision where a plan shares slots out. */
  Choice shared(Slot slot, Member owner) {
    return choice(
        owner, slot.target().equals(owner.id()) ? FailoverRule.TARGET : FailoverRule.SHARE);
  }

  /** The decision for that one, with why for all others. */
  private Choice choice(Member chosen, FailoverRule rule) {
    return new Choice(chosen, null, explain(chosen, rule, FailoverRule.NOT_FIRST), omitted());
  }

  private List<Candidate> explain(@Nullable Member chosen, FailoverRule rule) {
    return explain(chosen, rule, rule);
  }

  private List<Candidate> explain(@Nullable Member chosen, FailoverRule rule, FailoverRule others) {
    List<Candidate> candidates = new ArrayList<>();
    if (chosen != null) {
      candidates.add(candidate(chosen, rule));
    }
    for (Member member : rules.group().members().values()) {
      if (candidates.size() == named) {
        break;
      }
      if (chosen == null || !member.id().equals(chosen.id())) {
        FailoverRule why = rules.members().excluded(member);
        candidates.add(candidate(member, why != null ? why : others));
      }
    }
    return List.copyOf(candidates);
  }

  private Candidate candidate(Member member, FailoverRule rule) {
    return new Candidate(member.id(), rule, rules.members().position(member));
  }

  private int omitted() {
    return Math.max(0, rules.group().members().size() - named);
  }

  /** Compares by priority and zone only: who is preferred, whatever else. */
  int comparePreference(Member one, Member other) {
    Preference preference = rules.preference();
    int byPriority = Integer.compare(preference.priority(other), preference.priority(one));
    return byPriority != 0
        ? byPriority
        : Integer.compare(preference.zonePlace(one), preference.zonePlace(other));
  }

  /** The best candidate for a slot that somebody else holds, if there is one to spare, or null. */
  public @Nullable Member bestToSpare(int slot) {
    if (rules.spareCandidates(slot) <= 0) {
      return null;
    }
    Set<String> meant = rules.targetsBut(slot);
    return members()
        .filter(rules.members()::fit)
        .filter(m -> !meant.contains(m.id()))
        .min(Criterion.orderOf(criteria(slot, null)))
        .orElse(null);
  }

  /**
   * The fit member that the group prefers most for a slot that somebody else holds, or null. Who
   * could not be started when it was given a lease is not tried again at the cost of one that
   * works.
   */
  @Nullable Member mostPreferred(int slot) {
    Comparator<Member> byPreference = this::comparePreference;
    return members()
        .filter(m -> rules.members().fit(m) && !m.startFailed())
        .min(byPreference.thenComparing(Criterion.orderOf(criteria(slot, null))))
        .orElse(null);
  }
}
