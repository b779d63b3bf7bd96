package io.baton.spring;

import java.util.Map;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** {@code /actuator/baton}. */
@Endpoint(id = "baton")
public final class BatonEndpoint {
  private final AgentReport report;

  BatonEndpoint(AgentReport report) {
    this.report = report;
  }

  /** See {@link AgentReport#details}. */
  @ReadOperation
  public Map<String, Object> baton() {
    return report.details();
  }
}
