package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.sun.management.ThreadMXBean;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.runtime.ManualThreads.Behavior;
import io.baton.proto.v1.Cause;
import io.baton.testing.Size;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Injects faults into the clocks, threads, network and logging that the agent depends on. Despite
 * them, a lease must end by its deadline and {@code onPassive} must be called.
 */
@Timeout(120)
class GuardTest {
  private static final int COMBINATIONS = Size.of(30, 1_000);
  private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
  private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.baton.agent");

  @BeforeAll
  static void disableLogging() {
    LOG.setLevel(Level.OFF);
  }

  @AfterAll
  static void close() {
    LOG.setLevel(null);
    NETWORK.closePermanently();
  }

  /** A fault that can be switched on and off. */
  enum Fault {
    CLOCK_IS_UNREADABLE(GuardFixture::clockFails),
    MACHINE_IS_SUSPENDED((world, on) -> world.suspend(on ? 10_000 : 500)),
    MACHINE_IS_PAUSED_BY_ITS_HOST((world, on) -> world.pauseByHost(on ? 10_000 : 500)),
    WALL_CLOCK_IS_SET((world, on) -> world.setWall(on ? 3_600_000 : -3_600_000)),
    STACK_OVERFLOWS(GuardFixture::stackOverflows),
    CALLBACKS_ARE_REFUSED(
        (world, on) -> world.callbacks.behavior(on ? Behavior.REJECTING : Behavior.NORMAL)),
    CALLBACK_THREADS_HANG(
        (world, on) -> world.callbacks.behavior(on ? Behavior.STUCK : Behavior.NORMAL)),
    URGENT_THREADS_HANG(
        (world, on) -> world.urgent.behavior(on ? Behavior.STUCK : Behavior.NORMAL)),
    NO_THREAD_CAN_BE_STARTED((world, on) -> {
      Behavior mood = on ? Behavior.EXHAUSTED : Behavior.NORMAL;
      world.callbacks.behavior(mood);
      world.blocking.behavior(mood);
      world.observers.behavior(mood);
    }),
    IO_IS_REFUSED((world, on) -> world.io.behavior(on ? Behavior.REJECTING : Behavior.NORMAL)),
    IO_HANGS((world, on) -> world.io.behavior(on ? Behavior.STUCK : Behavior.NORMAL)),
    DISK_HANGS((world, on) -> world.blocking.behavior(on ? Behavior.STUCK : Behavior.NORMAL)),
    CLASS_LOADING_FAILS((world, on) -> world.network.broken(on)),
    STREAM_BREAKS((world, on) -> world.network.breakStream()),
    COORDINATORS_ARE_SILENT((world, on) -> {
      if (on) {
        world.coordinator.stopResponding();
      } else {
        world.coordinator.resumeResponding();
      }
    }),
    LISTENER_THROWS((world, on) -> world.listenerThrows = on);

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas are stateless
    private final BiConsumer<GuardFixture, Boolean> effect;

    Fault(BiConsumer<GuardFixture, Boolean> effect) {
      this.effect = effect;
    }

    void set(GuardFixture world, boolean on) {
      effect.accept(world, on);
    }
  }

  private static GuardFixture active(long seed, ThreadFactory log, long bootStepMillis) {
    GuardFixture world = new GuardFixture(seed, NETWORK, new AsyncLog(log), bootStepMillis);
    world.run(100);
    world.grant();
    world.run(100);
    assertThat(world.isActive()).isTrue();
    return world;
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void survivesEachSingleFault(Fault fault) {
    GuardFixture world = active(1, Thread::new, 10);
    fault.set(world, true);
    world.run(5_000);
    world.grant();
    world.run(1_000);
    fault.set(world, false);
    world.run(1_000);
    world.shutDown();
  }

  /** The lease stays valid even if the boot clock has a resolution of one second. */
  @ParameterizedTest
  @ValueSource(longs = {10, 100, 1_000})
  void staysActiveWithoutFaults(long bootStepMillis) {
    GuardFixture world = active(2, Thread::new, bootStepMillis);
    for (int i = 0; i < 20; i++) {
      world.run(500);
      assertThat(world.isActive()).isTrue();
    }
    world.shutDown();
  }

  @Test
  void aHangingLogDoesNotBlockTheAgent() {
    GuardFixture world = active(3, task -> new Thread(() -> {}), 10);
    world.coordinator.stopResponding();
    world.run(5_000);
    world.shutDown();
  }

  /** {@code onPassive} runs on the closing thread, which would have to wait for it anyway. */
  @Test
  void theClosingThreadCallsOnPassiveIfAllOtherThreadsHang() {
    GuardFixture world = active(4, Thread::new, 10);
    world.watchdogHangs = true;
    for (ManualThreads pool : List.of(world.callbacks, world.urgent, world.io, world.blocking)) {
      pool.behavior(Behavior.STUCK);
    }
    world.shutDown();
  }

  /**
   * Once a thread runs the callback, the path to the listener must not allocate. An {@code
   * OutOfMemoryError} there would be mistaken for the return of the listener.
   */
  @Test
  void callingOnPassiveAllocatesNoMemory() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    GuardFixture world = active(6, Thread::new, 10);
    long[] allocatedBytes = new long[2];
    world.urgent.beforeEachTask(() -> allocatedBytes[0] = threads.getCurrentThreadAllocatedBytes());
    world.whenPassive = () -> allocatedBytes[1] = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 3; i++) { // warm-up, to load classes
      world.coordinator.revoke("g", Cause.CAUSE_SWITCHOVER);
      world.run(100);
      world.grant();
      world.run(100);
      assertThat(world.isActive()).isTrue();
    }
    world.coordinator.revoke("g", Cause.CAUSE_SWITCHOVER);
    world.run(100);
    assertThat(allocatedBytes[1] - allocatedBytes[0]).isZero();
    world.shutDown();
  }

  @Test
  void aThrowingLogDoesNotBlockTheAgent() {
    TurboFilter throwing =
        new TurboFilter() {
          @Override
          public FilterReply decide(
              Marker marker, Logger logger, Level level, String line, Object[] with, Throwable t) {
            throw new NoClassDefFoundError("a user's appender");
          }
        };
    LOG.getLoggerContext().addTurboFilter(throwing);
    try {
      GuardFixture world = active(5, Thread::new, 10);
      world.coordinator.stopResponding();
      world.run(5_000);
      world.shutDown();
    } finally {
      LOG.getLoggerContext().getTurboFilterList().remove(throwing);
    }
  }

  @Test
  void survivesRandomCombinationsOfFaults() {
    for (int seed = 0; seed < COMBINATIONS; seed++) {
      try {
        combination(seed);
      } catch (RuntimeException | Error e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static void combination(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    GuardFixture world = active(seed, Thread::new, random.nextInt(4) == 0 ? 1_000 : 10);
    Fault[] all = Fault.values();
    int changes = random.nextInt(2, 8);
    for (int i = 0; i < changes; i++) {
      all[random.nextInt(all.length)].set(world, random.nextInt(3) != 0);
      world.run(random.nextLong(1, 1_500));
      world.grant();
    }
    world.shutDown();
  }
}
