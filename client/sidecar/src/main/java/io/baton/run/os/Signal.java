package io.baton.run.os;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A Linux signal. The numbers are those of x86, ARM, RISC-V, POWER and s390.
 *
 * @param number 1 to 64
 */
public record Signal(int number) {
  /** The highest signal number. */
  public static final int MAX = 64;

  public static final Signal HUP = new Signal(1);
  public static final Signal INT = new Signal(2);
  public static final Signal QUIT = new Signal(3);
  public static final Signal KILL = new Signal(9);
  public static final Signal USR1 = new Signal(10);
  public static final Signal USR2 = new Signal(12);
  public static final Signal TERM = new Signal(15);
  public static final Signal CHLD = new Signal(17);
  public static final Signal CONT = new Signal(18);
  public static final Signal STOP = new Signal(19);
  public static final Signal TSTP = new Signal(20);
  public static final Signal WINCH = new Signal(28);

  private static final int RTMIN = 34;
  private static final String[] NAMES = {
    "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2",
    "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU",
    "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS"
  };

  /** Parses {@code TERM}, {@code SIGTERM}, {@code 15} or {@code SIGRTMIN+3}, in any case. */
  public static Optional<Signal> parse(String text) {
    String name = text.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
    int number = Arrays.asList(NAMES).indexOf(name) + 1;
    if (name.matches("[0-9]{1,2}")) {
      number = Integer.parseInt(name);
    } else if (name.matches("RTMIN(\\+[0-9]{1,2})?")) {
      number = RTMIN + Integer.parseInt("0" + name.replaceAll("[^0-9]", ""));
    } else if (name.matches("RTMAX(-[0-9]{1,2})?")) {
      number = MAX - Integer.parseInt("0" + name.replaceAll("[^0-9]", ""));
    }
    return number >= 1 && number <= MAX ? Optional.of(new Signal(number)) : Optional.empty();
  }

  /** Returns the mask of the signals, in the format of {@code /proc/PID/status}. */
  public static long mask(Signal... signals) {
    long mask = 0;
    for (Signal signal : signals) {
      mask |= 1L << (signal.number - 1);
    }
    return mask;
  }

  /** Sends this signal to a process, if it exists. The caller must know that the PID is current. */
  public void sendTo(int pid) {
    if (pid <= 0) {
      throw new IllegalArgumentException("not the PID of one process: " + pid);
    }
    Libc.kill(pid, number);
  }

  /** Returns whether the mask contains this signal. */
  public boolean isIn(long mask) {
    return (mask & mask(this)) != 0;
  }

  @Override
  public String toString() {
    return number <= NAMES.length ? "SIG" + NAMES[number - 1] : "signal " + number;
  }
}
