package io.baton.run.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Collects the standard output of a recipe's action, and logs its standard error line by line. Each
 * stream is written by one thread of an {@link OutputRelay}. A stalled log delays no action.
 */
final class ActionOutput {
  private static final int MAX_LINE_BYTES = 512;
  private static final int KEPT_LINES = 16;

  private final GuardRequest.RunAction action;
  private final GuardLog log;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
  private final Deque<String> lastLines = new ArrayDeque<>();
  private boolean truncated;

  ActionOutput(GuardRequest.RunAction action, GuardLog log) {
    this.log = log;
    this.action = action;
  }

  synchronized void onOutput(byte[] bytes, int count) {
    int room = ActionResult.MAX_OUTPUT_BYTES - output.size();
    output.write(bytes, 0, Math.min(count, room));
    truncated |= count > room;
  }

  void onError(byte[] bytes, int count) {
    for (int i = 0; i < count; i++) {
      if (bytes[i] == '\n' || bytes[i] == '\r') {
        endLine();
      } else if (partialLine.size() < MAX_LINE_BYTES) {
        partialLine.write(bytes[i]);
      }
    }
    if (count == 0) {
      endLine();
    }
  }

  private void endLine() {
    String line = PlainText.of(partialLine.toString(UTF_8));
    partialLine.reset();
    if (line.isEmpty()) {
      return;
    }
    remember(line);
    if (!action.mutedLines().contains(line)) {
      log.println(action.logPrefix() + line);
    }
  }

  private synchronized void remember(String line) {
    if (lastLines.size() == KEPT_LINES) {
      lastLines.removeFirst();
    }
    lastLines.addLast(line);
  }

  synchronized ActionResult result(ProgramExit exit) {
    return new ActionResult(
        new ProgramExit(exit.status(), exit.reason(), List.copyOf(lastLines)),
        output.toString(UTF_8),
        truncated);
  }
}
