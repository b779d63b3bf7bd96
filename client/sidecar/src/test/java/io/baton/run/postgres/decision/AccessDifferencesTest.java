package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class AccessDifferencesTest {
  private static final String LOCAL = "local all all peer\n";
  private static final String APP = "host app app 10.0.0.0 255.0.0.0 md5\n";
  private static final String REJECT = "host all all all reject\n";

  private static String describe(String standby, String primary) {
    return AccessDifferences.describe(standby, primary, List.of("db1", "10.0.0.2", "app"));
  }

  @Test
  void aRuleThatTheStandbyLacksIsNamed() {
    assertThat(describe(LOCAL, LOCAL + APP + "host all all all md5\n"))
        .endsWith("the primary's pg_hba.conf has \"" + APP.strip() + "\" and 1 more");
  }

  @Test
  void aStandbyMayAdmitMoreClientsButNotRejectMore() {
    assertThat(describe(LOCAL + APP, LOCAL)).isEmpty();
    assertThat(describe(REJECT + APP, APP)).contains("this node's");
    assertThat(describe(APP + REJECT, APP)).isEmpty();
  }

  @Test
  void aRuleBehindOneThatHidesItIsNamed() {
    String certificates = "hostssl all all all cert\n";

    assertThat(describe(REJECT + APP, APP + REJECT))
        .endsWith("\"" + REJECT.strip() + "\" before \"" + APP.strip() + "\"");
    assertThat(describe(certificates + APP, APP + certificates)).contains("before");
  }

  @Test
  void theOrderOfRulesForDifferentClientsDoesNotMatter() {
    String reports = "host reports reports all trust\n";

    assertThat(describe(reports + APP + LOCAL, LOCAL + APP + reports)).isEmpty();
  }

  @Test
  void aMappingThatTheStandbyLacksIsNamed() {
    assertThat(describe(LOCAL, LOCAL + "map staff ann reports\n"))
        .endsWith("the primary's pg_ident.conf has \"staff ann reports\"");
  }

  @Test
  void theRulesWithWhichTwoMembersAdmitEachOtherMayDiffer() {
    assertThat(
            describe(
                "host replication all db1 md5\n",
                "host replication all 10.0.0.2 255.255.255.255 md5\n"))
        .isEmpty();
  }

  @Test
  void aPrimaryThatPublishesNoRulesIsNoDifference() {
    assertThat(describe("host all all all reject\n", "")).isEmpty();
  }
}
