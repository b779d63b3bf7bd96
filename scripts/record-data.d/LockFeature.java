import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import java.time.Duration;

/** Holds a lock with a minimum hold time and a permit of a semaphore, and one more lock per step. */
final class LockFeature implements Feature {
  private Agent agent;

  @Override
  public void join(Members members) throws Exception {
    agent = members.member("tasks", "locker").listener(new Members.NoWork()).start();
    Members.await("locker to be active", () -> !agent.group().leases().isEmpty());
    agent.group().locks().tryLock("daily", Duration.ofDays(2), Duration.ofDays(1)).orElseThrow();
    agent.group().locks().acquire(LockRequest.of("exports").permits(3)).orElseThrow();
  }

  @Override
  public void step(int number) throws Exception {
    lock("released-" + number).close();
    lock("held-" + number);
  }

  private HeldLock lock(String name) throws InterruptedException {
    return agent.group().locks().acquire(LockRequest.of(name)).orElseThrow();
  }
}
