package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ErrorCode;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
class ExitCodesTest {
  private final FakeCoordinator coordinator = new FakeCoordinator();

  /** Loads the gRPC classes, which can take longer than the short timeout on a slow machine. */
  @BeforeAll
  static void warmUp() {
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.fails(Status.INTERNAL);
      assertThat(runAgainst(coordinator, "1m", "group", "create", "scheduler").code()).isEqualTo(1);
    }
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @ParameterizedTest
  @CsvSource({
    "ERROR_CODE_INVALID,          INVALID_ARGUMENT,    2",
    "ERROR_CODE_NOT_FOUND,        NOT_FOUND,           6",
    "ERROR_CODE_ALREADY_EXISTS,   ALREADY_EXISTS,      5",
    "ERROR_CODE_PRECONDITION,     FAILED_PRECONDITION, 5",
    "ERROR_CODE_CONFLICT,         ABORTED,             5",
    "ERROR_CODE_OVERLOADED,       RESOURCE_EXHAUSTED,  1",
    "ERROR_CODE_NOT_LEADER,       UNAVAILABLE,         4",
    "ERROR_CODE_OUTCOME_UNKNOWN,  UNKNOWN,             7",
    "ERROR_CODE_COMPACTED,        OUT_OF_RANGE,        1",
    "ERROR_CODE_STALE_REQUEST,    FAILED_PRECONDITION, 1",
    "ERROR_CODE_WRONG_CLUSTER,    FAILED_PRECONDITION, 5",
    "ERROR_CODE_READ_ONLY,        UNAVAILABLE,         1",
  })
  void everyErrorOfACoordinatorHasItsExitCode(ErrorCode code, Status.Code status, int exit) {
    coordinator.refuses(status, code, "", "test error");

    CommandRun run = runWithShortTimeout("group", "create", "scheduler");

    assertThat(run.code()).isEqualTo(exit);
    assertOneLine(run);
  }

  @ParameterizedTest
  @CsvSource({
    "PERMISSION_DENIED, 8",
    "UNAUTHENTICATED,   8",
    "UNIMPLEMENTED,     1",
    "INTERNAL,          1",
    "UNAVAILABLE,       7",
  })
  void everyStatusWithoutDetailHasItsExitCode(Status.Code status, int exit) {
    coordinator.fails(
        status.toStatus().withDescription("no").withCause(new IllegalStateException("secret")));

    CommandRun run = runWithShortTimeout("group", "create", "scheduler");

    assertThat(run.code()).isEqualTo(exit);
    assertOneLine(run);
  }

  @Test
  void anInvalidFieldIsNamedByItsOption() {
    coordinator.refuses(
        Status.Code.INVALID_ARGUMENT,
        ErrorCode.ERROR_CODE_INVALID,
        "spec.ttl_millis",
        "10 is not between 1000 and 60000");

    assertThat(run("group", "create", "scheduler", "--ttl", "10ms").err())
        .isEqualTo("baton: ttl: 10ms is not between 1s and 1m\n");
  }

  @ParameterizedTest
  @CsvSource({
    "group set scheduler --promote-deadline 5s --if-revision 4",
    "group delete scheduler -y --if-revision 4",
  })
  void aRevisionConflictSuggestsReadingTheGroupAgain(String line) {
    coordinator.refuses(Status.Code.ABORTED, ErrorCode.ERROR_CODE_CONFLICT, "if_revision", "is 5");

    assertThat(run(line.split(" ")).err())
        .isEqualTo(
            "baton: is 5; read the group again (baton group describe) and retry with its current"
                + " revision\n");
  }

  @Test
  void anyOtherConflictPrintsTheCoordinatorsMessage() {
    String message = "n1 was the leader and is transferring leadership; retry in a moment";
    coordinator.refuses(Status.Code.ABORTED, ErrorCode.ERROR_CODE_CONFLICT, "id", message);

    assertThat(run("coordinator", "remove", "n1").err()).isEqualTo("baton: " + message + "\n");
  }

  @Test
  void aMissingCoordinatorSuggestsListingCoordinators() {
    coordinator.refuses(
        Status.Code.NOT_FOUND,
        ErrorCode.ERROR_CODE_NOT_FOUND,
        "id",
        "coordinator n99 does not exist");
    assertThat(run("coordinator", "remove", "n99").err())
        .isEqualTo(
            "baton: coordinator n99 does not exist; to list what exists, run: baton coordinator"
                + " list\n");
  }

  @Test
  void anyOtherNotFoundErrorSuggestsListingGroupsOrMembers() {
    coordinator.refuses(
        Status.Code.NOT_FOUND, ErrorCode.ERROR_CODE_NOT_FOUND, "name", "there is no group x");
    assertThat(run("group", "describe", "x").err()).endsWith("baton groups or baton members\n");
  }

  @Test
  void anUnknownOutcomeDoesNotMentionRequestIds() {
    coordinator.refuses(
        Status.Code.UNKNOWN,
        ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN,
        "",
        "the outcome is unknown: the request may have been applied, or may be applied later; retry"
            + " with the same request id");

    assertThat(runWithShortTimeout("group", "create", "scheduler").err())
        .contains("may have been executed", coordinator.address())
        .doesNotContain("request id");
  }

