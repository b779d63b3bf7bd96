package io.baton.operator;

import io.baton.operator.internal.ClusterOperator;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Configures and creates an {@link Operator}. Obtain a builder from {@link Operator#builder}. This
 * class is not thread-safe.
 */
public final class OperatorBuilder {
  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  private final String endpoints;
  private Supplier<Credentials> credentials = Credentials::ofThisProcess;
  private Duration timeout = Duration.ofSeconds(5);
  private String name = System.getProperty("user.name", "");
  private Consumer<String> notices = line -> {};

  OperatorBuilder(String endpoints) {
    this.endpoints = endpoints;
  }

  /**
   * Sets the directory that contains {@code ca.crt} and the client's certificate or token. By
   * default, the client uses the directory that {@code BATON_CREDENTIALS} names.
   *
   * @return this builder
   */
  public OperatorBuilder credentials(Path directory) {
    credentials = () -> Credentials.in(directory);
    return this;
  }

  /**
   * Sets the time limit for each request, including retries. The default is 5 seconds.
   *
   * @return this builder
   * @throws IllegalArgumentException if the timeout is not positive, or is longer than one day
   */
  public OperatorBuilder timeout(Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException("timeout: must be positive and at most one day");
    }
    timeout = time;
    return this;
  }

  /**
   * Sets the actor name that the history records for this client's changes. The default is the name
   * of the user that runs this process.
   *
   * @return this builder
   */
  public OperatorBuilder name(String actor) {
    name = actor;
    return this;
  }

  /**
   * Sets a listener for human-readable notices, for example that a watch has switched to another
   * coordinator or that rotated credentials are unusable. By default, notices are discarded.
   *
   * @return this builder
   */
  public OperatorBuilder noticeListener(Consumer<String> listener) {
    notices = listener;
    return this;
  }

  /**
   * Creates the client. This method does not contact the cluster, because connections are opened on
   * first use.
   *
   * @return the client, which the caller must close
   * @throws IllegalArgumentException if an endpoint or the credentials are invalid
   */
  public Operator connect() {
    List<HostPort> parsed;
    try {
      parsed = Endpoint.parseList(endpoints);
    } catch (CommandFailure invalid) {
      throw new IllegalArgumentException("endpoints: " + invalid.getMessage(), invalid);
    }
    return ClusterOperator.shared(
        parsed, credentials.get().startReloading(renewed -> {}, notices), timeout, notices, name);
  }
}
