package io.baton.jepsen.supervised;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * One start of the test command, as the command recorded it.
 *
 * @param number its position among the group's starts, from 0
 * @param pid of the main process, in that process's own PID namespace
 * @param alone whether every process of earlier instances had exited
 */
public record CommandInstance(
    int number, Instant started, String member, long epoch, long pid, boolean alone) {
  /** Parses a line that {@code command.sh} wrote. */
  static CommandInstance parse(int number, String line) {
    String[] words = line.split(" ", -1);
    return new CommandInstance(
        number,
        parseTime(words[0]),
        words[1],
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        words[4].equals("alone"));
  }

  /** Parses bash's {@code EPOCHREALTIME}, which has a decimal comma in some locales. */
  static Instant parseTime(String text) {
    BigDecimal seconds = new BigDecimal(text.strip().replace(',', '.'));
    return Instant.ofEpochSecond(0, seconds.movePointRight(9).longValueExact());
  }
}
