package io.baton.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    noSuchGroup().replies(validated("a", 5_000)).noSuchGroup();
    coordinator.refuses(
        Status.Code.INVALID_ARGUMENT,
        ErrorCode.ERROR_CODE_INVALID,
        "spec.ttl_millis",
        "120000 is not between 1000 and 60000");

    CommandRun run = run("apply", "-f", file("group: a\n---\ngroup: b\nttl: 2m\n"));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("baton: " + file + ":4:6: ttl: 2m is not between 1s and 1m\n");
    assertThat(coordinator.requests(CreateGroupRequest.class))
        .hasSize(2)
        .allMatch(CreateGroupRequest::getValidateOnly);
  }

  @Test
  void aDryRunThatTimesOutReportsThatNothingChanged() throws IOException {
    noSuchGroup();
    coordinator.doesNotRespond();

    CommandRun run = run("apply", "--dry-run", "-f", file("group: a\n"), "--timeout", "1s");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err())
        .contains("is reachable, but the request timed out", "nothing was changed")
        .doesNotContain("may have been executed");
  }

  @Test
  void listsTheGroupsThatWereNotAppliedAfterAFailure() throws IOException {
    noSuchGroup().replies(validated("a", 5_000)).noSuchGroup().replies(validated("b", 5_000));
    noSuchGroup().replies(validated("c", 5_000)).replies(validated("a", 5_000));
    coordinator.refuses(
        Status.Code.UNAVAILABLE, ErrorCode.ERROR_CODE_READ_ONLY, "", "a disk is nearly full");

    CommandRun run = run("apply", "-f", file("group: a\n---\ngroup: b\n---\ngroup: c\n"));

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("group a: created").doesNotContain("group b");
    assertThat(run.err()).contains("not confirmed as applied: b, c");
  }

  @Test
  void appliesGroupsOneByOneIfTheLeaderLacksBatchSupport() throws IOException {
    coordinator.features("whole-specs", "apply-groups");
    coordinator.lacksApplyGroups = true;
    noSuchGroup().replies(validated("a", 5_000)).replies(created("a", 5_000));

    CommandRun run = run("apply", "-f", file("group: a\n"));

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).startsWith("group a: created\n");
  }

  @Test
  void printsGroupsInFileOrder() throws IOException {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build())
        .replies(updated(3_000))
        .replies(GetGroupResponse.newBuilder().setGroup(group("b", 5_000)).build())
        .replies(UpdateGroupResponse.newBuilder().setGroup(group("b", 5_000)).build())
        .replies(updated(3_000));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 3s\n---\ngroup: b\n"));

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).containsSubsequence("group a: changed", "group b: unchanged");
  }

  @Test
  void manyGroupsAreBatchedAndPrintedOnePerLine() throws IOException {
    coordinator.features("whole-specs", "apply-groups");
    String groups =
        IntStream.range(0, 600).mapToObj(i -> "group: g" + i + "\n").collect(joining("---\n"));

    CommandRun run = run("apply", "-f", file(groups));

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
    coordinator.features("whole-specs", "apply-groups");

    CommandRun run = run("apply", "-f", file("group: a\nttl: 5s\n"), "-o", "json=v2");

    JsonObject group = JsonParser.parseString(run.out()).getAsJsonArray().get(0).getAsJsonObject();
    assertThat(group.get("name").getAsString()).isEqualTo("a");
    assertThat(group.get("result").getAsString()).isEqualTo("created");
    assertThat(group.getAsJsonObject("spec").get("ttlMillis").getAsJsonPrimitive().isNumber())
        .isTrue();
  }

  @Test
  void aConcurrentChangeIsAFailedPreconditionNotAUsageError() throws IOException {
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build());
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
    Group stored =
        group("a", 3_000).toBuilder().addWarnings("a TTL of 3s is below the safe TTL").build();
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(completeGroup()).build())
        .replies(updated(3_000))
        .replies(UpdateGroupResponse.newBuilder().setGroup(stored).build());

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

  private void rejectsWithRevisionConflict() {
    coordinator.refuses(
        Status.Code.ABORTED,
        ErrorCode.ERROR_CODE_CONFLICT,
        "if_revision",
        "the spec has revision 10");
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
  void sendsNoDryRunToAnOlderCoordinatorThatWouldExecuteIt() throws IOException {
    coordinator.features();
    noSuchGroup();

    CommandRun run = run("group", "diff", "-f", file("group: a\nttl: 5s\n"));

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err())
        .contains("does not support applying specs from files; upgrade the coordinators first");
    assertThat(coordinator.requests(CreateGroupRequest.class)).isEmpty();
  }

  @Test
  void createsAMissingGroup() throws IOException {
    noSuchGroup().replies(validated("a", 5_000)).replies(created("a", 5_000));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 5s\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: created\n  +ttl: 5s\n");
    assertThat(coordinator.requests(CreateGroupRequest.class))
        .extracting(CreateGroupRequest::getValidateOnly)
        .containsExactly(true, false);
  }

  @Test
  void theWorstCaseFailoverUsesTheClustersElectionTimeout() throws IOException {
    coordinator.electionMaxMillis = 2_000;
    GetGroupResponse stored = GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build();
    coordinator.replies(stored).replies(stored).replies(updated(3_000)).replies(updated(3_000));
    String assumptions = "assumptions: drift of 1%, election in 6s (three timeouts of 2s)";

    assertThat(run("group", "describe", "a").out()).contains(assumptions, "= 8.6s");
    assertThat(run("apply", "-f", file("group: a\nttl: 3s\n")).out())
        .contains(assumptions, "= 7.8s");
  }

  @Test
  void replacesAnExistingGroupOnlyAtTheRevisionThatWasRead() throws IOException {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build())
        .replies(updated(3_000))
        .replies(updated(3_000));

    CommandRun run = run("apply", "-f", file("group: a\nttl: 3s\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: changed\n  -ttl: 5s\n  +ttl: 3s\n  worst-case");
    assertThat(coordinator.requests(UpdateGroupRequest.class))
        .allMatch(UpdateGroupRequest::getReplace)
        .allMatch(request -> request.getIfRevision() == 9)
        .extracting(UpdateGroupRequest::getValidateOnly)
        .containsExactly(true, false);
  }

  @Test
  void aDryRunChangesNothing() throws IOException {
    noSuchGroup().replies(validated("a", 5_000));

    CommandRun run = run("apply", "--dry-run", "-f", file("group: a\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).startsWith("group a: would be created\n");
    assertThat(coordinator.requests(CreateGroupRequest.class))
        .allMatch(CreateGroupRequest::getValidateOnly);
  }

  @Test
  void doesNotUpdateAGroupThatMatchesTheFile() throws IOException {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build())
        .replies(updated(5_000));

    CommandRun run = run("apply", "-f", file("group: a\n"));

    assertThat(run.out()).startsWith("group a: unchanged\n");
    assertThat(coordinator.requests(UpdateGroupRequest.class))
        .allMatch(UpdateGroupRequest::getValidateOnly);
  }

  @Test
  void diffReportsDifferencesInItsExitCode() throws IOException {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build())
        .replies(updated(3_000))
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 3_000)).build())
        .replies(updated(3_000));
    String path = file("group: a\nttl: 3s\n");

    CommandRun different = run("group", "diff", "-f", path);
    CommandRun same = run("group", "diff", "-f", path);

    assertThat(different.code()).isEqualTo(1);
    assertThat(different.out()).isEqualTo("group a\n-ttl: 5s\n+ttl: 3s\n");
    assertThat(same.code()).isZero();
    assertThat(same.out()).isEmpty();
  }

  /** The first release had no JSON form of a diff, so {@code -o json} prints text. */
  @Test
  void diffPrintsTextInTheLegacyJsonFormat() throws IOException {
    coordinator
        .replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build())
        .replies(updated(3_000));

    assertThat(run("group", "diff", "-o", "json", "-f", file("group: a\nttl: 3s\n")).out())
        .isEqualTo("group a\n-ttl: 5s\n+ttl: 3s\n");
  }

  /** The command succeeds with a warning if only the final read of the stored groups fails. */
  @Test
  void reportsTheResultEvenIfTheGroupsCannotBeReadBack() throws IOException {
    noSuchGroup().replies(validated("a", 5_000)).replies(created("a", 5_000));
    coordinator.fails(Status.UNAVAILABLE);

    CommandRun run = run("apply", "-o", "json", "--timeout", "1s", "-f", file("group: a\n"));

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("\"name\": \"a\"");
    assertThat(run.err()).contains("warning: the groups could not be read again: ");
  }

  @Test
  void describePrintsAJsonObjectNotAnArray() {
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(group("a", 5_000)).build());

    String out = run("group", "describe", "a", "-o", "json=v2").out();

    assertThat(JsonParser.parseString(out).getAsJsonObject().get("name").getAsString())
        .isEqualTo("a");
  }

  // Helpers

  private Path file = Path.of("");

  private String file(String text) throws IOException {
    file = Files.writeString(directory.resolve("groups.yaml"), text);
    return file.toString();
  }

  private ApplyTest noSuchGroup() {
    coordinator.refuses(
        Status.Code.NOT_FOUND, ErrorCode.ERROR_CODE_NOT_FOUND, "name", "there is no such group");
    return this;
  }

  private ApplyTest replies(CreateGroupResponse reply) {
    coordinator.replies(reply);
    return this;
  }

  private static CreateGroupResponse validated(String name, long ttl) {
    return CreateGroupResponse.newBuilder().setGroup(group(name, ttl)).build();
  }

  private static CreateGroupResponse created(String name, long ttl) {
    return validated(name, ttl).toBuilder().setRevision(9).setSpecRevision(9).build();
  }

  private static UpdateGroupResponse updated(long ttl) {
    return UpdateGroupResponse.newBuilder().setGroup(group("a", ttl)).build();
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

  @ParameterizedTest
  @CsvSource({
    "history, 365d, 0, 0",
    "history, 30d, 0, 0",
    "gather, 9s, 1, 3",
    "sync-timeout, 9s, 2, 3"
  })
  void aSettingThatAnOlderCoordinatorCouldDropIsNotSent(
      String key, String value, int level, int latest) throws IOException {
    coordinator.features("apply-groups");
    coordinator.replies(
        GetStatusResponse.newBuilder().setFeatureLevel(level).setLatestLevel(latest).build());

    CommandRun run = run("apply", "-f", file("group: a\n" + key + ": " + value));

    assertThat(run.code()).isEqualTo(PRECONDITION);
    assertThat(run.err()).contains("cannot set " + key, "raise-level");
    assertThat(coordinator.requests(ApplyGroupsRequest.class)).isEmpty();
  }

  @Test
  void anArgumentThatTheJvmCouldNotDecodeIsNotStored() throws IOException {
    coordinator.features("apply-groups");

    CommandRun run = run("apply", "-f", file("group: a"), "--reason", "Gr\ufffde");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("locale");
  }
}
