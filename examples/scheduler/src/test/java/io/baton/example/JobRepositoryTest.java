package io.baton.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class JobRepositoryTest {
  @Test
  void aFullQueueAcceptsAJobOnlyAfterOneHasRun() throws SQLException {
    JobDatabase database = TestDatabase.create();
    TestDatabase.submit(database, 2);
    try (Connection connection = database.connect()) {
      JobRepository.submitIfFewerThan(connection, 2);
      assertThat(JobAudit.newestJob(connection)).isEqualTo(2);

      JobRepository.execute(connection, 1, 17, "node-a");
      JobRepository.submitIfFewerThan(connection, 2);
      assertThat(JobAudit.newestJob(connection)).isEqualTo(3);
    }
  }
}
