package io.baton.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the requests that {@code baton apply} sends for a group file, and its output. Also covers
 * {@code group diff} and {@code group edit}.
 */
@Timeout(30)
final class ApplyTest {
  private static final int PRECONDITION = ExitCode.PRECONDITION.number();

  private final FakeCoordinator coordinator = new FakeCoordinator();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void anInvalidFileSendsNoRequest() throws IOException {
    CommandRun run = run("apply", "-f", file("group: a\n---\ngroup: b\nttl: soon\n"));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err())
        .isEqualTo(
            "baton: "
                + file
                + ":4:6: ttl: 'soon' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h\n");
    assertThat(coordinator.requests).isEmpty();
  }

  @Test
  void aRejectedSettingIsReportedWithItsPositionAndNothingIsApplied() throws IOException {
    coordinator.replies(
        results(
            created(),
            rejected(
                ErrorCode.ERROR_CODE_INVALID,
                "spec.ttl_millis",
                "120000 is not between 1000 and 60000")));

    CommandRun run = run("apply", "-f", file("group: a\n---\ngroup: b\nttl: 2m\n"));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("baton: " + file + ":4:6: ttl: 2m is not between 1s and 1m\n");
    assertThat(validations()).containsExactly(true);
  }

  @Test
  void aDryRunThatTimesOutReportsThatNothingChanged() throws IOException {
    coordinator.doesNotRespond();

    CommandRun run = run("apply", "--dry-run", "-f", file("group: a\n"), "--timeout", "1s");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err())
        .contains("is reachable, but the request timed out", "nothing was changed")
        .doesNotContain("may have been executed");
  }

  @Test
  void listsTheGroupsThatWereNotAppliedAfterAFailure() throws IOException {
    ApplyGroupsResponse fullBatch =
        results(
            Stream.generate(ApplyTest::created).limit(250).toArray(AppliedGroup.Builder[]::new));
    coordinator.replies(fullBatch).replies(results(created(), created())).replies(fullBatch);
    coordinator.refuses(
        Status.Code.UNAVAILABLE, ErrorCode.ERROR_CODE_READ_ONLY, "", "a disk is nearly full");

    CommandRun run = run("apply", "-f", file(manyGroups(252)));

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("group g249: created").doesNotContain("group g250");
    assertThat(run.err()).contains("not confirmed as applied: g250, g251");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  @Timeout(180)
  void saysThatAnInterruptedFileMayBePartlyApplied() throws IOException {
    coordinator.replies(results(created())).freezesOnRequest();
    Process apply =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "apply",
                "--file=" + file("group: a\n"),
                "--endpoints=" + coordinator.address(),
                "--timeout=3m")
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> coordinator.requests(ApplyGroupsRequest.class).size() > 1);

      apply.toHandle().destroy();

      assertThat(apply.getErrorStream()).asString(UTF_8).contains("may be partly applied");
    } finally {
      apply.destroyForcibly();
    }
  }

  private static String manyGroups(int count) {
    return IntStream.range(0, count).mapToObj(i -> "group: g" + i + "\n").collect(joining("---\n"));
  }

  @Test
  void printsGroupsInFileOrder() throws IOException {
    coordinator
        .replies(results(updated(5_000, 3_000), updated(5_000, 5_000)))
        .replies(results(updated(5_000, 3_000)));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 3s\n---\ngroup: b\n"));

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).containsSubsequence("group a: changed", "group b: unchanged");
  }

  @Test
  void manyGroupsAreBatchedAndPrintedOnePerLine() throws IOException {
    coordinator.createsAllGroups = true;

    CommandRun run = run("apply", "-f", file(manyGroups(600)));

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .startsWith("group g0: created\ngroup g1: created\n")
        .endsWith("\ngroup g599: created\n600 groups: 600 created, 0 changed, 0 unchanged.\n");
    assertThat(run.err())
        .isEqualTo("baton: warning: 600 of the groups have warnings; see: baton groups\n");
    List<ApplyGroupsRequest> requests = coordinator.requests(ApplyGroupsRequest.class);
    assertThat(requests)
        .extracting(ApplyGroupsRequest::getValidateOnly)
        .containsExactly(true, true, true, false, false, false);
    assertThat(requests.get(5).getId().getSequence() - requests.get(4).getId().getSequence())
        .as("a request uses one sequence number per group")
        .isEqualTo(requests.get(4).getGroupsCount());
  }

  @Test
  void jsonListsTheResultForEachGroup() throws IOException {
    coordinator.createsAllGroups = true;

    CommandRun run = run("apply", "-f", file("group: a\nttl: 5s\n"), "-o", "json");

    JsonObject group = JsonParser.parseString(run.out()).getAsJsonArray().get(0).getAsJsonObject();
    assertThat(group.get("name").getAsString()).isEqualTo("a");
    assertThat(group.get("result").getAsString()).isEqualTo("created");
    assertThat(group.getAsJsonObject("spec").get("ttlMillis").getAsJsonPrimitive().isNumber())
        .isTrue();
  }

  @Test
  void aConcurrentChangeIsAFailedPreconditionNotAUsageError() throws IOException {
    rejectsWithRevisionConflict();

    CommandRun run = run("apply", "-f", file("group: a\nttl: 3s\n"));

    assertThat(run.code()).isEqualTo(PRECONDITION);
    assertThat(run.err()).contains("the spec has revision 10");
  }

  @Test
  void aConflictingEditIsSavedToAFile() throws IOException {
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(completeGroup()).build());
    rejectsWithRevisionConflict();

    CommandRun run = editTtl();

    assertThat(run.code()).isEqualTo(PRECONDITION);
    Matcher kept = Pattern.compile("your edits were saved in (\\S+)").matcher(run.err());
    assertThat(kept.find()).isTrue();
    Path file = Path.of(kept.group(1));
    assertThat(Files.readString(file)).contains("ttl: 3s");
    Files.delete(file);
  }

  @Test
  void anEditPrintsItsDiffAndTheClustersWarnings() {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(completeGroup()).build())
        .replies(results(updated(5_000, 3_000)))
        .replies(results(updated(5_000, 3_000).addWarnings("a TTL of 3s is below the safe TTL")));

    CommandRun run = editTtl();

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: changed\n").contains("  -ttl: 5s\n  +ttl: 3s\n");
    assertThat(run.err()).isEqualTo("baton: warning: a TTL of 3s is below the safe TTL\n");
  }

  /** Returns a group with enough stored settings that its YAML form can be parsed again. */
  private static Group completeGroup() {
    GroupSpec spec =
        group("a", 5_000).getSpec().toBuilder()
            .setSlots(1)
            .setMaxMoves(1)
            .setFailover(FailoverPolicy.newBuilder().setFlapWindowMillis(600_000))
            .build();
    return group("a", 5_000).toBuilder().setSpec(spec).build();
  }

  private CommandRun editTtl() {
    return CommandRun.withEnvironment(
        Map.of("EDITOR", "sed -i 's/^ttl: .*/ttl: 3s/'"),
        "-e",
        coordinator.address(),
        "group",
        "edit",
        "a");
  }

  @Test
  void standardInputHasTheSameSizeLimitAsAFile() {
    CommandRun run =
        CommandRun.withStdin(
            "#".repeat((16 << 20) + 1), "-e", coordinator.address(), "apply", "-f", "-");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("baton: stdin: the file is larger than 16777216 bytes\n");
  }

  @Test
  void createsAMissingGroup() throws IOException {
    coordinator.replies(results(created()));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 5s\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: created\n  +ttl: 5s\n");
    assertThat(validations()).containsExactly(true, false);
  }

  @Test
  void theWorstCaseFailoverUsesTheClustersElectionTimeout() {
    coordinator.electionMaxMillis = 2_000;
    GetGroupResponse stored = GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build();
    coordinator.replies(stored);
    String assumptions = "assumptions: drift of 1%, election in 6s (three timeouts of 2s)";

    assertThat(run("group", "describe", "a").out()).contains(assumptions, "= 8.6s");
  }

  @Test
  void replacesAnExistingGroupOnlyAtTheRevisionThatWasRead() throws IOException {
    coordinator.replies(results(updated(5_000, 3_000)));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 3s\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).isEqualTo("group a: changed\n  -ttl: 5s\n  +ttl: 3s\n");
    assertThat(validations()).containsExactly(true, false);
    assertThat(coordinator.requests(ApplyGroupsRequest.class).get(1).getGroups(0).getIfRevision())
        .isEqualTo(9);
  }

  @Test
  void aDryRunChangesNothing() throws IOException {
    coordinator.replies(results(created()));

    CommandRun run = run("apply", "--dry-run", "-f", file("group: a\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: would be created\n");
    assertThat(validations()).containsExactly(true);
  }

  @Test
  void doesNotUpdateAGroupThatMatchesTheFile() throws IOException {
    coordinator.replies(results(updated(5_000, 5_000)));

    CommandRun run = run("apply", "-f", file("group: a\n"));

    assertThat(run.out()).startsWith("group a: unchanged\n");
    assertThat(validations()).containsExactly(true);
  }

  @Test
  void diffReportsDifferencesInItsExitCode() throws IOException {
    coordinator.replies(results(updated(5_000, 3_000))).replies(results(updated(3_000, 3_000)));
    String path = file("group: a\nttl: 3s\n");

    CommandRun different = run("group", "diff", "-f", path);
    CommandRun same = run("group", "diff", "-f", path);

    assertThat(different.code()).isEqualTo(1);
    assertThat(different.out()).isEqualTo("group a\n-ttl: 5s\n+ttl: 3s\n");
    assertThat(same.code()).isZero();
    assertThat(same.out()).isEmpty();
  }

  @Test
  void diffListsOnlyTheChangedGroupsAsJson() throws IOException {
    coordinator.replies(results(updated(5_000, 3_000), updated(5_000, 5_000)));

    CommandRun run =
        run("group", "diff", "-o", "json", "-f", file("group: a\nttl: 3s\n---\ngroup: b\n"));

    assertThat(JsonParser.parseString(run.out()).getAsJsonArray())
        .extracting(group -> group.getAsJsonObject().get("diff").toString())
        .containsExactly("[\"-ttl: 5s\",\"+ttl: 3s\"]");
  }

  @Test
  void describePrintsAJsonObjectNotAnArray() {
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build());

    String out = run("group", "describe", "a", "-o", "json").out();

    assertThat(JsonParser.parseString(out).getAsJsonObject().get("name").getAsString())
        .isEqualTo("a");
  }

  // Helpers

  private Path file = Path.of("");

  private String file(String text) throws IOException {
    file = Files.writeString(directory.resolve("groups.yaml"), text);
    return file.toString();
  }

  private static ApplyGroupsResponse results(AppliedGroup.Builder... groups) {
    ApplyGroupsResponse.Builder response = ApplyGroupsResponse.newBuilder();
    List.of(groups).forEach(response::addGroups);
    return response.build();
  }

  private static AppliedGroup.Builder created() {
    return AppliedGroup.newBuilder().setAfter(group("a", 5_000).getSpec());
  }

  /** Returns the result for a stored group, which is unchanged if the TTLs are equal. */
  private static AppliedGroup.Builder updated(long ttlBefore, long ttlAfter) {
    return AppliedGroup.newBuilder()
        .setBefore(group("a", ttlBefore).getSpec())
        .setAfter(group("a", ttlAfter).getSpec())
        .setSpecRevision(9);
  }

  private static AppliedGroup.Builder rejected(ErrorCode code, String field, String message) {
    return AppliedGroup.newBuilder()
        .setRefusal(ErrorDetail.newBuilder().setCode(code).setField(field).setMessage(message));
  }

  /** Accepts a change of the TTL in the validation, and rejects it when it is to be stored. */
  private void rejectsWithRevisionConflict() {
    coordinator
        .replies(results(updated(5_000, 3_000)))
        .replies(
            results(
                rejected(
                    ErrorCode.ERROR_CODE_CONFLICT, "if_revision", "the spec has revision 10")));
  }

  private List<Boolean> validations() {
    return coordinator.requests(ApplyGroupsRequest.class).stream()
        .map(ApplyGroupsRequest::getValidateOnly)
        .toList();
  }

  private static Group group(String name, long ttl) {
    return Group.newBuilder()
        .setName(name)
        .setSpecRevision(9)
        .setSpec(
            GroupSpec.newBuilder()
                .setMode(Mode.MODE_ACTIVE_PASSIVE)
                .setTtlMillis(ttl)
                .setPromoteMillis(30_000)
                .setDemoteMillis(10_000))
        .build();
  }

  private CommandRun run(String... args) {
    List<String> all = new ArrayList<>(List.of("-e", coordinator.address()));
    all.addAll(Arrays.asList(args));
    return CommandRun.of(all.toArray(String[]::new));
  }

  @Test
  void anArgumentThatTheJvmCouldNotDecodeIsNotStored() throws IOException {
    CommandRun run = run("apply", "-f", file("group: a"), "--reason", "Gr\ufffde");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("locale");
  }
}
