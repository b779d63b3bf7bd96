package io.baton.spring;

import java.util.Map;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** The Actuator endpoint {@code /actuator/baton}, which shows the state of the agent. */
@Endpoint(id = "baton")
public final class BatonEndpoint {
  private final AgentReport report;

  BatonEndpoint(AgentReport report) {
    this.report = report;
  }

  /** Returns the agent's details, as described at {@link AgentReport#details}. */
  @ReadOperation
  public Map<String, Object> baton() {
    return report.details();
  }
}
