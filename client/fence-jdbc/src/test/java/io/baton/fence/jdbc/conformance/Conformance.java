package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.Server;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The cases that every supported database must pass. A subclass supplies the server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class Conformance
    implements EpochCases,
        TerminationCases,
        PoolCases,
        CallerTransactionCases,
        LostClaimCases,
        DueTimeCases,
        SetupCases,
        MixedVersionCases {
  private Server server;
  private Fixture fixture;

  abstract Server startServer() throws Exception;

  @BeforeAll
  final void start() throws Exception {
    server = startServer();
  }

  @BeforeEach
  final void createFixture() throws SQLException {
    fixture = new Fixture(server);
  }

  @Override
  public final Fixture db() {
    return fixture;
  }

  @AfterEach
  final void closeFixture() {
    fixture.close();
  }

  @AfterAll
  final void stop() {
    server.close();
  }
}
