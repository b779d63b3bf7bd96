package io.baton.jepsen.uptime;

import static io.baton.jepsen.uptime.WrittenFaults.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.checks.KeepsRunning;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UptimeCheckerTest {
  /**
   * Member m of group g, with a TTL of 5 s, loses its role at 100 s. Each fault has its seconds.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          STALLING n1 80 110, STALLING n2 80 110, STALLING n3 80 110 |
          STALLING m 90 110                                          |
          DOWN n1 90 110                                             |
          CUT m-n1 90 110, CUT m-n2 90 110, CUT n1-n3 90 110         |
          FROZEN n1 90 94, FROZEN n2 98 110                          |
          DOWN n1 70 80, DOWN n2 70 80, STALLING n3 90 110           |
          TTL_CHANGE g 97 97, REVOCATION m 97 97                     |
          CHANGING_VOTER n1 90 110                                   |
          TTL_CHANGE other 97 97, STALLING n1 90 110                 |
          STARVED n1 90 110, FROZEN other 90 110                     |
          STALLING n1 90 110, REVOCATION other 89 89                 |
          API_BLOCKED n1-n2 90 110, API_BLOCKED n1-n3 90 110, DOWN n2 90 110 |
          BUSY m 40 110, UNREADY m 40 110, UNHEALTHY m 30 90         |
          RAFT_BLOCKED n1-n3 90 110, DOWN n2 90 110                  |
          RAFT_BLOCKED n1-n3 90 110, API_BLOCKED n1-n3 90 110, DOWN n2 90 110 | NO_PATH_TO_A_MAJORITY
          LOSSY n1 90 110                                            |
          LOSSY m 90 110                                             | NO_PATH_TO_A_MAJORITY
          FROZEN m 101 110                                           | UNHEALTHY_HOLDER
          DOWN n1 96 110, FROZEN n2 96 110                           | NO_PATH_TO_A_MAJORITY
          CUT m-n1 90 110, DOWN n2 90 110, CUT n1-n3 90 110          | NO_PATH_TO_A_MAJORITY
          STALLING n3 70 110, DOWN n1 75 78, DOWN n2 95 97           | STALL_WITH_RESTARTS
          STALLING n1 40 110                                         | STALL_OF_MAX_TTL
          STALLING n1 90 110, CHANGING_VOTER n2 85 91                | STALL_WITH_VOTER_CHANGE
          STALLING n1 90 110, TTL_CHANGE g 89 89                     | STALL_WITH_TTL_CHANGE
          STALLING n1 90 110, REVOCATION m 89 89                     | STALL_WITH_REVOCATION
          STARVED m 98 98                                            | STARVED_BY_THE_MACHINE
          STARVED n1 98 98, DOWN n2 90 110                           | STARVED_BY_THE_MACHINE
          """)
  void exemptsOnlyWhatTheManualStates(String faults, KeepsRunning.Exemption expected) {
    ImpairmentLog log = WrittenFaults.parse(faults, 3);
    LostRole.Holder holder = new LostRole.Holder("m", "g", Duration.ofSeconds(5), false);
    LostRole lost = new LostRole(holder, 1, "DEADLINE", 100 * SECOND, Long.MIN_VALUE);

    assertThat(new UptimeChecker(log).findExemption(lost)).isEqualTo(Optional.ofNullable(expected));
  }
}
