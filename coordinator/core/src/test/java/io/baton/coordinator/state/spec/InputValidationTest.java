package io.baton.coordinator.state.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that invalid input is rejected with an error that names the field, and changes nothing
 * (guarantee 8).
 */
final class InputValidationTest {
  private static final String LONG = "x".repeat(StateLimits.MAX_TEXT_CHARS + 1);

  private final StateFixture cluster = StateFixture.withGroup();
  private final long session = cluster.open("agent-1");

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Orders", "-orders", ".orders", "or ders", "or/ders", "ördérs", "a\n"})
  void anInvalidNameIsRejectedInEveryField(String name) {
    cluster.assertRejected(
        Code.INVALID, "name", new GroupCommand.CreateGroup(name, GroupSpec.DEFAULT));
    cluster.assertRejected(Code.INVALID, "group", JoinBuilder.of(session, name, "db-1").build());
    cluster.assertRejected(Code.INVALID, "member", JoinBuilder.of(session, "orders", name).build());
    cluster.assertRejected(
        Code.INVALID,
        "id",
        new ClusterCommand.RegisterCoordinator(
            new CoordinatorInfo(name, "d", "a", "b", "c", false)));
  }

  @Test
  void aNameHasAtMost63Characters() {
    cluster.create("a".repeat(63));
    Outcome.Rejected rejected =
        cluster.assertRejected(
            Code.INVALID,
            "name",
            new GroupCommand.CreateGroup("a".repeat(5_000), GroupSpec.DEFAULT));

    assertThat(rejected.message()).hasSizeLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -1, 0, 999, 60_001, Long.MAX_VALUE})
  void aTtlOutOfBoundsIsRefused(long ttlMillis) {
    GroupSpec absurd = GroupSpec.DEFAULT.withTtlMillis(ttlMillis);

    cluster.assertRejected(
        Code.INVALID, "spec.ttl_millis", new GroupCommand.CreateGroup("mail", absurd));
    cluster.assertRejected(
        Code.INVALID, "spec.ttl_millis", new GroupCommand.UpdateGroup("orders", absurd, 0));
  }

  @Test
  void aTtlAtItsBoundsIsAccepted() {
    cluster.create("fast", GroupSpec.DEFAULT.withTtlMillis(1_000));
    cluster.create("slow", GroupSpec.DEFAULT.withTtlMillis(60_000));
  }

  @Test
  void theMaximumTtlIsSetAtBootstrap() {
    StateFixture bootstrapped = new StateFixture();
    bootstrapped.accept(new ClusterCommand.Found("c-1", 10_000, 5_000, java.util.List.of()));

    bootstrapped.create("slow", GroupSpec.DEFAULT.withTtlMillis(10_000));
    bootstrapped.assertRejected(
        Code.INVALID,
        "spec.ttl_millis",
        new GroupCommand.CreateGroup("slower", GroupSpec.DEFAULT.withTtlMillis(10_001)));
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, 0, 3_600_001, Long.MAX_VALUE})
  void aPromoteDeadlineOutOfBoundsIsRefused(long millis) {
    cluster.assertRejected(
        Code.INVALID,
        "spec.promote_millis",
        new GroupCommand.CreateGroup("mail", spec(millis, 1_000, "")));
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, 0, 86_400_001, Long.MAX_VALUE})
  void aDemoteDeadlineOutOfBoundsIsRefused(long millis) {
    cluster.assertRejected(
        Code.INVALID,
        "spec.demote_millis",
        new GroupCommand.CreateGroup("mail", spec(1_000, millis, "")));
  }

  @Test
  void aSpecHasAtMost64Kilobytes() {
    cluster.create("large", spec(1, 1, "u".repeat(StateLimits.MAX_SPEC_BYTES)));
    cluster.assertRejected(
        Code.INVALID,
        "spec",
        new GroupCommand.CreateGroup(
            "larger", spec(1, 1, "u".repeat(StateLimits.MAX_SPEC_BYTES + 1))));
  }

  @Test
  void aJoinRequiresAValidIncarnation() {
    cluster.assertRejected(Code.INVALID, "incarnation", join().as("").build());
    cluster.assertRejected(Code.INVALID, "incarnation", join().as(LONG).build());
  }

  @Test
  void theFieldsOfAJoinAreLimitedInSize() {
    cluster.assertRejected(Code.INVALID, "directory", join().from(LONG).build());
    cluster.assertRejected(Code.INVALID, "address", join().at(LONG).build());
    cluster.assertRejected(
        Code.INVALID,
        "dead_incarnations",
        join().declaringDead(Collections.nCopies(65, "i").toArray(String[]::new)).build());
  }

  @Test
  void metadataIsBoundedByKeysAndValuesTogether() {
    cluster.assertRejected(
        Code.INVALID, "metadata", join().with(Map.of("k", "v".repeat(4_096))).build());
    cluster.accept(join().with(Map.of("k", "v".repeat(4_095))).build());
  }

  private JoinBuilder join() {
    return JoinBuilder.of(session, "orders", "db-1");
  }

  private static GroupSpec spec(long promoteMillis, long demoteMillis, String unknown) {
    return TestSpecs.withUnknownFields(
        GroupSpec.DEFAULT.withTimes(5_000, promoteMillis, demoteMillis), unknown);
  }
}
