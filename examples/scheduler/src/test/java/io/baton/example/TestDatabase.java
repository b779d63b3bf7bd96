package io.baton.example;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/** Creates a separate, empty in-memory database for each test. */
final class TestDatabase {
  private TestDatabase() {}

  static JobDatabase create() throws SQLException {
    JobDatabase database =
        new JobDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    database.createSchema();
    return database;
  }

  static void submit(JobDatabase database, int jobs) throws SQLException {
    try (Connection connection = database.connect()) {
      for (int i = 0; i < jobs; i++) {
        JobRepository.submit(connection);
      }
    }
  }
}
