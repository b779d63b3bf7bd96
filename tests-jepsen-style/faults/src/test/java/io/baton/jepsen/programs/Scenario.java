package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Handover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * One test's group, directory and processes. All tests share a coordinator unless they start their
 * own. After a failure the members' logs are printed.
 */
final class Scenario implements BeforeEachCallback, AfterEachCallback {
  static final Distribution DISTRIBUTION = new Distribution(ClusterPlan.of(1).home());
  static final Duration TTL = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int LOG_LINES = 40;
  private static final AtomicInteger GROUPS = new AtomicInteger();

  private final Path directory = TemporaryDirectories.create("baton-programs.");
  private final GroupSpec.Builder spec = GroupSpec.newBuilder().setTtlMillis(TTL.toMillis());
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private @Nullable Coordinator coordinator;
  private @Nullable GroupOperator admin;

  /** Begins a wait for a condition, with a deadline that suits a busy machine. */
  static ConditionFactory await(String what) {
    return Awaitility.await(what).pollInSameThread().pollDelay(Duration.ZERO).atMost(TIMEOUT);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    // Some servers drop root's privileges.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    coordinator =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.create(Scenario.class))
            .getOrComputeIfAbsent("coordinator", key -> sharedCoordinator(), Coordinator.class);
  }

  private static Coordinator sharedCoordinator() {
    try {
      return new Coordinator(Map.of());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while starting the coordinator", e);
    }
  }

  /** Replaces the shared coordinator, for a test that affects all groups. Call it first. */
  void useOwnCoordinator(Map<String, String> environment) throws InterruptedException {
    coordinator = closeAfterwards(new Coordinator(environment));
  }

  Coordinator coordinator() {
    return Objects.requireNonNull(coordinator);
  }

  /** Returns the group's settings, which can be changed until the group is first used. */
  GroupSpec.Builder spec() {
    return spec;
  }

  /** Returns the test's group, and creates it on first use. */
  GroupOperator admin() {
    if (admin == null) {
      String name = "group-" + GROUPS.incrementAndGet();
      admin = coordinator().createGroup(name, spec.build());
    }
    return admin;
  }

  /** Returns the test's directory, which is also the members' working directory. */
  Path directory() {
    return directory;
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Returns what a file in the test's directory contains now. */
  String text(String name) throws IOException {
    return Tools.text(file(name));
  }

  <T extends AutoCloseable> T closeAfterwards(T resource) {
    resources.push(resource);
    return resource;
  }

  MemberBuilder member(String id) {
    return new MemberBuilder(this, id);
  }

  /** Starts a member whose command only sleeps, and waits until it is ready. */
  SupervisorProcess idleMember(String id, String... options) {
    return member(id).options(options).startReady(List.of("sleep", "600"));
  }

  void awaitActive(String member) {
    await(member + " is active").until(admin()::actives, actives -> actives.contains(member));
  }

  /** Moves the lease, waits until the member has started, and returns what history recorded. */
  Handover switchoverTo(String member) {
    admin().switchoverTo(member);
    awaitActive(member);
    return await("the handover is in history")
        .until(admin()::lastHandover, Optional::isPresent)
        .orElseThrow();
  }

  /** Runs the distribution's CLI against the coordinator. */
  Tools.Result baton(String... arguments) throws IOException, InterruptedException {
    List<String> line = Tools.concat(List.of(DISTRIBUTION.launcher()), arguments);
    line.addAll(List.of("--endpoints=" + coordinator().endpoint(), "--timeout=1m"));
    return Tools.run(new ProcessBuilder(line));
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    if (context.getExecutionException().isPresent()) {
      System.out.print(logs(context));
    }
    for (AutoCloseable resource : resources) {
      resource.close();
    }
    // A process that Baton has lost may still be writing here, which is not this cleanup's failure.
    var unused = Tools.run(new ProcessBuilder("rm", "-rf", directory.toString()));
  }

  private String logs(ExtensionContext context) throws IOException {
    StringBuilder text = new StringBuilder();
    String test = context.getRequiredTestMethod().getName() + " " + context.getDisplayName();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
        List<String> lines = Tools.text(log).lines().toList();
        text.append("---- ").append(log.getFileName()).append(" of ").append(test).append('\n');
        lines
            .subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
            .forEach(line -> text.append(line).append('\n'));
      }
    }
    return text.toString();
  }
}
