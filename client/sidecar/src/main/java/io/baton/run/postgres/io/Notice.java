package io.baton.run.postgres.io;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A warning that the probe reports, but that other work finds. It is kept in the recipe's
 * directory, because that work may run in another process. Each start of the server clears it.
 */
public enum Notice {
  /** How a standby differs from its primary. */
  DIFFERENCES,
  /** Why another program's slot would not move with the role. */
  SLOTS,
  /** Which slots and subscriptions are lost, stalled or ahead. */
  CONSUMERS,
  /** Why no local {@code pg_receivewal} could connect. */
  LOCAL_STANDBY,
  /** Why the recipe could not log in again. */
  OWN_LOGIN,
  /** Which transaction of the primary may keep a standby from accepting connections. */
  OPEN_TRANSACTION;

  /** Returns the text, or an empty string. */
  public String read(Path directory) throws IOException {
    return StateFiles.readLine(file(directory));
  }

  /** Sets the text. An empty one clears the notice. */
  public void write(Path directory, String text) throws IOException {
    if (!text.equals(read(directory))) {
      StateFiles.write(file(directory), text + "\n");
    }
  }

  private Path file(Path directory) {
    return directory.resolve("notice-" + name().toLowerCase(Locale.ROOT));
  }
}
