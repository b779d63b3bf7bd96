package io.baton.agent.internal.runtime;

import io.baton.agent.internal.port.MemberPorts;
import io.baton.agent.internal.port.PeerHandler;
import io.baton.agent.internal.port.PortAccessWatch;
import io.baton.agent.internal.port.RoleEndpoints;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import java.util.Optional;
import java.util.Set;

/**
 * Connects an agent's HTTP and peer ports to its engine: the role endpoints read the groups' state,
 * peers ask the core for promises, and the access list comes from the leader. Thread-safe.
 */
final class AgentPorts implements RoleEndpoints.Groups {
  private final AgentEngine engine;
  private final String incarnation;
  private final PortAccessWatch accessWatch;
  private final MemberPorts ports;

  /** Opens the ports. The engine must be able to serve requests. */
  AgentPorts(
      AgentEngine engine,
      AgentMeters meters,
      AgentSettings settings,
      SharedRuntime runtime,
      String incarnation) {
    this.engine = engine;
    this.incarnation = incarnation;
    this.accessWatch = new PortAccessWatch(runtime, this::leader);
    this.ports =
        new MemberPorts(
            settings.ports(),
            runtime,
            accessWatch,
            new RoleEndpoints(names(), this),
            meters,
            new PeerHandler(this::onPromiseRequest, this::isAddressee));
  }

  PortAccessWatch accessWatch() {
    return accessWatch;
  }

  void close() {
    ports.close();
  }

  private Optional<String> leader() {
    return engine.read(core ->
        core.isConnected() && !engine.isLocal()
            ? Optional.of(core.streamRoute())
            : Optional.empty());
  }

  private PromiseResponse onPromiseRequest(PromiseRequest request) {
    return engine.driveAndGet((core, now) -> core.onPromiseRequest(now, request));
  }

  private boolean isAddressee(PromiseRequest request) {
    GroupEngine group = engine.groups().find(request.group());
    return group != null
        && request.peer().equals(group.runtime().settings().member())
        && request.incarnation().equals(incarnation)
        && engine.read(core -> request.clusterId().equals(core.clusterId()));
  }

  @Override
  public Set<String> names() {
    return engine.groups().names();
  }

  @Override
  public Optional<RoleSnapshot> snapshot(String group) {
    return Optional.ofNullable(engine.groups().find(group)).map(GroupEngine::snapshot);
  }

  @Override
  public boolean isBroken() {
    return new AgentProblems(engine).isBroken();
  }
}
