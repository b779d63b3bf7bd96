package io.baton.run.api;

import io.baton.files.Quantities;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Refusal;
import io.baton.run.api.http.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The validated query of a request. */
final class Parameters {
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);

  /** Longer numbers and durations are not parsed, because that could take long. */
  private static final int MAX_QUANTITY_CHARS = 40;

  private final Map<String, List<String>> query;

  /** Checks that the request has this method, and no parameters but the named ones. */
  Parameters(Request request, String method, String... names) throws Refusal {
    query = request.query();
    if (!request.method().equals(method)) {
      throw ApiError.METHOD_NOT_ALLOWED.because(request.path() + " needs the method " + method);
    }
    List<String> allowed = List.of(names);
    for (Map.Entry<String, List<String>> parameter : query.entrySet()) {
      if (!allowed.contains(parameter.getKey())) {
        throw invalid(parameter.getKey(), "is unknown; this request takes " + allowed);
      } else if (parameter.getValue().size() > 1) {
        throw invalid(parameter.getKey(), "is given more than once");
      }
    }
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(query.get(name)).map(values -> values.get(0));
  }

  Optional<Boolean> flag(String name) throws Refusal {
    return parse(name, Quantities::bool);
  }

  Optional<Long> number(String name, long min, long max) throws Refusal {
    Optional<Long> value = parse(name, Quantities::wholeNumber);
    if (value.isPresent() && (value.get() < min || value.get() > max)) {
      throw invalid(name, "must be from " + min + " to " + max);
    }
    return value;
  }

  Optional<Duration> duration(String name, Duration min) throws Refusal {
    Optional<Duration> value = parse(name, Quantities::duration);
    if (value.isPresent()
        && (value.get().compareTo(min) < 0 || value.get().compareTo(MAX_DURATION) > 0)) {
      throw invalid(name, "must be from " + Quantities.text(min) + " to 100 years");
    }
    return value;
  }

  <T> Optional<T> parse(String name, Function<String, T> parser) throws Refusal {
    if (text(name).orElse("").length() > MAX_QUANTITY_CHARS) {
      throw invalid(name, "is too long");
    }
    try {
      return text(name).map(parser);
    } catch (IllegalArgumentException e) {
      throw invalid(name, String.valueOf(e.getMessage()));
    }
  }

  static Refusal invalid(String name, String problem) {
    return ApiError.BAD_REQUEST.because(name + ": " + problem);
  }
}
