package io.baton.jepsen.operations.conditions;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.ReportableException;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicatedService;
import io.baton.agent.runtime.AgentRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/**
 * A service with the Java agent in the test's JVM, with connections and credentials of its own. If
 * its group has replication, it is a database without writes. Its host and zone are named after it.
 */
final class EmbeddedMember
    implements RoleListener, ReplicatedService, ReplicaOperations, AutoCloseable {
  private static final long OFFSET = 10;

  volatile boolean failsToStart;
  volatile boolean hangsWhenStopping;
  volatile boolean reachesPrimary = true;

  private final String id;
  private final AgentRuntime runtime;
  private final Agent agent;
  private volatile boolean primary;
  private volatile boolean following;
  private volatile Set<String> standbys = Set.of();

  /** Joins the group, and creates it with the settings if it does not exist. */
  EmbeddedMember(
      List<String> endpoints,
      Path credentials,
      String group,
      String id,
      Map<String, String> settings) {
    this.id = id;
    runtime = new AgentRuntime(2, credentials);
    AgentBuilder builder =
        Agent.builder()
            .runtime(runtime)
            .endpoints(String.join(",", endpoints))
            .host("host-" + id)
            .zone("zone-" + id)
            .closeTimeout(Duration.ofSeconds(10))
            .group(group)
            .createGroup(settings)
            .member(id)
            .address(id + ".invalid:5432")
            .listener(this);
    agent =
        settings.containsKey("replication")
            ? builder.replicatedService(this).start()
            : builder.readiness(Readiness.READY).start();
  }

  GroupHandle group() {
    return agent.group();
  }

  @Override
  public void onActive(Lease lease) throws IOException {
    if (failsToStart) {
      throw new ReportableException("the port is in use");
    }
    primary = true;
    following = false;
  }

  @Override
  public void onPassive(Cause cause) throws InterruptedException {
    primary = false;
    if (hangsWhenStopping) {
      new CountDownLatch(1).await();
    }
  }

  @Override
  public ReplicaStatus probe() {
    return primary
        ? ReplicaStatus.primary(
            id, OFFSET, standbys.stream().collect(Collectors.toMap(each -> each, each -> OFFSET)))
        : ReplicaStatus.replica(id, OFFSET, following && reachesPrimary);
  }

  @Override
  public void follow(ActiveMember next) throws IOException {
    if (!reachesPrimary) {
      throw new IOException("the primary refuses the connection");
    }
    following = true;
  }

  @Override
  public Set<Kind> supported() {
    return Set.of(Kind.DETACH);
  }

  @Override
  public void detach() {
    following = false;
  }

  @Override
  public void demoteUnexpectedPrimary() {
    primary = false;
  }

  @Override
  public void setStandbys(Set<String> all, Set<String> synchronous) {
    standbys = all;
  }

  @Override
  public boolean supportsSynchronousReplication() {
    return true;
  }

  @Override
  public void close() {
    hangsWhenStopping = false;
    runtime.close();
  }
}
