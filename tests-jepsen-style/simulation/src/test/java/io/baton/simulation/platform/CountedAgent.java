package io.baton.simulation.platform;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.grpc.OutboundCodec;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.WorkFacts;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.agent.internal.transport.MessageBatcher;
import io.baton.agent.internal.transport.StreamDecoder;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.StreamEncoder;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.proto.v1.AgentMessage;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** An agent of a {@link CountedCluster}, whose callbacks return at once. */
final class CountedAgent implements CoreEffects {

  final AgentCore core;
  private final CountedCluster cluster;
  private final String host;
  private final MessageBatcher batcher = new MessageBatcher(this::transmit);
  private CoordinatorApi.AgentConnection connection;

  CountedAgent(CountedCluster cluster, String host, List<String> groups) {
    this.cluster = cluster;
    this.host = host;
    List<MemberConfig> members = groups.stream().map(this::memberOf).toList();
    CoreConfig config =
        new CoreConfig(
            host,
            List.of("c:7000"),
            members,
            0,
            false,
            CoreConfig.DEFAULT_CLOSE_TIMEOUT,
            false,
            false);
    core =
        new AgentCore(config, new SplittableRandom(1), WorkFacts.NONE, Connections.UNKNOWN, this);
    cluster.agents.add(this);
    core.start(now());
  }

  MemberConfig memberOf(String group) {
    return new MemberConfig(
        group,
        host,
        "incarnation-of-" + host,
        "",
        List.of(),
        "",
        Map.of(),
        new ReportedLocation(host, "", 1, ""),
        Readiness.READY,
        false,
        false,
        false,
        null,
        DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());
  }

  AgentInstant now() {
    return new AgentInstant(cluster.nanos(), 0);
  }

  long roles() {
    return core.leases().stream().filter(lease -> lease.isValidAt(cluster.nanos())).count();
  }

  void tickIfDue() {
    if (core.nextWakeNanos() <= cluster.nanos()) {
      core.tick(now());
    }
  }

  @Override
  public void openStream(long number, String address, OutboundMessage.Open open) {
    byte[] bytes = WireRoundTrip.encodeFromAgent(open);
    StreamDecoder decoder = new StreamDecoder();
    StreamEncoder encoder =
        new WireRoundTrip(cluster.core)
            .encoderFor(bytes, sent -> receive(number, WireRoundTrip.decodeToAgent(decoder, sent)));
    AgentStream stream =
        new AgentStream() {
          @Override
          public void send(ToAgent message) {
            encoder.send(message);
          }

          @Override
          public void beginBatch() {
            encoder.beginBatch();
          }

          @Override
          public void endBatch() {
            encoder.endBatch();
          }

          @Override
          public void close(RequestFailure why) {}
        };
    connection = cluster.core.open(WireRoundTrip.decodeOpen(bytes).withRelay(true), stream);
  }

  private void receive(long number, List<InboundMessage> messages) {
    cluster.countTransmission(messages);
    cluster.tasks.add(() -> messages.forEach(message -> core.onMessage(now(), number, message)));
  }

  @Override
  public void send(long number, OutboundMessage message) {
    batcher.add(OutboundCodec.encode(message));
    cluster.tasks.add(batcher::flush);
  }

  private void transmit(AgentMessage wire) {
    var messages = AgentMessageCodec.unpack(wire).stream().map(AgentMessageCodec::decode).toList();
    cluster.countTransmission(messages);
    cluster.tasks.add(() -> messages.forEach(connection::received));
  }

  @Override
  public void runOnActive(List<LeaseLifecycle> leases) {
    returnFrom(CallbackType.ON_ACTIVE, leases.get(0));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> leases, Cause cause) {
    returnFrom(CallbackType.ON_PASSIVE, leases.get(0));
  }

  private void returnFrom(CallbackType callback, LeaseLifecycle lease) {
    cluster.tasks.add(() ->
        core.onCallbackReturned(now(), lease.group(), lease.slot(), lease.epoch(), callback, null));
  }

  @Override
  public void closeStream(long number) {}

  @Override
  public void interrupt(LeaseLifecycle lease) {}

  @Override
  public void runEmergencyHook(LeaseLifecycle lease) {}

  @Override
  public void halt(LeaseLifecycle lease) {}

  @Override
  public void requestPromise(long number, PeerMember peer, PromiseRequest request) {}

  @Override
  public void phaseChanged(LeaseLifecycle lease) {}

  @Override
  public void groupJoined(String group) {}

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {}

  @Override
  public void reportProblem(String group, AgentProblem problem) {}

  @Override
  public void log(String line) {}

  @Override
  public void closed() {}
}
