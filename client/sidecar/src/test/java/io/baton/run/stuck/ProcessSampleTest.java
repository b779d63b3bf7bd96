package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.ThreadState;
import io.baton.run.stuck.ProcessSample.Activity;
import io.baton.run.stuck.ProcessSample.Halted;
import io.baton.run.stuck.ProcessSample.Usage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProcessSampleTest {
  private static final Usage UNUSED = new Usage(0, 0, 0);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # case, thread, state, switches, io before, io after, ticks, written, activity
          frozen disk,                1, D,  0, a,  a,   0,   0, BLOCKED
          NFS retries its server,     1, D,  3, a,  a,   0,   0, BLOCKED
          worker of an idle JVM,      7, D,  0, a,  a,   1,   0, BLOCKED
          worker of a busy JVM,       7, D,  0, a,  a,  50,   0, PARTLY_BLOCKED
          worker of a serving JVM,    7, D,  0, a,  a,   0, 200, PARTLY_BLOCKED
          main thread beside a log,   1, D,  0, a,  a,   0, 200, BLOCKED
          one fsync after another,    1, D,  1, a,  b,   0, 200, IDLE
          the same with hidden files, 1, D,  1, '', '',  0,   0, IDLE
          one long fsync,             1, D, 50, a,  a,   0,   0, IDLE
          SIGSTOP,                    1, T,  0, a,  a,   0,   0, STOPPED
          breakpoint,                 7, t,  9, a,  a,   0,   0, TRACED
          """)
  void aHaltedThreadIsJudgedByWhatHasHappenedSinceThePreviousSample(
      String name,
      int id,
      char state,
      int switches,
      String ioBefore,
      String ioAfter,
      int ticks,
      int written,
      Activity expected) {
    ProcessSample before = sample(new ThreadState(1, id, "", state, 0, "", ""), ioBefore, UNUSED);
    ThreadState later = new ThreadState(1, id, "", state, switches, "", "");

    assertThat(sample(later, ioAfter, new Usage(ticks, 0, written)).since(before))
        .isEqualTo(expected);
  }

  @Test
  void computingAndReadingAreWorkButPollingAndLoggingAreNot() {
    ProcessSample before = new ProcessSample(List.of(), Map.of(1, UNUSED));

    assertThat(using(1, new Usage(20, 0, 0)).since(before)).isEqualTo(Activity.WORKING);
    assertThat(using(1, new Usage(1, 5_000_000, 0)).since(before)).isEqualTo(Activity.WORKING);
    assertThat(using(1, new Usage(2, 4_000, 20_000)).since(before)).isEqualTo(Activity.IDLE);
    assertThat(using(2, new Usage(30, 5_000_000, 0)).since(before)).isEqualTo(Activity.IDLE);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theKernelTellsWhatAProcessHasUsed() {
    Usage own = Usage.of((int) ProcessHandle.current().pid());

    assertThat(List.of(own.cpuTicks(), own.readBytes())).allMatch(count -> count > 0);
    assertThat(Usage.of(Integer.MAX_VALUE)).isEqualTo(UNUSED);
  }

  private static ProcessSample sample(ThreadState thread, String io, Usage usage) {
    return new ProcessSample(List.of(new Halted(thread, io)), Map.of(1, usage));
  }

  private static ProcessSample using(int pid, Usage usage) {
    return new ProcessSample(List.of(), Map.of(pid, usage));
  }
}
