package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StreamInboxTest implements CoreQueue {
  private static final int SIZE = 100;

  private final Queue<Runnable> coreTasks = new ArrayDeque<>();
  private final List<Integer> handled = new ArrayList<>();
  private int requested = 1;
  private int sent;
  private boolean overloaded;
  private boolean failed;
  private final StreamInbox inbox = new StreamInbox(this, () -> requested++, () -> failed = true);

  @Test
  void aBurstTakesOneTaskOfTheCorePerBatch() {
    send(StreamInbox.MAX_BATCH + 1, true);
    assertThat(coreTasks).hasSize(1);

    coreTasks.remove().run();
    assertThat(handled).hasSize(StreamInbox.MAX_BATCH);

    runCore();
    assertThat(handled).isEqualTo(IntStream.range(0, sent).boxed().toList());
  }

  @Test
  void aSenderIsSlowedWhileAHandlerIsNotDone() {
    send(1, false);
    runCore();
    send(10_000, true);
    runCore();
    assertThat(handled).containsExactly(0);
    assertThat(sent).isBetween(2, StreamInbox.MAX_BYTES / SIZE);

    inbox.done();
    assertThat(handled).as("within the call").containsExactly(0);
    runCore();

    assertThat(handled).hasSize(sent);
    assertThat(requested).isEqualTo(sent + 1);
  }

  @Test
  void aFullCoreQueueFailsTheStream() {
    overloaded = true;
    send(1, true);
    assertThat(failed).isTrue();
  }

  /** Sends up to that many messages, as far as flow control allows. */
  private void send(int count, boolean doneAtOnce) {
    for (int i = 0; i < count && sent < requested; i++) {
      int number = sent++;
      Runnable handler =
          () -> {
            handled.add(number);
            if (doneAtOnce) {
              inbox.done();
            }
          };
      inbox.add(List.of(handler), SIZE);
    }
  }

  private void runCore() {
    while (!coreTasks.isEmpty()) {
      coreTasks.remove().run();
    }
  }

  @Override
  public boolean offer(Runnable work) {
    return !overloaded && coreTasks.add(work);
  }

  @Override
  public void execute(Runnable work) {
    coreTasks.add(work);
  }
}
