package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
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
  void aRuleForTheNetworkOfAMemberIsCompared() {
    assertThat(describe(LOCAL, "host all all 10.0.0.2 255.255.255.0 md5\n")).contains("10.0.0.2");
  }

  @Test
  void aWiderRuleWithTheSameMethodAdmitsTheSameClients() {
    String peer = "hostssl replication ann 10.1.2.3 255.255.255.255 md5\n";

    assertThat(describe("host replication all 10.0.0.0 255.0.0.0 md5\n", peer)).isEmpty();
    assertThat(describe("host all all 0.0.0.0 0.0.0.0 md5\n", APP)).isEmpty();
    assertThat(describe("host all all :: :: md5\n", APP)).isNotEmpty();
    assertThat(describe("host all all all md5\n", peer)).isNotEmpty();
    assertThat(describe("host all all all cert\n", APP)).isNotEmpty();
    assertThat(describe("host app app 10.0.0.0 255.255.0.0 md5\n", APP)).isNotEmpty();
    assertThat(describe(REJECT + "host all all all md5\n", APP)).contains("before");
  }

  @Test
  void aRejectionOfAnotherNetworkHidesNothing() {
    assertThat(describe("host all all 192.0.2.0 255.255.255.0 reject\n" + APP, APP)).isEmpty();
    assertThat(describe("host all all 10.9.0.0 255.255.0.0 reject\n" + APP, APP)).isNotEmpty();
  }

  @Test
  void aMissingRejectionLocksNobodyOutButIsNamed() {
    assertThat(describe(APP, APP + REJECT)).isEmpty();
    assertThat(AccessDifferences.describeExposure(APP, APP + REJECT, List.of()))
        .contains(REJECT.strip());
  }

  @Test
  void onlySettingsThatAdmitFewerClientsLockThemOut() {
    Map.of(
            "ssl=off", "ssl=on",
            "ssl_ca_file=", "ssl_ca_file=ca.pem\nssl=on",
            "ssl_min_protocol_version=TLSv1.3", "ssl_min_protocol_version=TLSv1.2\nssl=on",
            "listen_addresses=localhost, ::1", "listen_addresses=*")
        .forEach((strict, open) -> {
          assertThat(SettingDifferences.describeLockout(strict, open)).contains("lock out");
          assertThat(SettingDifferences.describeLockout(open, strict)).isEmpty();
          assertThat(SettingDifferences.describeLockout(strict, "")).isEmpty();
        });
    assertThat(SettingDifferences.describeLockout("ssl_ca_file=", "ssl_ca_file=a\nssl=off"))
        .isEmpty();
    String own = "listen_addresses=localhost,10.0.0.2\nssl_ca_file=b.pem";
    String other = "listen_addresses=10.0.0.1\nssl_ca_file=a.pem\nssl=on";
    assertThat(SettingDifferences.describeLockout(own, other)).isEmpty();
    assertThat(SettingDifferences.describe(own, other)).isEmpty();
  }

  @Test
  void aPrimaryThatPublishesNoRulesIsNoDifference() {
    assertThat(describe("host all all all reject\n", "")).isEmpty();
  }
}
