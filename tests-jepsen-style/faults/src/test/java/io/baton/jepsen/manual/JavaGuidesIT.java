package io.baton.jepsen.manual;

import static io.baton.jepsen.manual.JavaProject.JAVA;
import static io.baton.jepsen.manual.JavaProject.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guides for plain Java with the code and commands of their pages, and requires that
 * the work happens and that {@code baton status --check} is OK. A fragment goes into the complete
 * program of the guide to the Java agent.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires(Need.POSTGRES)
final class JavaGuidesIT extends JavaGuideTestBase {
  private static final String WORK = "job done under epoch \\d+";
  private static final String GROUPS = "../operations/groups";
  private static final String WITNESS = "../reference/crash-witness";
  private static final String FAULTS = "tests-jepsen-style/faults";

  private final String scheduler = block("java", "Getting started", "java");

  @Test
  void javaAgentIsHealthyOnlyWithAStandby() throws Exception {
    List<String> commands = guide("java").section("Getting started").shellCommands();
    assertThat(commands).hasSize(4).element(1).asString().startsWith("mvn package");
    run(commands.get(0));
    project.compile("Scheduler", scheduler);

    project.start("a", substitute(commands.get(2), " &", ""));
    project.awaitOutput(WORK, "a");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(run("baton status --check || echo exit code $?"))
                .contains("standby", "exit code 10"));

