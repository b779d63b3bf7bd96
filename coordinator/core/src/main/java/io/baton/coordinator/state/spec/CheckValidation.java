package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.command.Outcome.Rejected;
import io.baton.files.internal.HttpOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the health checks of a group spec. */
final class CheckValidation {
  private static final String FIELD = "spec.checks";

  private CheckValidation() {}

  /** Returns a rejection for the first invalid field, or null if the checks are valid. */
  static @Nullable Rejected checks(List<GroupCheck> checks, int clusterLevel) {
    if (checks.size() > StateLimits.MAX_CHECKS) {
      return InputValidation.invalid(
          FIELD, checks.size() + " checks exceed the maximum of " + StateLimits.MAX_CHECKS);
    }
    Set<String> names = new HashSet<>();
    int chars = 0;
    for (GroupCheck check : checks) {
      Rejected rejection = InputValidation.name(FIELD, check.name());
      String path = FIELD + "." + check.name() + ".";
      rejection = rejection != null ? rejection : check(path, check);
      if (rejection == null && check.hasHttpOptions()) {
        rejection = httpOptions(path, check, clusterLevel);
      }
      if (rejection != null) {
        return rejection;
      }
      if (!names.add(check.name())) {
        return InputValidation.invalid(FIELD, "duplicate check name '" + check.name() + "'");
      }
      chars += check.target().stream().mapToInt(part -> Math.max(1, part.length())).sum();
    }
    return chars > StateLimits.MAX_CHECKS_CHARS
        ? InputValidation.invalid(
            FIELD,
            "the checks' targets total "
                + chars
                + " characters, which exceeds the maximum of "
                + StateLimits.MAX_CHECKS_CHARS)
        : null;
  }

  private static @Nullable Rejected check(String path, GroupCheck check) {
    Rejected target = target(path, check);
    if (target != null) {
      return target;
    }
    Rejected interval =
        SpecValidation.range(
            path + "interval_millis", check.intervalMillis(), 100, StateLimits.MAX_CALLBACK_MILLIS);
    if (interval != null) {
      return interval;
    }
    Rejected timeout =
        SpecValidation.range(
            path + "timeout_millis", check.timeoutMillis(), 10, StateLimits.MAX_CALLBACK_MILLIS);
    if (timeout != null) {
      return timeout;
    }
    Rejected rise =
        SpecValidation.range(path + "rise", check.rise(), 1, StateLimits.MAX_CHECK_THRESHOLD);
    return rise != null
        ? rise
        : SpecValidation.range(path + "fall", check.fall(), 1, StateLimits.MAX_CHECK_THRESHOLD);
  }

  private static @Nullable Rejected httpOptions(String path, GroupCheck check, int clusterLevel) {
    HttpOptions options = HttpOptions.in(check.target());
    if (!ReplayRule.HTTP_CHECK_OPTIONS.isIn(clusterLevel)) {
      return InputValidation.invalid(
          path + "http",
          "can have only a URL below feature level 7; upgrade all coordinators, then raise the level");
    }
    return options
        .mistake()
        .map(each -> InputValidation.invalid(path + each.getKey(), each.getValue()))
        .orElse(null);
  }

  private static @Nullable Rejected target(String path, GroupCheck check) {
    List<String> target = check.target();
    String first = target.isEmpty() ? "" : target.get(0);
    return switch (check.kind()) {
      case HTTP ->
          CheckTarget.isUrl(first)
              ? null
              : InputValidation.invalid(
                  path + "http", "'" + first + "' is not a valid http or https URL");
      case TCP ->
          CheckTarget.isAddress(first) && target.size() == 1
              ? null
              : InputValidation.invalid(path + "tcp", "'" + first + "' is not a valid host:port");
      case GRPC ->
          CheckTarget.isGrpcAddress(first) && target.size() <= 2
              ? null
              : InputValidation.invalid(path + "grpc", "'" + first + "' is not a valid host:port");
      case DISK ->
          CheckTarget.isPath(first) && target.size() == 1
              ? SpecValidation.range(
                  path + "min_free_bytes", check.minFreeBytes(), 1, Long.MAX_VALUE)
              : InputValidation.invalid(path + "disk", "requires a valid path");
      case COMMAND ->
          !first.isEmpty() && target.stream().allMatch(CheckTarget::isArgument)
              ? null
              : InputValidation.invalid(path + "command", "requires a valid command");
    };
  }
}
