package catalog;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;

/** Hangs in services that a {@link RoleListener} starts and stops. */
public final class ListenerHangs {
  public static void main(String[] args) throws InterruptedException {
    switch (args[0]) {
      case "dead-dispatcher" -> Work.withListener(new Dispatcher());
      case "on-passive" -> Work.withListener(new Replicator());
      default -> throw new IllegalArgumentException(args[0]);
    }
  }

  /** Its only thread dies of an exception, and nothing waits for that thread. */
  private static final class Dispatcher implements RoleListener {
    private Thread thread;

    @Override
    public void onActive(Lease lease) {
      thread = Work.background(() -> Work.loop(this::dispatchEvents).run(lease));
    }

    private void dispatchEvents() {
      if (Work.triggered()) {
        throw new IllegalStateException("a handler has failed");
      }
    }

    @Override
    public void onPassive(Cause cause) throws InterruptedException {
      thread.interrupt();
      thread.join();
    }
  }

  /** Its stop takes two monitors in the opposite order of its thread. */
  private static final class Replicator implements RoleListener {
    private final Object context = new Object();
    private final Object connector = new Object();
    private Thread thread;
    private int sent;

    @Override
    public void onActive(Lease lease) {
      thread = Work.background(() -> Work.loop(this::send).run(lease));
    }

    private void send() {
      synchronized (connector) {
        synchronized (context) {
          sent++;
        }
      }
    }

    @Override
    public void onPassive(Cause cause) throws InterruptedException {
      closeConnector();
      thread.join();
    }

    private void closeConnector() throws InterruptedException {
      synchronized (context) {
        Work.raceWith(this::send);
        synchronized (connector) {
          thread.interrupt();
        }
      }
    }
  }
}
