package io.baton.cli.command.access;

import io.baton.cli.command.LongDurationConverter;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Option;

/** The options and the errors that all subcommands which issue certificates have in common. */
public final class CaOptions {
  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description = "Directory of the certificate authority. Default: ${DEFAULT-VALUE}.")
  Path ca = Path.of("baton-ca");

  @Option(
      names = "--valid",
      converter = LongDurationConverter.class,
      paramLabel = "DURATION",
      description = "Validity period of a certificate. Default: 365d.")
  Duration valid = Duration.ofDays(365);

  /** Work with the CA, which may fail. */
  public interface Task {
    /** Does the work. */
    void run() throws IOException, GeneralSecurityException;
  }

  public Path directory() {
    return ca;
  }

  /** Returns the time until which a certificate that is issued now is valid. */
  public Instant until() {
    return Instant.now().plus(valid).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the path as the user would type it in the working directory. */
  public static Path shorten(Path path) {
    Path here = Path.of("").toAbsolutePath();
    return path.startsWith(here) && !path.equals(here) ? here.relativize(path) : path;
  }

  /** Runs the task, and turns its failure into an exit code and a message. */
  public void attempt(Task task) {
    try {
      task.run();
    } catch (NoSuchFileException e) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          e.getFile()
              + " is missing; specify the CA directory with --ca, or create a CA: baton certs"
              + " init");
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "cannot issue the certificate: "
              + (e instanceof FileSystemException ? e.toString() : e.getMessage()));
    }
  }
}
