package io.baton.jepsen.members;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.job.Job;
import io.baton.agent.job.RunResult;
import io.baton.agent.lock.NamedLock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * A member for {@link WitnessedPair}. It prints each event as {@code NANOS EVENT}, and reads these
 * commands:
 *
 * <ul>
 *   <li>{@code work NAME DUE_MILLIS} takes a lock and runs a job, until the next such command.
 *   <li>{@code meddle} opens and closes all files in the state directory, and interrupts the
 *       witness's threads.
 *   <li>{@code segfault} writes to address 0.
 * </ul>
 */
public final class WitnessedMain implements RoleListener {
  static final String GROUP = "service";

  private WitnessedMain() {}

  /**
   * The arguments are the endpoints, the member id, the state directory, and whether to start a
   * witness.
   */
  public static void main(String[] args) throws Exception {
    Path directory = Path.of(args[2]);
    AgentBuilder builder =
        Agent.builder()
            .endpoints(args[0])
            .stateDirectory(directory)
            .group(GROUP)
            .member(args[1])
            .readiness(Readiness.READY)
            .listener(new WitnessedMain());
    Agent agent = builder.crashWitness(Boolean.parseBoolean(args[3])).start();
    ExecutorService workers = Executors.newCachedThreadPool();
    List<Future<?>> work = List.of();
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      String[] words = line.split(" ", -1);
      switch (words[0]) {
        case "work" -> {
          work.forEach(task -> task.cancel(true));
          Instant due = Instant.ofEpochMilli(Long.parseLong(words[2]));
          work =
              List.of(
                  workers.submit(() -> holdLock(agent, words[1])),
                  workers.submit(() -> runJob(agent, words[1], due)));
        }
        case "meddle" -> meddle(directory);
        case "segfault" -> segfault();
        default -> throw new IllegalArgumentException(line);
      }
    }
    System.exit(0);
  }

  @Override
  public void onActive(Lease lease) {
    print("active");
  }

  @Override
  public void onPassive(Cause cause) {
    print("passive");
  }

  private static boolean holdLock(Agent agent, String name) throws InterruptedException {
    NamedLock lock = agent.group(GROUP).locks().lock("lock-" + name);
    lock.lockInterruptibly();
    try {
      printAndBlock("locked " + name);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private static RunResult runJob(Agent agent, String name, Instant due)
      throws InterruptedException {
    Job job = Job.named("job-" + name).maxAttempts(2).retryDelay(Duration.ZERO);
    return agent.group(GROUP).jobs().runOnce(job, due, run -> printAndBlock("running " + name));
  }

  private static void meddle(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.newInputStream(file).close();
      }
    }
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("baton-witness"))
        .forEach(Thread::interrupt);
    print("meddled");
  }

  private static void segfault() throws ReflectiveOperationException {
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    unsafe.getMethod("putAddress", long.class, long.class).invoke(instance.get(null), 0L, 0L);
  }

  private static void printAndBlock(String event) throws InterruptedException {
    print(event);
    new CountDownLatch(1).await();
  }

  private static void print(String event) {
    System.out.println(System.nanoTime() + " " + event);
  }
}
