package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Member;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests supervisors whose group file says active-passive, in a group of another mode. */
@Tag(Tier.SOAK)
class DeclaredModeIT extends ApiTestBase {
  private static final String REMEDY = "use a separate active-passive group";

  private Member declaring(String id, String setting) {
    return member(id)
        .options(
            "--create-group="
                + host.write(id + ".yaml", "group: " + GROUP + "\n" + setting + "\n"));
  }

  @Test
  void aCommandRunsOnlyWhileTheGroupHasOneActiveMember() throws Exception {
    spec.setMode(Mode.MODE_ALL_ACTIVE);
    declaring("m1", "mode: active-passive")
        .start(List.of("sh", "-c", "touch worked; exec sleep 600"));
    await("the refusal")
        .failFast(() -> Files.exists(file("worked")))
        .until(() -> log("m1").contains(REMEDY));
    assertThat(baton("status").output()).contains("declares");

    assertThat(baton("group", "delete", GROUP, "--yes").exitCode()).isZero();
    await("the new group")
        .until(
            () -> baton("group", "create", GROUP, "--mode=n-active", "--slots=1").exitCode() == 0);
    group().awaitActive("m1");

    testbed.operator().groups().update(GROUP, GroupSpec.newBuilder().setSlots(2).build());
    await("the command stops").until(() -> !group().isReady("m1") && group().actives().isEmpty());
    declaring("m2", "ttl: 10s").startActive(IDLE);
  }

  @Test
  void theLocalApiIsRefusedAtItsFirstRequestForTheRole() throws Exception {
    spec.setMode(Mode.MODE_ALL_ACTIVE);
    startActive(declaring("m1", "mode: active-passive"));
    worker("m1", "locker", "Grant('locks/x', 'x').release()", "done");
    assertThat(log("m1")).doesNotContain(REMEDY);

    worker("m1", "worker", "Grant('active', 'role'); open('worked', 'w')");

    await("the refusal")
        .failFast(() -> Files.exists(file("worked")))
        .until(() -> log("m1").contains(REMEDY));
  }
}
