package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Directories;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Site;
import io.baton.jepsen.net.Proxies;
import io.baton.jepsen.net.Repair;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RequestId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Three coordinators, and a command that runs under two supervisors, on hosts of their own. */
public final class SupervisedStage implements AutoCloseable {
  /** For whatever has to come. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String GROUP = "supervised";
  private static final List<String> MEMBERS = List.of("m1", "m2");

  private final Path directory = Directories.temporary("baton-supervised.");
  private final Proxies network = new Proxies(directory);
  private final Optional<Shim> shim = shim(directory);
  private final List<ShimControl> disks = new ArrayList<>();
  private final ClusterPlan plan =
      ClusterPlan.of(3).withPlacement(ids -> ids.stream().map(this::coordinator).toList());
  private final Map<String, Supervision> supervisions = new LinkedHashMap<>();
  private final Path script = directory.resolve("command.sh");
  private final Path said = directory.resolve("said");
  private final LocalCluster cluster;
  private final long ttlMillis;
  private int looked;

  private SupervisedStage(long ttlMillis) throws InterruptedException, IOException {
    this.ttlMillis = ttlMillis;
    this.cluster = LocalCluster.started(plan, directory);
    try (InputStream text =
        Objects.requireNonNull(SupervisedStage.class.getResourceAsStream("command.sh"))) {
      Files.write(script, text.readAllBytes());
    }
    Files.createFile(said);
    createGroup();
  }

  /** Builds it up; nobody is supervised before {@link #settle}. */
  public static SupervisedStage open(Duration ttl) throws InterruptedException {
    try {
      return new SupervisedStage(ttl.toMillis());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Its disk can stall, where there is a compiler for that. */
  private Site coordinator(String id) {
    Site site = network.coordinator(id);
    return shim.map(
            library -> {
              ShimControl disk = library.control(directory.resolve("shim-" + id), directory);
              disks.add(disk);
              return site.withEnvironment(disk.environment());
            })
        .orElse(site);
  }

  private static Optional<Shim> shim(Path directory) {
    try {
      return Optional.of(Shim.build(directory));
    } catch (ShimUnavailableException none) {
      return Optional.empty();
    }
  }

  private void createGroup() throws InterruptedException {
    var admin = cluster.admin(cluster.awaitLeader(PATIENCE), PATIENCE);
    long base = admin.hello(HelloRequest.getDefaultInstance()).getRevision();
    var unused =
        admin.createGroup(
            CreateGroupRequest.newBuilder()
                .setId(
                    RequestId.newBuilder()
                        .setClient(UUID.randomUUID().toString())
                        .setSequence(1)
                        .setBaseRevision(base))
                .setName(GROUP)
                .setSpec(GroupSpec.newBuilder().setTtlMillis(ttlMillis))
                .build());
  }

  /** The group's. */
  public long ttlMillis() {
    return ttlMillis;
  }

  /** Where logs are. */
  public Path directory() {
    return directory;
  }

  // ------------------------------------------------------------------ between trials

  /** Blocks until one of the two is at work, and the other could take over. */
  public void settle() throws InterruptedException {
    network.heal();
    for (String member : MEMBERS) {
      Supervision present = supervisions.get(member);
      if (present == null || !present.isAlive()) {
        supervisions.put(member, start(member));
      }
    }
    Await.until("two members, and one at work", PATIENCE, this::isWhole);
    for (Supervision present : supervisions.values()) {
      ProcessHandle unused = present.guard();
    }
  }

  private Supervision start(String member) {
    List<String> options =
        List.of(
            GROUP,
            "--endpoints",
            String.join(",", cluster.endpoints()),
            "--member",
            member,
            "--restarts",
            "0",
            "--restart-window",
            "1s",
            "--",
            "bash",
            script.toString(),
            directory.resolve("lock").toString(),
            said.toString());
    return Supervision.start(
        plan.home(), network.agent(member), member, options, directory.resolve(member + ".log"));
  }

  private boolean isWhole() {
    return IntStream.range(0, cluster.size())
            .mapToObj(cluster::localStatus)
            .flatMap(Optional::stream)
            .anyMatch(
                status -> status.getMembersList().stream().filter(this::isCandidate).count() == 2)
        && commands().stream().anyMatch(SupervisedStage::lives);
  }

  private boolean isCandidate(Member member) {
    return member.getPresence() == Presence.PRESENCE_PRESENT
        && member.getReadiness() == Readiness.READINESS_READY;
  }

  // ------------------------------------------------------------------ during trials

  /** The command that is at work. */
  public Began atWork() {
    List<Began> living = commands().stream().filter(SupervisedStage::lives).toList();
    if (living.size() != 1) {
      throw new IllegalStateException("at work: " + living);
    }
    return living.get(0);
  }

  /** Whether the command itself lives, frozen or not; what it has left behind may, too. */
  public static boolean lives(Began command) {
    return ProcessHandle.of(command.pid())
        .map(process -> process.info().commandLine().orElse("").contains("sleep"))
        .orElse(false);
  }

  /** Who runs it. */
  public Supervision supervisionOf(Began command) {
    return Objects.requireNonNull(supervisions.get(command.member()));
  }

  /** Cuts a member off from all coordinators, until {@link #settle}. */
  public void cutOff(String member) {
    List<String> coordinators = IntStream.range(0, cluster.size()).mapToObj(cluster::id).toList();
    Repair unused = network.partition(List.of(member), coordinators);
  }

  /** Whether {@link #stall} can do what it says. */
  public boolean canStall() {
    return !disks.isEmpty();
  }

  /**
   * Lets nothing get to any coordinator's disk for so long. Returns a TTL later: a lease may still
   * run out when the disks are back, and that is not the doing of the next harm.
   */
  public void stall(Duration length) throws InterruptedException {
    disks.forEach(disk -> disk.fsyncDelay(PATIENCE));
    TimeUnit.NANOSECONDS.sleep(length.toNanos());
    disks.forEach(disk -> disk.fsyncDelay(Duration.ZERO));
    TimeUnit.MILLISECONDS.sleep(ttlMillis);
  }

  /** Blocks until a command begins after that one. */
  public Began awaitNext(Began last, Predicate<Began> wanted) throws InterruptedException {
    return Await.value(
        "a command after " + last,
        PATIENCE,
        () ->
            commands().stream()
                .filter(began -> began.epoch() > last.epoch())
                .filter(wanted)
                .findFirst());
  }

  /** Those that began beside another one, and were not told of yet. */
  public List<Began> takeDoubles() {
    List<Began> all = commands();
    List<Began> doubles =
        all.subList(looked, all.size()).stream().filter(began -> !began.alone()).toList();
    looked = all.size();
    return doubles;
  }

  /** All that have begun, the oldest first. */
  public List<Began> commands() {
    try {
      return Files.readAllLines(said).stream().map(Began::parse).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves logs behind. */
  public void keepFiles() {
    cluster.keepFiles();
  }

  @Override
  public void close() {
    supervisions.values().forEach(Supervision::close);
    cluster.close();
    network.close();
  }
}
