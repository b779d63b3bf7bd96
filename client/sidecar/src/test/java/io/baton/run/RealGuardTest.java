package io.baton.run;

import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.ScriptDirectory;
import io.baton.run.os.InheritedEnvironment;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Provides one guard process for all tests of a class, and a directory for each test. */
@Timeout(120)
abstract class RealGuardTest {
  static GuardClient guard;
  ScriptDirectory scripts;

  @SuppressWarnings("NullAway.Init") // Each test starts its own command.
  SupervisorFixture command;

  @BeforeAll
  static void startGuard() throws Exception {
    guard =
        new GuardClient(InheritedEnvironment.fromLauncher(), Containment.SUBREAPER, "", line -> {});
  }

  @BeforeEach
  void createDirectory(@TempDir Path directory) {
    scripts = new ScriptDirectory(directory);
  }

  @AfterEach
  void stopCommand() {
    command.close();
    guard.disarm();
  }

  @AfterAll
  static void closeGuard() {
    guard.close();
  }
}
