package io.baton.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.port.OutagePeerPort;
import io.baton.agent.internal.port.PeerSettings;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the defaults and the refusals of {@code surviveOutages}, with real certificates. The
 * agent's own module cannot issue any.
 */
final class OutagePeerPortTest {
  private static final Instant LATER = Instant.parse("2999-01-01T00:00:00Z");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "db1 db2, , , 0.0.0.0:7090, db2:7090",
    "db1.invalid db2.invalid, , , 0.0.0.0:7090, db2.invalid:7090",
    "*.peers.invalid, , , 0.0.0.0:7090, db2.peers.invalid:7090",
    "db1 db2, 0.0.0.0:7091, 0.0.0.0:7091, 0.0.0.0:7091, db2:7091",
    "203.0.113.77 203.0.113.78, , 203.0.113.78:7095, 0.0.0.0:7095, 203.0.113.78:7095"
  })
  void theMemberAdvertisesItsOwnHostInTheCertificate(
      String hosts, String bind, String address, String listensOn, String advertises)
      throws Exception {
    assertThat(complete(hosts, bind, address, "n1:7000"))
        .isEqualTo(new PeerSettings(listensOn, advertises, false));
  }

  @ParameterizedTest
  @CsvSource({
    ", , , cannot serve the peer port",
    "203.0.113.77 203.0.113.78, , , cannot tell at which",
    "db1 db2, , db3:7090, is only for db1",
    "db1 db2, , 0.0.0.0:7090x, must be host:port",
    "db1 db2, db2:7090, 0.0.0.0:7090, cannot reach",
    "localhost, , , cannot reach",
    "db1 db2, 127.0.0.1:7090, db2:7090, cannot reach"
  })
  void aPortThatPeersCouldNotUseFailsTheStart(
      String hosts, String bind, String address, String reason) {
    assertThatThrownBy(() -> complete(hosts, bind, address, "n1:7000"))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void loopbackIsAllowedIfTheCoordinatorsAreOnThisMachineToo() throws Exception {
    assertThat(complete("localhost", "", "", "localhost:7000").address())
        .isEqualTo("localhost:7090");
  }

  private PeerSettings complete(String hosts, String bind, String address, String endpoint)
      throws Exception {
    Path own = directory.resolve("db");
    var _ =
        Authority.create(directory.resolve("ca"), LATER)
            .issue("db", hosts == null ? List.of() : List.of(hosts.split(" ", -1)), LATER, own);
    try (Credentials credentials = Credentials.in(own)) {
      return new OutagePeerPort(credentials, "db2", List.of(endpoint))
          .complete(Objects.toString(bind, ""), Objects.toString(address, ""), false);
    }
  }
}
