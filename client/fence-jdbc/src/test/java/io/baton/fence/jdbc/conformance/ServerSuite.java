package io.baton.fence.jdbc.conformance;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Runs cases against one server, each in a schema of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ServerSuite implements Cases {
  private Machines machines;
  private Server server;
  private Fixture fixture;

  abstract Server startServer() throws Exception;

  /** Returns the machine for real servers, which ends with the class. */
  final Machine machine() {
    if (machines == null) {
      machines = Machines.temporary();
    }
    return machines.machine("database");
  }

  /** Whether this version's {@code createTable} runs on the table that release 0.2.0 made. */
  boolean upgradesTable() {
    return true;
  }

  @BeforeAll
  @Timeout(600)
  final void start() throws Exception {
    server = startServer();
  }

  @BeforeEach
  final void createFixture() throws SQLException {
    fixture = new Fixture(server);
    if (upgradesTable()) {
      try (HikariDataSource pool = new HikariDataSource(Fixture.settings(fixture.owner, 1))) {
        fixture.member(pool, "").createTable();
      }
    }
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
    if (machines != null) {
      machines.close();
    }
  }
}
