package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExtensionProblemsTest {
  private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder();

  @Test
  void aShortTtlIsAProblemOnlyWhileSomeAgentCannotExtend() {
    status
        .setSafeTtlMillis(3_500)
        .addGroupsBuilder()
        .setName("web")
        .addWarnings("about the TTL")
        .setSpec(GroupSpec.newBuilder().setTtlMillis(1_000));
    assertThat(problems()).extracting(Problem::code).contains(ProblemCode.TTL_UNSAFE);
    status.setAllAgentsExtend(true);
    assertThat(problems())
        .extracting(Problem::code)
        .doesNotContain(ProblemCode.TTL_UNSAFE, ProblemCode.GROUP_SETTING);
  }

  @Test
  void extensionsAreReportedWithoutALeader() {
    status.setLocal(true).setExtendedSessions(2).setExtensionsRemainingMillis(41_700);
    assertThat(problems())
        .extracting(Problem::text)
        .anyMatch(text -> text.contains("2 agents live on extensions, for another 41"));
  }

  @Test
  void theConsentOfAMinorityIsNoExtension() {
    status.setLocal(true).setExtendedSessions(2);
    List.of("n1", "n2", "n3")
        .forEach(id -> status.addCoordinatorsBuilder().setId(id).setVoter(true));

    assertThat(codesWithout(Map.of("n3", ""))).contains(ProblemCode.LEASES_EXTENDED);
    assertThat(codesWithout(Map.of("n2", "", "n3", "")))
        .doesNotContain(ProblemCode.LEASES_EXTENDED);
  }

  private List<ProblemCode> codesWithout(Map<String, String> unreachable) {
    ProblemFacts facts = new ProblemFacts(status.build(), List.of(), Optional.of(unreachable));
    return Problems.of(facts).all().stream().map(Problem::code).toList();
  }

  @Test
  void aWaitingFailoverNamesTheVotersOrSaysThatTheLeaderAsksNone() {
    status.addGroupsBuilder().setName("web");
    var wait =
        status.addWaitingFailoversBuilder().setGroup("web").setMember("a").setWaitedMillis(2_500);
    assertThat(problems())
        .extracting(Problem::line)
        .anyMatch(line -> line.endsWith("the coordinators have changed. Try: wait for one TTL"));

    wait.addRefusing("n2").addSilent("n3").addSilent("n4");
    assertThat(problems())
        .extracting(Problem::text)
        .contains(
            "the failover of web from a has waited 2.50 s for the consent of a majority: refused by"
                + " n2, no response from n3 and n4");
  }

  private List<Problem> problems() {
    return Problems.of(ProblemFacts.of(status.build(), List.of())).all();
  }
}
