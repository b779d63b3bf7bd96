package io.baton.health;

import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import java.util.List;

/** Decodes the conditions of a member of the admin API. */
public final class ReportedConditions {
  private ReportedConditions() {}

  /** Returns the conditions. A coordinator of 0.6.0 sends only a readiness with its detail. */
  public static List<Condition> of(Member member) {
    if (member.hasFailures() || member.getConditionsCount() > 0) {
      return ConditionCodec.decode(member.getConditionsList());
    }
    boolean unhealthy = member.getReadiness() == Readiness.READINESS_UNHEALTHY;
    boolean ready = !unhealthy && member.getReadiness() != Readiness.READINESS_SYNCING;
    return DetailCodes.conditionsOf(ready, unhealthy, member.getReadinessDetail());
  }

  /** Returns whether the member has a condition with this source and kind. */
  public static boolean has(Member member, Condition.Source source, Condition.Kind kind) {
    return of(member).stream().anyMatch(condition -> condition.is(source, kind));
  }
}
