package io.baton.agent.internal.protocol.stream;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.stream.ReconnectPolicy.FailureKind;
import io.baton.connection.internal.AddressSelector;

/** Tells the application why its streams fail, once {@link ReconnectPolicy} finds that lasting. */
record StreamProblems(CoreEffects effects, ReconnectPolicy retries, AddressSelector leaders) {
  void onBroken(String address, StreamCloseReason.Broken broken) {
    String error = broken.message();
    switch (broken.kind()) {
      case UNREACHABLE -> onUnreachable(address, error);
      case READ_ONLY -> outage(FailureKind.READ_ONLY, error + " (reported by " + address + ")");
      case TLS ->
          outage(
              FailureKind.TLS,
              "the TLS handshake with %s fails; check ca.crt, and the coordinator's certificate: %s"
                  .formatted(address, error));
    }
  }

  void onUnreachable(String address, String error) {
    outage(
        FailureKind.UNREACHABLE,
        "no coordinator responds at %s; check that the coordinators are running and reachable, and that the endpoints are their API addresses. Last error from %s: %s"
            .formatted(String.join(", ", leaders.known()), address, error));
  }

  void onForeignCluster(String address, String clusterId) {
    outage(FailureKind.UNREACHABLE, address + " belongs to another cluster: " + clusterId);
  }

  void onRedirected(String address, String leader) {
    outage(
        FailureKind.REDIRECTED,
        leader.isEmpty()
            ? "coordinator %s reports no leader; check that a majority of the coordinators is running"
                .formatted(address)
            : "coordinator %s reports %s as the leader, which does not respond; check that it is reachable at that address"
                .formatted(address, leader));
  }

  void onOverloaded(String address, AgentProblem problem) {
    report(FailureKind.REJECTED, problem.withMessage(address + ": " + problem.message()));
  }

  private void outage(FailureKind cause, String message) {
    report(cause, new AgentProblem(ProblemCode.UNAVAILABLE, message));
  }

  private void report(FailureKind cause, AgentProblem problem) {
    if (retries.shouldReport(problem.code(), cause)) {
      effects.reportProblem(null, problem);
    }
  }
}
