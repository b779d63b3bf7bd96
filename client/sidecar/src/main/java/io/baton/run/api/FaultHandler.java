package io.baton.run.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A holder's registration of Python's {@code faulthandler}, which writes the stacks into a memory
 * file at a signal. Nothing else in the process can respond while a thread keeps the GIL.
 *
 * @param descriptor the holder's descriptor of the memory file
 * @param thread the identifier of the work's thread, in hexadecimal
 */
record FaultHandler(Signal signal, int descriptor, String thread) {
  private static final Pattern FORMAT =
      Pattern.compile("(3[4-9]|[45][0-9]|6[0-4]):([0-9]{1,9}):([0-9a-f]{1,16})");
  private static final Pattern FRAME =
      Pattern.compile("(?m)^  File \"(?:.*/)?(.*)\", line ([0-9]+) in (.*)$");
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_FRAMES = 20;

  /** Parses {@code SIGNAL:DESCRIPTOR:THREAD}. */
  static FaultHandler parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("must be SIGNAL:FD:THREAD, with a real-time signal");
    }
    Signal signal = new Signal(Integer.parseInt(parts.group(1)));
    return new FaultHandler(signal, Integer.parseInt(parts.group(2)), parts.group(3));
  }

  void trigger(ProcessInfo holder) {
    Descendants.signal(holder, signal);
  }

  /** Returns the work's frames, or an empty string if they cannot be read. */
  String read(ProcessInfo holder) {
    Path file = Path.of("/proc/" + holder.pid() + "/fd/" + descriptor);
    try {
      // Opening any other kind of file could block.
      if (!Files.readSymbolicLink(file).toString().startsWith("/memfd:baton-stacks")) {
        return "";
      }
      try (InputStream dump = Files.newInputStream(file)) {
        return framesIn(new String(dump.readNBytes(MAX_BYTES), ISO_8859_1));
      }
    } catch (IOException goneOrHidden) {
      return "";
    }
  }

  /** Returns the frames of the work's thread in the last dump that has it. */
  String framesIn(String dumps) {
    String latest = "";
    for (String section : dumps.split("(?m)^(?:Current thread|Thread) 0x0*", -1)) {
      latest = section.startsWith(thread + " ") ? section : latest;
    }
    return FRAME
        .matcher(latest)
        .results()
        .limit(MAX_FRAMES)
        .map(frame -> "%s (%s:%s)".formatted(frame.group(3), frame.group(1), frame.group(2)))
        .collect(Collectors.joining(", "));
  }
}
