package io.baton.health.problem;

import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.health.GroupHealth;
import io.baton.health.ReportedConditions;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Role;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Turns each member's conditions and track record into warnings, one for each code. Whether the
 * group works is left to {@link SlotRules}.
 */
final class MemberRules {

  private static final String FIX = "fix the cause; its log has the details";

  /** The least time for which work must run before its crash loop is only a note. */
  private static final long MIN_RECOVERY_MILLIS = 10_000;

  /** A row of the table of conditions. The phrase follows the member's name. */
  private record Meaning(ProblemCode code, String phrase, Remedy remedy) {
    Meaning(ProblemCode code, String phrase, String advice) {
      this(code, phrase, Remedy.advice(advice));
    }
  }

  private final GroupFacts group;
  private final Member member;
  private final Map<ProblemCode, Problem> problems = new EnumMap<>(ProblemCode.class);

  private MemberRules(GroupFacts group, Member member) {
    this.group = group;
    this.member = member;
  }

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    String named = SlotRules.stoppedWork(group.group()).map(each -> each.getMember()).orElse("");
    for (Member member : group.members()) {
      MemberRules rules = new MemberRules(group, member);
      boolean crashIsExplained = rules.checkTrackRecord(facts.nowMillis());
      for (Condition condition : ReportedConditions.of(member)) {
        if (!(member.getId().equals(named) && SlotRules.stopsWork(condition))
            && !(crashIsExplained && condition.is(Source.WORK, Kind.CRASHED))) {
          rules.meaning(condition).ifPresent(meaning -> rules.add(meaning, condition.text()));
        }
      }
      if (!member.getId().equals(named)) {
        Stream.of(ProblemCode.MEMBER_UNHEALTHY, ProblemCode.WORK_STUCK, ProblemCode.WORK_SILENT)
            .map(rules.problems::get)
            .filter(Objects::nonNull)
            .findFirst()
            .ifPresent(each -> rules.problems.put(each.code(), group.withKeptRole(each, member)));
      }
      rules.problems.values().forEach(found);
    }
  }

  /** Returns whether the member is in a crash loop. That of a standby has ended with its lease. */
  static boolean loops(GroupFacts group, Member member) {
    return new TrackRecord(member.getFailures(), false).isLooping()
        && (member.getEpoch() != 0
            || group.group().getLeasesCount() == 0
            || ReportedConditions.has(member, Source.WORK, Kind.CRASHED));
  }

  /** Returns whether it has found a problem. */
  private boolean checkTrackRecord(long nowMillis) {
    if (loops(group, member) && worksAgain()) {
      String phrase =
          "works again, after it had failed " + member.getFailures() + " times in a row";
      Remedy remedy =
          new Remedy(
              "wait; this ends once the work has run for a minute plus max-silence. To see the"
                  + " failures",
              group.command("history"));
      add(new Meaning(ProblemCode.CRASH_LOOP, phrase, remedy), member.getFailureDetail());
      if (hasOutlastedLoop(nowMillis)) {
        problems.replaceAll((_, problem) -> problem.withSeverity(Severity.NOTE));
      }
    } else if (loops(group, member)) {
      String phrase = "keeps failing, " + member.getFailures() + " times in a row";
      Remedy remedy = new Remedy("fix the cause; to see all failures", group.command("history"));
      add(new Meaning(ProblemCode.CRASH_LOOP, phrase, remedy), member.getFailureDetail());
    } else if (member.getEpoch() == 0 && member.getObstacle() == Obstacle.OBSTACLE_CANNOT_START) {
      // A check runs again by itself, but nothing repeats the start of a standby soon.
      String advice =
          member.getStartFailed()
              ? "fix the cause that its log names, and restart the member"
              : FIX;
      add(
          new Meaning(ProblemCode.CANNOT_START, "cannot start", advice),
          member.getObstacleDetail());
    }
    return !problems.isEmpty();
  }

  private boolean worksAgain() {
    List<Lease> leases =
        group.group().getLeasesList().stream()
            .filter(lease -> lease.getMember().equals(member.getId()))
            .toList();
    return !leases.isEmpty()
        && leases.stream().allMatch(GroupHealth::isWorking)
        && member.getReadiness() != Readiness.READINESS_UNHEALTHY;
  }

  /**
   * Returns whether the work has now run for twice as long as all tries of its loop together. Work
   * that crashes some time after each start never has, so it stays a warning. So does a loop that
   * the latest incident does not cover.
   */
  private boolean hasOutlastedLoop(long nowMillis) {
    Incident incident = group.group().getLastIncident();
    long resumed = incident.getResumedAtMillis();
    long ranMillis = resumed - incident.getStoppedAtMillis() - incident.getMinDowntimeMillis();
    return resumed != 0
        && incident.getSuccessor().equals(member.getId())
        && new TrackRecord(incident.getStops() + incident.getFailedStarts(), false).isLooping()
        && nowMillis - resumed >= Math.max(MIN_RECOVERY_MILLIS, 2 * ranMillis);
  }

  /** The table of conditions. Those without a row are normal, or are shown as an obstacle. */
  private Optional<Meaning> meaning(Condition condition) {
    Source source = condition.source();
    boolean active = member.getRole() == Role.ROLE_ACTIVE && !member.getStopping();
    return switch (condition.kind()) {
      case STARTING ->
          Optional.of(
                  new Meaning(
                      ProblemCode.STARTING,
                      source.needsRole() ? "is starting" : "is active, but not ready",
                      SlotRules.AWAIT_START))
              .filter(_ -> active && source != Source.ROLE_REQUEST && source != Source.STANDBY);
      case FAILING, CRASHED ->
          Optional.of(failure(condition))
              .filter(_ -> source != Source.STANDBY && (active || source != Source.ROLE_REQUEST));
      case HUNG -> Optional.of(hang(source));
      case UNCHECKED -> Optional.of(unchecked(source));
    };
  }

  private static Meaning failure(Condition condition) {
    return switch (condition.source()) {
      case ROLE_REQUEST ->
          new Meaning(
              ProblemCode.ROLE_UNUSED,
              "is active, but no process of the command has asked for the role",
              "check the command's log; or add --role-optional to baton run if it needs no role");
      case STOP ->
          new Meaning(
              ProblemCode.UNIT_NOT_STOPPED,
              "may run work without a lease",
              "stop the unit or daemon that its log names, and delete the unit's file in"
                  + " /run/baton-units/GROUP/pending-stops; or reboot that machine");
      case OTHER_WORK ->
          condition.kind() == Kind.CRASHED
              ? new Meaning(ProblemCode.CRASH_LOOP, "has work that keeps failing", FIX)
              : new Meaning(ProblemCode.MEMBER_UNHEALTHY, "has work that fails", FIX);
      default -> new Meaning(ProblemCode.MEMBER_UNHEALTHY, "reports that it is unhealthy", FIX);
    };
  }

  private Meaning hang(Source source) {
    return source == Source.SILENCE
        ? new Meaning(
            ProblemCode.WORK_SILENT,
            "is unusually silent",
            new Remedy(
                "if the work is never silent for so long, let Baton replace such a member",
                group.command("group set") + " --max-silence DURATION"))
        : new Meaning(
            ProblemCode.WORK_STUCK,
            "has work that hangs",
            "restart the member; its log shows where the work waits");
  }

  private static Meaning unchecked(Source source) {
    return switch (source) {
      case STANDBY ->
          new Meaning(
              ProblemCode.COMMAND_STOPPED,
              "is standing by with the warm command stopped",
              "make --on-passive succeed, and leave the command running, if it is already passive;"
                  + " or add --starts-passive to baton run");
      case STOP ->
          new Meaning(
              ProblemCode.ROLE_UNCERTAIN,
              "is running worker processes that a --warm hook may not have reached",
              "baton run --api, with which each process asks for the role");
      case WORK, OTHER_WORK, SILENCE ->
          new Meaning(
              ProblemCode.CHECK_NOT_RUN,
              "is not protected by max-silence",
              "let the work report its progress, or give it a health check");
      default ->
          new Meaning(
              ProblemCode.CHECK_NOT_RUN,
              "is not running one of the group's health checks",
              "allow command checks on the member (baton run --spec-commands, or"
                  + " allowSpecCommands), or remove the check; if only the member's service file"
                  + " has the check, apply that file");
    };
  }

  private void add(Meaning meaning, String evidence) {
    Problem known = problems.get(meaning.code());
    String text =
        known == null ? group.describe(member.getId()) + " " + meaning.phrase() : known.text();
    problems.put(
        meaning.code(),
        group.problem(
            meaning.code(),
            member.getId(),
            evidence.isEmpty() ? text : text + (known == null ? ": " : "; ") + evidence,
            known == null ? meaning.remedy() : known.remedy()));
  }
}
