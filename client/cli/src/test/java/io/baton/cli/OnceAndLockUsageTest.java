package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
final class OnceAndLockUsageTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          once g n -- true                               | 2   | either --every or --cron
          once g n --every 1h --cron @daily -- true      | 2   | either --every or --cron
          once g n --schedule @daily --every 1h -- true  | 2   | specify --schedule, or else
          once g n --schedule 17 -- true                 | 2   | --schedule: '17' must have 5 fields
          once g n --every 1h --max-run-time 1ms -- true | 2   | --max-run-time: must be between
          once g n --schedule @reboot -- true            | 2   | is not one of @hourly
          once g n --every 5ms -- true                   | 2   | --every: must be at least 1s
          once g n --every 400d -- true                  | 2   | --every: must be between
          once g n --every 1h --time-zone UTC -- true    | 2   | --time-zone needs --cron
          once g n --cron daily -- true                  | 2   | must have 5 fields
          once g n --cron @daily --time-zone X -- true   | 2   | unknown time zone 'X'
          once g n --every 1h --max-attempts 0 -- true   | 2   | --max-attempts: must be at least 1
          once g n --every 1h --max-lateness 1ms -- true | 2   | --max-lateness: must be between
          once g n --every 1h --retry-delay 5 -- true    | 2   | has no unit
          once g n --every 1h -- no-such-program         | 127 | not found in PATH
          once g n --every 1h -c true -- true            | 2   | either -- COMMAND or -c LINE
          once g n --every 1h --max-attempts 2 -c ssh\thost\tjob | 2 | may still be running at the retry
          cron g none.crontab                            | 2   | none.crontab: no such file
          cron g pom.xml --check                         | 2   | pom.xml:1: expected NAME=VALUE
          lock g n --wait 1s --no-wait -- true           | 2   | cannot be used together
          lock g n --create-group none.yaml -- true      | 2   | none.yaml: no such file
          lock g -- echo true                            | 2   | GROUP and NAME before --
          lock g n                                       | 2   | COMMAND
          lock G n -- true                               | 2   | is not a valid name
          lock g n -- ./pom.xml                          | 126 | cannot execute "./pom.xml"
          once g n --every 1h --max-attempts 2 -- env no-such-directory/ssh db1 backup | 2 | ssh hands the work to another host
          once g n --every 1h --max-attempts 2 -c no-such-directory/docker\texec\tdb | 2 | docker hands the work to a container
          run g -- nice no-such-directory/supervisorctl start web | 2 | make the program itself the command
          lock g n ls -l                                 | 2   | put -- before the command
          """)
  void badInputFailsBeforeAnythingIsClaimed(String line, int code, String message)
      throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandRun run =
          CommandRun.withEnvironment(
              Map.of("BATON_ENDPOINTS", "127.0.0.1:" + silent.getLocalPort()), line.split(" ", -1));

      assertThat(run.err()).contains(message).hasLineCount(1);
      assertThat(run.code()).isEqualTo(code);
    }
  }
}
