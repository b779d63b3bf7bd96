package io.baton.run.os;

import java.io.IOException;
import java.util.List;

/**
 * Blocks signals and executes a program in the same process, as {@code env --block-signal} does.
 * The launcher uses it if {@code env} lacks that option (BusyBox, coreutils before 8.31).
 */
public final class BlockSignalsMain {
  private static final int SIG_BLOCK = 0;

  private BlockSignalsMain() {}

  /**
   * Runs the program. The arguments are a comma-separated list of signal names, then the program's
   * path and its arguments.
   */
  public static void main(String[] args) throws IOException {
    List<String> arguments = List.of(NativeText.exactArguments(args));
    long mask = 0;
    for (String name : arguments.get(0).split(",", -1)) {
      mask |= Signal.mask(Signal.parse(name).orElseThrow());
    }
    // The new program takes the mask of the thread that calls execv.
    Libc.check("sigprocmask", Libc.sigprocmask(SIG_BLOCK, Libc.sigset(mask), null));
    List<String> program = arguments.subList(1, arguments.size());
    Libc.check(
        "cannot execute " + program.get(0),
        Libc.execv(NativeText.cString(program.get(0)), NativeText.cStrings(program)));
  }
}
