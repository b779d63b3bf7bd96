package io.baton.cli.command.group;

import io.baton.files.InvalidSettingsException;
import io.baton.files.YamlText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs the user's editor on a temporary file. */
final class ExternalEditor implements AutoCloseable {
  private final String command;
  private final Path file;
  private boolean kept;

  private ExternalEditor(String command, Path file) {
    this.command = command;
    this.file = file;
  }

  static ExternalEditor open(Map<String, String> environment) {
    String editor = environment.getOrDefault("EDITOR", "vi");
    try {
      return new ExternalEditor(
          environment.getOrDefault("VISUAL", editor), Files.createTempFile("baton-group", ".yaml"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens the text in the editor, blocks until the editor exits, and returns the edited text. */
  String edit(String text) {
    try {
      Files.writeString(file, text);
      int code =
          new ProcessBuilder("/bin/sh", "-c", command + " \"$1\"", "baton", file.toString())
              .inheritIO()
              .start()
              .waitFor();
      if (code != 0) {
        throw new CommandFailure(
            ExitCode.FAILED,
            "the editor (" + command + ") exited with status " + code + "; nothing was changed");
      }
      return read();
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "cannot run the editor (" + command + "): " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
    }
  }

  private String read() {
    try {
      return YamlText.decode(file.toString(), SpecFiles.LIMIT.read(file));
    } catch (InvalidSettingsException e) {
      throw CommandFailure.usage(e.getMessage() + "; your edits were saved in " + keep());
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "cannot read the edited group: " + e.getMessage());
    }
  }

  /** Prevents the temporary file from being deleted on close, and returns its path. */
  Path keep() {
    kept = true;
    return file;
  }

  @Override
  public void close() {
    if (kept) {
      return;
    }
    try {
      Files.deleteIfExists(file);
    } catch (IOException ignored) {
      // A leftover file in the temporary directory is harmless.
    }
  }
}
