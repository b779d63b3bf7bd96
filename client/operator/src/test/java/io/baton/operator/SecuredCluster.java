package io.baton.operator;

import static io.baton.operator.OperatorAssertions.eventually;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupWatch;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.GroupSpec;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A coordinator that requires TLS, with an admin and the group "web", and real clients of it. */
final class SecuredCluster implements AutoCloseable {
  final InProcessCluster coordinator;
  final Operator admin;
  final AccessAdmin access;
  private final Path directory;
  private final Authority authority;
  private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
  private final Deque<Runnable> closers = new ArrayDeque<>();

  SecuredCluster(Path directory) throws IOException, GeneralSecurityException {
    this.directory = directory;
    authority = Authority.create(directory.resolve("ca"), tomorrow);
    Credentials server = Credentials.in(certificate("coordinator-n1"));
    coordinator =
        new InProcessCluster(new TrustSettings(server, TlsMode.REQUIRE, List.of("coordinator-*")));
    admin = coordinator.connect(certificate("admin"));
    access = admin.access();
    access.grant(account("admin", AccessRole.ACCESS_ROLE_ADMIN).build());
    admin.groups().create("web", GroupSpec.newBuilder().setTtlMillis(30_000).build());
  }

  static Account.Builder account(String name, AccessRole role, String... groups) {
    return Account.newBuilder().setName(name).setRole(role).addAllGroups(List.of(groups));
  }

  /** Returns a credentials directory with a certificate for the name. */
  Path certificate(String name) throws IOException, GeneralSecurityException {
    authority.issue(name, List.of("127.0.0.1"), tomorrow, directory.resolve(name));
    return directory.resolve(name);
  }

  /** Returns a new credentials directory whose file "token" is yet to be written. */
  Path tokenDirectory() throws IOException {
    Path created = Files.createTempDirectory(directory, "client");
    Files.copy(directory.resolve("ca/ca.crt"), created.resolve("ca.crt"));
    return created;
  }

  /** Starts a member of "web", and waits until it has joined. */
  Agent join(Path credentials, String member) {
    Agent agent =
        Agent.builder()
            .endpoints(coordinator.endpoint())
            .runtime(runtime(credentials))
            .group("web")
            .member(member)
            .readiness(Readiness.READY)
            .closeTimeout(Duration.ofMillis(100))
            .start();
    closers.push(agent::close);
    eventually(
        () -> admin.groups().members("web").stream().anyMatch(each -> each.getId().equals(member)));
    return agent;
  }

  /** Starts a watch of "web", as a proxy does, and waits until it is connected. */
  GroupWatch watch(Path credentials) {
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(coordinator.endpoint())
            .runtime(runtime(credentials))
            .group("web")
            .open();
    closers.push(watch::close);
    eventually(watch::isConnected);
    return watch;
  }

  private AgentRuntime runtime(Path credentials) {
    AgentRuntime runtime = new AgentRuntime(2, credentials);
    closers.push(runtime::close);
    return runtime;
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
    coordinator.close();
  }
}