    project.start("b", substitute(commands.get(3), " &", ""));
    awaitStatusOkWithTwoMembers();
    assertThat(project.output("b")).doesNotContainPattern(WORK);
  }

  @Test
  void twoMembersShareTheSlots() throws Exception {
    project.compile("Orders", block("java", "Sharded groups", "java"));
    String command = guide("java").section("Getting started").shellCommands().get(2);

    project.start("a", substitute(command, "Scheduler a &", "Orders a"));
    project.awaitOutput("slot 47 under epoch", "a");
    project.start("b", substitute(command, "Scheduler a &", "Orders b"));

    project.awaitOutput("slot \\d+ under epoch", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void groupsAreCreatedFromAFile() throws Exception {
    String heading = "Creating and changing groups";
    Files.writeString(
        shell.directory().resolve("payments.yaml"),
        substitute(block(GROUPS, heading, "yaml"), "db.example:5432", database.address()));
    List<String> commands = guide(GROUPS).section(heading).shellCommands();

    // Like diff, the first command exits with 1 if there are differences.
    run(commands.get(0) + " || test $? = 1");
    run(commands.get(1));
    startTwo(schedulerOf("payments"));

    project.awaitOutput(WORK, "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void jobsRunOnASchedule() throws Exception {
    String heading = "Scheduling a job in Java";
    run(Manual.commands("guides/jobs.md", heading));

    startTwo(
        "import io.baton.agent.job.*; import java.time.*;"
            + reportsWith(
                block("jobs", heading, "java"),
                "static void sendInvoices(Instant due, long epoch) {"
                    + " System.out.println(\"invoices for \" + due); }"));

    project.awaitOutput("invoices for", "a", "b");
    awaitStatusOkWithTwoMembers();
    assertThat(run("baton jobs")).contains("invoices");
  }

  @Test
  void locksGuardAReport() throws Exception {
    run(Manual.commands("guides/locks.md", "Using a lock"));
    // On a busy machine, the first attempt can end before the agent has connected.
    String attempts =
        "for (boolean tried = false; !tried; ) try { %s tried = true; }"
            + " catch (LocksUnavailableException e) { System.out.println(e); }";

    startTwo(
        "import io.baton.agent.lock.*; import java.util.*; import static java.time.Duration.*;"
            + reportsWith(
                attempts.formatted(block("locks", "Using a lock", "java")),
                "static void report(long epoch) { System.out.println(\"report \" + epoch); }"));

    project.awaitOutput("report \\d+", "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void locksBackDbScheduler() throws Exception {
    run(Manual.commands("guides/locks.md", "Using a lock"));
    project.depend("client/integrations/db-scheduler", "(baton-)?db-scheduler");
    project.depend(FAULTS, "postgresql");
    database.sql(
        """
        create table scheduled_tasks (task_name text, task_instance text, task_data bytea,
          execution_time timestamptz, picked boolean, picked_by text, last_success timestamptz,
          last_failure timestamptz, consecutive_failures int, last_heartbeat timestamptz,
          version bigint, priority smallint, primary key (task_name, task_instance))
        """);
    String statements =
        """
        var task = Tasks.oneTime("mail").execute((id, context) -> System.out.println("mail sent"));
        java.util.List<Task<?>> tasks = java.util.List.of(task);
        %s
        %s
        scheduler.start();
        scheduler.scheduleIfNotExists(task.instance(args[0]), java.time.Instant.now());
        """
            .formatted(dataSource(), block("locks", "db-scheduler", "java"));

    // The program's class needs another name than db-scheduler's.
    project.compile(
        "Node",
        """
        import com.github.kagkarlsson.scheduler.Scheduler;
        import com.github.kagkarlsson.scheduler.task.Task;
        import com.github.kagkarlsson.scheduler.task.helper.Tasks;
        import io.baton.dbscheduler.*;
        """
            + substitute(reportsWith(statements, ""), "class Scheduler", "class Node"));
    project.start("a", JAVA + "Node a");
    project.start("b", JAVA + "Node b");

    project.awaitOutput("mail sent", "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void fencingAdmitsTheActiveMember() throws Exception {
    run("baton group create scheduler");
    project.depend(FAULTS, "baton-fence-jdbc|postgresql");
    String[] parts = block("fencing", "Getting started", "java").split("\n\n", 2);
    String setup =
        """
        String memberId = args[0], job = "job";
        %s
        %s
        RoleListener listener = new RoleListener() {
          public void onActive(Lease lease) throws Exception { %s }
          public void onPassive(Cause cause) {}
          int store(java.sql.Connection connection, String job) throws java.sql.SQLException {
            return connection.createStatement().executeUpdate("insert into stored values (1)");
          }
        };
        """
            .formatted(dataSource(), parts[0], parts[1]);
    String program = substitute(scheduler, "throws InterruptedException", "throws Exception");
    program = substitute(program, "try (Agent", setup + "try (Agent");
    database.sql("create table stored (job int)");

    startTwo(
        "import io.baton.agent.*; import io.baton.fence.jdbc.*;"
            + substitute(program, ".start()", ".listener(listener).start()"));

    project.awaitOutput(WORK, "a", "b");
    awaitStatusOkWithTwoMembers();
    assertThat(database.sql("select count(*) from stored join baton_fence on true")).isEqualTo("1");
  }

  @Test
  void adminClientDrainsAMemberForAnUpgrade() throws Exception {
    run("baton group create payments");
    project.compile("Scheduler", schedulerOf("payments"));
    ChildProcess old = project.start("a", JAVA + "Scheduler pay-1");
    project.awaitOutput(WORK, "a");
    project.start("b", JAVA + "Scheduler pay-2");
    awaitStatusOkWithTwoMembers();
    JavaProject deployer = new JavaProject(testbed, "deployer");
    deployer.depend(
        "client/operator",
        "baton-(operator|proto|tls|files|health)|grpc-.*|proto.*|guava|failureaccess|perfmark-api|gson");
    // A new JVM on a busy test machine can need more than the default of 5 s for its first request.
    String example =
        substitute(
            withEndpoints(block("../operations/cli", "Java admin client", "java")),
            ".connect()",
            ".timeout(Duration.ofMinutes(1)).connect()");
    deployer.compile(
        "Deployer",
        """
        import io.baton.operator.*;
        import java.time.Duration;
        class Deployer {
          public static void main(String[] args) throws Exception { %s }
          static void upgrade(String member) throws Exception {
            System.out.println("upgrading " + member);
            while (!new java.io.File("upgraded").exists()) Thread.sleep(50);
          }
        }
        """
            .formatted(example));

    ChildProcess deployment = deployer.start("deployer", JAVA + "Deployer");
    try {
      deployer.awaitOutput("upgrading pay-1", "deployer");
      project.awaitOutput(WORK, "b");
      old.stop();
      project.start("a", JAVA + "Scheduler pay-1");
      deployer.write("upgraded", "");
      assertThat(deployment.awaitExit()).isZero();
    } finally {
      deployer.stop();
    }

    awaitStatusOkWithTwoMembers();
  }

  @Test
  void developmentServerCreatesTheGroup() throws Exception {
    String api = "127.0.0.1:" + FreePorts.consecutive(3);
    String server = block("testing", "The development server", "sh").strip();
    project.compile("Scheduler", scheduler);

    project.start("laptop", server + " --api " + api);
    project.start("a", "env BATON_ENDPOINTS=" + api + " " + JAVA + "Scheduler a");
    project.start("b", "env BATON_ENDPOINTS=" + api + " " + JAVA + "Scheduler b");

    project.awaitOutput(WORK, "a", "b");
    shell.with("BATON_ENDPOINTS", api).awaitStatusOk();
  }

  @Test
  void crashWitnessIsStartedByTheApplication() throws Exception {
    run("baton group create scheduler");
    project.compile("Scheduler", substitute(scheduler, ".start()", ".crashWitness().start()"));
    String logLine = block(WITNESS, "From the application", "text").strip();

    ChildProcess a = project.start("a", JAVA + "Scheduler a");
    project.awaitOutput(substitute(logLine, "(PID 4711)", "\\(PID \\d+\\)"), "a");

    assertCrashIsReported(a);
  }

  @Test
  void crashWitnessRunsAsASidecar() throws Exception {
    run("baton group create scheduler");
    String option = ".stateDirectory(java.nio.file.Path.of(\"%s\", args[0]))";
    String state = testbed.directory().resolve("state").toString();
    project.compile(
        "Scheduler", substitute(scheduler, ".start()", option.formatted(state) + ".start()"));
    String witness = block(WITNESS, "As a sidecar container or a systemd unit", "sh");
    witness = substitute(witness, "/var/lib/jobs/baton", state + "/a");

    project.start("witness", substitute(witness, "/var/lib/billing/baton", state + "/b"));
    ChildProcess a = project.start("a", JAVA + "Scheduler a");
    project.awaitOutput("watching member a", "witness");

    assertCrashIsReported(a);
  }

  private void assertCrashIsReported(ChildProcess a) throws InterruptedException {
    project.awaitOutput(WORK, "a");
    project.start("b", JAVA + "Scheduler b");
    awaitStatusOkWithTwoMembers();

    a.kill9();

    project.awaitOutput(WORK, "b");
    assertThat(run("baton history --handovers")).contains("MEMBER_DIED");
  }

  @Test
  void migrationFromCuratorUsesTheBridge() throws Exception {
    project.depend(
        "client/integrations/bridge",
        "baton-bridge|curator-.*|zookeeper.*|metrics-core|snappy-java|commons-io|guava"
            + "|failureaccess|netty-(common|buffer|transport|handler)");
    int port = FreePorts.one();
    project.write(
        "zoo.cfg",
        "dataDir=zookeeper\nadmin.enableServer=false\nclientPortAddress=127.0.0.1\nclientPort="
            + port);
    project.start("zookeeper", JAVA + "org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg");
    project.compile("Scheduler", schedulerOf("reports"));
    project.compile(
        "Release",
        """
        import io.baton.agent.*;
        import io.baton.bridge.*;
        import org.apache.curator.framework.*;
        import org.apache.curator.framework.recipes.leader.LeaderLatch;
        class Release implements RoleListener {
          public void onActive(Lease lease) { System.out.println("bridged instance leads"); }
          public void onPassive(Cause cause) {}
          public static void main(String[] args) throws Exception {
            String id = args[0];
            var curator = CuratorFrameworkFactory.newClient(
                "127.0.0.1:%d", new org.apache.curator.retry.RetryForever(100));
            curator.start();
            if (id.equals("old")) {
              var latch = new LeaderLatch(curator, "/reports/leader", id);
              Runtime.getRuntime().addShutdownHook(new Thread(curator::close));
              latch.start();
              latch.await();
              System.out.println("old instance leads");
            } else {
              var listener = new Release();
              var builder = Agent.builder().endpoints(System.getenv("BATON_ENDPOINTS"))
                  .group("reports").member(id);
              %s
              agent.group().ready();
              System.out.println("bridged instance is ready");
            }
            Thread.currentThread().join();
          }
        }
        """
            .formatted(port, block("migration", "Rolling migration with the bridge", "java")));
    ChildProcess old = project.start("old", JAVA + "Release old");
    project.awaitOutput("old instance leads", "old");

    run("baton group create reports --promote-deadline 1h");
    ChildProcess a = project.start("a", JAVA + "Release a");
    ChildProcess b = project.start("b", JAVA + "Release b");
    project.awaitOutput("is ready", "a");
    project.awaitOutput("is ready", "b");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(run("baton status || true")).contains("DOWN", "STARTING"));
    assertThat(project.output("a") + project.output("b")).doesNotContain("instance leads");
    old.stop();
    project.awaitOutput("bridged instance leads", "a", "b");
    awaitStatusOkWithTwoMembers();

    a.stop();
    project.start("a", JAVA + "Scheduler a");
    awaitStatusOkWithTwoMembers();
    b.stop();
    project.start("b", JAVA + "Scheduler b");
    run("baton group set reports --unset promote-deadline");
    project.awaitOutput(WORK, "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  private String schedulerOf(String group) {
    return substitute(scheduler, ".group(\"scheduler\")", ".group(\"" + group + "\")");
  }

  /**
   * Returns a member of the group "reports" that runs the statements instead of a leader's loop.
   */
  private String reportsWith(String statements, String methods) {
    String program =
        substitute(
            schedulerOf("reports"),
            "group.runWhileActive(Scheduler::work);",
            statements + "Thread.currentThread().join();");
    return substitute(program, "static void work", methods + "static void work");
  }

  private String dataSource() {
    return "var dataSource = new org.postgresql.ds.PGSimpleDataSource(); dataSource.setUrl(\"%s\");"
        .formatted(database.url());
  }

  private void startTwo(String program) throws IOException {
    project.compile("Scheduler", program);
    project.start("a", JAVA + "Scheduler a");
    project.start("b", JAVA + "Scheduler b");
  }
}
