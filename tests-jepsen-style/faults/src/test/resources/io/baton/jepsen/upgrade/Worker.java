import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Grant;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.LocksUnavailableException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A service with a role, slots, two locks and a job, which records its work for WorkJournal. The
 * arguments are the endpoints, the member id and the journal's file.
 */
public class Worker {
  private static String member;
  private static FileOutputStream journal;

  public static void main(String[] args) throws IOException, InterruptedException {
    member = args[1];
    journal = new FileOutputStream(args[2], /* append= */ true);
    builder(args[0], "orders").runPerSlot(lease -> serve("slot-" + lease.slot(), lease)).start();
    GroupHandle group = builder(args[0], "service").start().group();
    group
        .jobs()
        .schedule(
            Job.named("tick"),
            Schedule.fixedRate(Duration.ofSeconds(1)),
            run -> record("job", run.dueTime().toEpochMilli(), "run"));
    new Thread(() -> lockRepeatedly(group, "kept-lock", /* keep= */ true)).start();
    new Thread(() -> lockRepeatedly(group, "turns", /* keep= */ false)).start();
    group.runWhileActive(lease -> serve("role", lease));
  }

  private static AgentBuilder builder(String endpoints, String group) {
    return Agent.builder()
        .endpoints(endpoints)
        .group(group)
        .member(member)
        .settleTime(Duration.ofSeconds(2))
        .readiness(Readiness.READY);
  }

  private static void serve(String resource, Lease lease) throws InterruptedException {
    work(resource, lease, () -> !lease.isReleaseRequested());
  }

  private static void lockRepeatedly(GroupHandle group, String name, boolean keep) {
    LockRequest request = LockRequest.of(name).waitTimeout(LockRequest.FOREVER);
    try {
      while (true) {
        try (HeldLock lock = group.locks().acquire(request).orElseThrow()) {
          work(name, lock, () -> keep);
        } catch (LocksUnavailableException e) {
          e.printStackTrace();
          Thread.sleep(500);
        }
      }
    } catch (InterruptedException e) {
      e.printStackTrace();
    }
  }

  private static void work(String resource, Grant grant, BooleanSupplier goesOn)
      throws InterruptedException {
    record(resource, grant.epoch(), "start");
    try {
      do {
        record(resource, grant.epoch(), "work");
        Thread.sleep(500);
      } while (grant.isValid() && goesOn.getAsBoolean());
    } finally {
      record(resource, grant.epoch(), "stop");
    }
  }

  /** Appends the line with one write, which an interrupt cannot abort. */
  private static void record(String resource, long number, String action) {
    String line =
        System.currentTimeMillis() + " " + resource + " " + member + " " + number + " " + action;
    try {
      journal.write((line + "\n").getBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
