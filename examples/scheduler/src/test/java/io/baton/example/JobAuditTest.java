package io.baton.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobAuditTest {
  private Connection connection;

  @BeforeEach
  void threeJobsWellDone() throws SQLException {
    JobDatabase database = TestDatabase.create();
    TestDatabase.submit(database, 3);
    connection = database.connect();
    JobRepository.execute(connection, 1, 17, "node-a");
    JobRepository.execute(connection, 2, 17, "node-a");
    JobRepository.execute(connection, 3, 20, "node-b");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void holdsWhereEveryJobRanOnceUnderGrowingEpochs() throws SQLException {
    JobAudit proof = JobAudit.read(connection, 3);

    assertThat(proof.holds()).isTrue();
    assertThat(proof.members()).isEqualTo(2);
    assertThat(proof.reigns())
        .containsExactly(new JobAudit.Reign(17, "node-a", 2), new JobAudit.Reign(20, "node-b", 1));
  }

  @Test
  void seesAJobThatRanTwice() throws SQLException {
    JobRepository.execute(connection, 3, 20, "node-b");

    JobAudit proof = JobAudit.read(connection, 3);

    assertThat(proof.ranTwice()).isEqualTo(1);
    assertThat(proof.holds()).isFalse();
  }

  @Test
  void seesAJobThatNobodyRan() throws SQLException {
    JobRepository.submit(connection);

    JobAudit proof = JobAudit.read(connection, 4);

    assertThat(proof.lost()).isEqualTo(1);
    assertThat(proof.holds()).isFalse();
  }

  @Test
  void seesAJobThatIsMarkedDoneThoughNobodyRanIt() throws SQLException {
    sql("DELETE FROM runs WHERE job_id = 2");

    assertThat(JobAudit.read(connection, 3).lost()).isEqualTo(1);
  }

  @Test
  void seesAJobThatVanished() throws SQLException {
    sql("DELETE FROM jobs WHERE id = 2");

    assertThat(JobAudit.read(connection, 3).lost()).isEqualTo(1);
  }

  @Test
  void seesAnEpochThatWentBack() throws SQLException {
    JobRepository.submit(connection);
    JobRepository.execute(connection, 4, 17, "node-a");

    JobAudit proof = JobAudit.read(connection, 4);

    assertThat(proof.epochsGrow()).isFalse();
    assertThat(proof.holds()).isFalse();
  }

  @Test
  void seesTwoMembersUnderOneEpoch() throws SQLException {
    JobRepository.submit(connection);
    JobRepository.execute(connection, 4, 20, "node-c");

    assertThat(JobAudit.read(connection, 4).epochsGrow()).isFalse();
  }

  @Test
  void provesNothingFromAnEmptyDatabase() throws SQLException {
    assertThat(JobAudit.read(connection, 0).holds()).isFalse();
  }

  private void sql(String statement) throws SQLException {
    try (Statement execute = connection.createStatement()) {
      execute.execute(statement);
    }
  }
}
