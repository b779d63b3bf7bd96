package io.baton.files.internal.fitness;

import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Translates between conditions and the format of feature level 6, in which a member has one
 * readiness detail that may begin with a code. Stored data has that format, and so have the
 * messages of 0.6.0. Only codecs and replay may use this class.
 */
public final class DetailCodes {

  /** The detail by which a CLI of 0.6.0 recognizes a member of {@code baton once} or a lock. */
  public static final String ONE_COMMAND = "runs a command under a lock, and takes no lease";

  private record Code(String name, Source source, Kind kind) {
    boolean begins(String detail) {
      return detail.startsWith(name)
          && (detail.startsWith(": ", name.length()) || (kind != Kind.HUNG && detail.equals(name)));
    }

    boolean describes(Condition condition) {
      return condition.is(source, kind);
    }
  }

  /** The first two apply to an UNHEALTHY member, and the next two to any other. */
  private static final List<Code> CODES =
      List.of(
          new Code("stuck", Source.WORK, Kind.HUNG),
          new Code("stalled", Source.WORK, Kind.HUNG),
          new Code("stuck", Source.OTHER_WORK, Kind.HUNG),
          new Code("stalled", Source.SILENCE, Kind.HUNG),
          new Code("not-stopped", Source.STOP, Kind.HUNG),
          new Code("unit-not-stopped", Source.STOP, Kind.FAILING),
          new Code("work-delegated", Source.STOP, Kind.FAILING),
          new Code("role-uncertain", Source.STOP, Kind.UNCHECKED),
          new Code("unwatched", Source.WORK, Kind.UNCHECKED),
          new Code("check-not-run", Source.CHECK, Kind.UNCHECKED),
          new Code("command-stopped", Source.STANDBY, Kind.UNCHECKED),
          new Code("command-broken", Source.STANDBY, Kind.CRASHED),
          new Code("command-crashing", Source.OTHER_WORK, Kind.CRASHED),
          new Code("role-unused", Source.ROLE_REQUEST, Kind.FAILING),
          new Code("starting", Source.WORK, Kind.STARTING),
          new Code("crashed", Source.WORK, Kind.CRASHED),
          new Code("could not be started", Source.WORK, Kind.CRASHED));

  private DetailCodes() {}

  /** Returns the readiness detail of a member. A user's text never passes for a code. */
  public static String detailOf(Collection<Condition> conditions) {
    return Fitness.worst(conditions).map(DetailCodes::detailOf).orElse("");
  }

  private static String detailOf(Condition condition) {
    Condition coded =
        Fitness.of(condition) == Fitness.HUNG
            ? new Condition(Source.WORK, Kind.HUNG, condition.text())
            : condition;
    String text = condition.text();
    List<Code> own = CODES.stream().filter(code -> code.describes(coded)).toList();
    if (own.isEmpty()) {
      return codeOf(text).isPresent() ? "reported: " + text : text;
    }
    return own.stream().anyMatch(code -> code.begins(text))
        ? text
        : own.getFirst().name() + ": " + text;
  }

  /** Returns the conditions that a readiness and its detail stand for. The obstacle is not one. */
  public static List<Condition> conditionsOf(boolean ready, boolean unhealthy, String detail) {
    if (ready && detail.isEmpty()) {
      return List.of(); // as for most members, and each decision asks several times
    }
    Fitness limit = unhealthy ? Fitness.HUNG : Fitness.DOUBTFUL;
    List<Condition> coded =
        CODES.stream()
            .filter(code -> code.begins(detail))
            .map(code -> new Condition(code.source(), code.kind(), detail))
            .filter(condition -> Fitness.of(condition).compareTo(limit) <= 0)
            .limit(1)
            .toList();
    if (ready || Fitness.of(coded).isUnhealthy()) {
      return coded;
    }
    Condition own = new Condition(Source.SERVICE, unhealthy ? Kind.FAILING : Kind.STARTING, detail);
    return coded.isEmpty() ? List.of(own) : List.of(own, coded.getFirst());
  }

  /** Returns the code with which a detail begins. */
  public static Optional<String> codeOf(String detail) {
    return CODES.stream().filter(code -> code.begins(detail)).map(Code::name).findFirst();
  }
}
