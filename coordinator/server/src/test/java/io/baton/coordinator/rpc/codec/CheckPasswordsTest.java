package io.baton.coordinator.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CommandCheck;
import io.baton.proto.v1.HttpCheck;
import io.baton.proto.v1.TcpCheck;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class CheckPasswordsTest {
  static Stream<Check.Builder> withPassword() {
    return Stream.of(
        http("http://ann:hunter2@web/health"),
        http("http://hunter2@web/health"),
        http("http://ann:hunter2/x@web/health"),
        http("https://web/health?deep=1&access_token=hunter2"),
        http("http://web/?pass=hunter2"),
        request(HttpCheck.newBuilder().putHeaders("authorization", "Bearer hunter2")),
        request(HttpCheck.newBuilder().putHeaders("X-Api-Key", "hunter2")),
        request(HttpCheck.newBuilder().setBody("password=hunter2")),
        http("http://web/?auth=hunter2"),
        http("http://web/health;password=hunter2"),
        Check.newBuilder().setTcp(TcpCheck.newBuilder().setAddress("ann:hunter2@db:5432")),
        command("psql", "postgresql://ann:hunter2@db/shop"),
        command("sh", "-c", "curl 'http://web/?Password=hunter2'"));
  }

  static Stream<Check.Builder> withoutPassword() {
    return Stream.of(
        http("http://web:8080/@health?for=ann@shop&bypass=cache"),
        request(HttpCheck.newBuilder().putHeaders("Host", "shop").setBody("deep=1")),
        command("psql", "postgresql://ann@db:5432/shop"),
        command("sh", "-c", "curl \"http://ann:$PASSWORD@web/?token=${TOKEN}\""));
  }

  @ParameterizedTest
  @MethodSource("withPassword")
  void aPasswordIsRefusedWithoutBeingShown(Check.Builder check) {
    assertThatThrownBy(() -> decode(check))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("must not have a user, a password or a token")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @MethodSource("withoutPassword")
  void otherTargetsAreAccepted(Check.Builder check) {
    assertThat(decode(check)).hasSize(1);
  }

  @Test
  void aStoredPasswordReachesOnlyTheMembersAndSurvivesOtherChanges() {
    List<GroupCheck> checks =
        List.of(
            stored(GroupCheck.Kind.HTTP, "http://web/?token=hunter2&deep=1"),
            stored(GroupCheck.Kind.COMMAND, "psql", "postgresql://ann:hunter2@db/shop"));
    GroupSpec changed =
        SpecCodec.decode(
            io.baton.proto.v1.GroupSpec.newBuilder().setTtlMillis(9_000).build(),
            TestSpecs.withChecks(GroupSpec.DEFAULT, checks));

    assertThat(changed.checks()).isEqualTo(checks);
    assertThat(CheckCodec.encode(checks)).allMatch(each -> each.toString().contains("hunter2"));
    assertThat(SpecCodec.encode(changed).toString())
        .contains("http://web/?token=***&deep=1", "postgresql://ann:***@db/shop");
    assertThatThrownBy(() -> SpecCodec.decode(SpecCodec.encode(changed), changed))
        .as("a mask must not replace the password")
        .isInstanceOf(InvalidRequestException.class);
  }

  private static GroupCheck stored(GroupCheck.Kind kind, String... target) {
    return new GroupCheck(kind.name(), kind, List.of(target), 0, 2_000, 1_000, 1, 3);
  }

  private static List<GroupCheck> decode(Check.Builder check) {
    return CheckCodec.decode(CheckList.newBuilder().addChecks(check.setName("c")).build());
  }

  private static Check.Builder http(String url) {
    return Check.newBuilder().setHttp(HttpCheck.newBuilder().setUrl(url));
  }

  private static Check.Builder request(HttpCheck.Builder http) {
    return Check.newBuilder().setHttp(http.setUrl("http://web/"));
  }

  private static Check.Builder command(String... arguments) {
    return Check.newBuilder().setCommand(CommandCheck.newBuilder().addAllArgv(List.of(arguments)));
  }
}
