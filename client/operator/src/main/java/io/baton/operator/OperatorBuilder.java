package io.baton.operator;

import io.baton.operator.internal.ClusterOperator;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Describes an {@link Operator}. */
public final class OperatorBuilder {
  private static final Duration LONGEST_TIMEOUT = Duration.ofDays(1);

  private final String endpoints;
  private Supplier<Credentials> credentials = Credentials::ofThisProcess;
  private Duration timeout = Duration.ofSeconds(5);
  private String name = System.getProperty("user.name", "");
  private Consumer<String> notices = line -> {};

  OperatorBuilder(String endpoints) {
    this.endpoints = endpoints;
  }

  /** The directory with its certificate or token; otherwise {@code BATON_CREDENTIALS}. */
  public OperatorBuilder credentials(Path directory) {
    credentials = () -> Credentials.in(directory);
    return this;
  }

  /** How long a request may take, retries included; otherwise 5 s. */
  public OperatorBuilder timeout(Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(LONGEST_TIMEOUT) > 0) {
      throw new IllegalArgumentException("timeout: takes more than 0, and a day at most");
    }
    timeout = time;
    return this;
  }

  /** Who gives the orders, for the history; otherwise the user of this process. */
  public OperatorBuilder name(String actor) {
    name = actor;
    return this;
  }

  /**
   * Takes a line for people where a watch has to go on elsewhere, or new credentials are of no use.
   */
  public OperatorBuilder notices(Consumer<String> listener) {
    notices = listener;
    return this;
  }

  /**
   * Does not block: a connection is opened when it is needed.
   *
   * @throws IllegalArgumentException an address or the credentials are wrong
   */
  public Operator connect() {
    List<Endpoint> parsed;
    try {
      parsed = Endpoint.parseList(endpoints);
    } catch (CommandFailure wrong) {
      throw new IllegalArgumentException("endpoints: " + wrong.getMessage(), wrong);
    }
    return ClusterOperator.shared(
        parsed, credentials.get().renewing(renewed -> {}, notices), timeout, notices, name);
  }
}