  @Test
  void grpcLogOutputIsSuppressed() {
    List<LogRecord> shown = new CopyOnWriteArrayList<>();
    Handler terminal =
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            shown.add(line);
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger root = Logger.getLogger("");
    root.addHandler(terminal);
    try {
      CommandRun run = CommandRun.of("status", "-e", "no-such-host.invalid", "--timeout", "300ms");
      assertThat(run.code()).isEqualTo(3);
      assertThat(shown).isEmpty();
    } finally {
      root.removeHandler(terminal);
    }
  }

  @Test
  void aClosedPortIsUnreachable() throws IOException {
    int port = FreePorts.one();

    CommandRun run = CommandRun.of("status", "-e", "127.0.0.1:" + port, "--timeout", "300ms");

    assertThat(run.code()).isEqualTo(3);
    assertThat(run.err()).contains("127.0.0.1:" + port, "BATON_ENDPOINTS", "BATON_CREDENTIALS");
    assertOneLine(run);
  }

  @ParameterizedTest
  @CsvSource({
    "group create scheduler",
    "switchover scheduler",
    "coordinator remove n3",
    "coordinator rejoin n3",
    "coordinator transfer --to n2"
  })
  void aChangeSentToAFrozenCoordinatorMayHaveBeenExecuted(String line) {
    coordinator.freezesOnRequest();

    CommandRun run = runWithShortTimeout(line.split(" "));

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err()).contains("may have been executed", "baton history", "baton status");
    assertOneLine(run);
  }

  @Test
  void aReadFromAFrozenCoordinatorIsUnreachable() {
    coordinator.freezesOnRequest();

    assertThat(runWithShortTimeout("groups").code()).isEqualTo(3);
  }

  @Test
  void aLaterRejectionLeavesTheOutcomeOfAnEarlierAttemptUnknown() {
    coordinator.doesNotRespond().redirectsToLeader(3, "");

    CommandRun run = runWithShortTimeout("group", "create", "scheduler");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err()).contains("may have been executed");
  }

  @Test
  void aChangeThatReachedNoCoordinatorIsUnreachable() throws IOException {
    // This socket accepts connections but never responds, like a stopped process.
    try (ServerSocket stopped = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      CommandRun run =
          CommandRun.of(
              "group",
              "create",
              "scheduler",
              "-e",
              "127.0.0.1:" + stopped.getLocalPort(),
              "--timeout",
              "500ms");

      assertThat(run.code()).isEqualTo(3);
      assertThat(run.err()).doesNotContain("may have been executed");
    }
  }

  @Test
  void aChangeThatNeverConnectedToTheLeaderWasNotExecuted() throws IOException {
    try (ServerSocket stopped = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      coordinator.redirectsToLeader(3, "127.0.0.1:" + stopped.getLocalPort());

      CommandRun run = runWithShortTimeout("group", "create", "scheduler");

      assertThat(run.code()).isEqualTo(4);
      assertThat(run.err()).doesNotContain("may have been executed");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "statsu",
    "status --nonsense",
    "group",
    "group set scheduler",
    "group create g --ttl 5",
    "group create g --ttl 0s",
    "group create g --mode leader",
    "group create g --mode sharded",
    "group create g --mode n-active --slots 0",
    "group create g --mode all-active --slots 2",
    "group create g --slots 2",
    "switchover",
    "status -o xml",
    "status -e host:port:7",
    "status -e %%:1",
    "status -e a..b:1",
    "status -e n1_x$:1",
    "status -e [n1]:1",
    "status -e [::1",
    "status -e [:::::]:1",
    "status -e n1:0",
    "status -e n1:65536",
    "coordinator add n4 --raft n4:7002",
    "server",
  })
  void anInvalidCommandLineIsAUsageError(String line) {
    CommandRun run = CommandRun.of(line.split(" "));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertOneLine(run);
  }

  @Test
  void theErrorQuotesAnInvalidEndpoint() {
    assertThat(CommandRun.of("status", "-e", "n1:7000,%%:1").err()).contains("'%%:1'");
  }

  @Test
  void helpListsTheSubcommandsAndSucceeds() {
    CommandRun run = CommandRun.of("--help");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .contains("status", "members", "groups", "leases", "watch", "history", "switchover")
        .contains("coordinator", "server", "version");
  }

  @Test
  void versionNeedsNoCluster() {
    assertThat(CommandRun.of("version").out()).matches("baton [0-9]+\\.[0-9]+.*\\n");
    assertThat(CommandRun.of("version", "-o", "json").out()).startsWith("{\"version\": \"");
  }

  private CommandRun run(String... args) {
    return runAgainst(coordinator, "1m", args);
  }

  /** For errors that the CLI retries until its timeout expires. */
  private CommandRun runWithShortTimeout(String... args) {
    return runAgainst(coordinator, "2s", args);
  }

  private static CommandRun runAgainst(
      FakeCoordinator coordinator, String timeout, String... args) {
    String[] all = new String[args.length + 4];
    System.arraycopy(args, 0, all, 0, args.length);
    all[args.length] = "-e";
    all[args.length + 1] = coordinator.address();
    all[args.length + 2] = "--timeout";
    all[args.length + 3] = timeout;
    return CommandRun.of(all);
  }

  private static void assertOneLine(CommandRun run) {
    assertThat(run.err()).startsWith("baton: ").endsWith("\n");
    assertThat(run.err().strip().lines()).hasSize(1);
    assertThat(run.err()).doesNotContain("StatusRuntimeException", "Status{", "secret\n\tat");
  }
}
