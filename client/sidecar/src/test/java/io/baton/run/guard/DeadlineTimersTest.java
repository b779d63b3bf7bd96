package io.baton.run.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.baton.run.os.KernelTimer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class DeadlineTimersTest {
  /** Stands for a guard whose loop hangs. */
  static final class HungGuard {
    public static void main(String[] args) throws IOException, InterruptedException {
      new DeadlineTimers(Containment.PID_NAMESPACE).arm(KernelTimer.nowNanos());
      new CountDownLatch(1).await();
    }

    private HungGuard() {}
  }

  @Test
  void theKernelTerminatesAHungFirstProcessOfANamespace() throws Exception {
    assumeTrue(ContainmentTest.hasNamespaces(), "no user namespaces");
    Process namespace =
        new ProcessBuilder(
                "unshare",
                "--map-current-user",
                "--pid",
                "--kill-child",
                "--mount-proc",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                HungGuard.class.getName())
            .start();
    try {
      assertThat(namespace.waitFor(ScriptDirectory.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(namespace.exitValue()).isEqualTo(DeadlineTimers.EXIT_SIGNAL.number());
    } finally {
      namespace.destroyForcibly();
    }
  }
}
