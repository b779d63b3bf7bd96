package io.baton.run.cron;

import io.baton.run.MonotonicDeadline;
import io.baton.run.os.NativeText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Mails the output of finished runs as cron does, and prints it if mail fails or is too slow. It
 * has its own thread, so that no job waits for a mailer or for the reader of a log. Thread-safe.
 */
public final class OutputDelivery implements AutoCloseable {
  /** The mailer that cron uses. */
  public static final Path SENDMAIL = Path.of("/usr/sbin/sendmail");

  /** Is reached only if nobody reads standard output. */
  private static final int MAX_WAITING = 20_000;

  /** How long output may wait for its turn to be mailed, and then for the mailer. */
  private static final long TIMEOUT_SECONDS = 60;

  /** An address must not look like an option, or end a header. */
  private static final Pattern ADDRESS = Pattern.compile("\\w[\\w@!:%.+=/-]*");

  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING));
  private final Path sendmail;
  private final String host;
  private final PrintStream out;
  private final Consumer<String> log;

  public OutputDelivery(Path sendmail, String host, PrintStream out, Consumer<String> log) {
    this.sendmail = sendmail;
    this.host = host;
    this.out = out;
    this.log = log;
  }

  /** Delivers the output of a process that has ended, and then closes the process. */
  void submit(LineProcess process, boolean failed) {
    MonotonicDeadline lastMail = MonotonicDeadline.after(Duration.ofSeconds(TIMEOUT_SECONDS));
    try {
      thread.execute(() -> deliver(process, failed, lastMail));
    } catch (RejectedExecutionException e) {
      process.close();
      log.accept("dropped the output of " + process.line() + ", because earlier output is stuck");
    }
  }

  private void deliver(LineProcess process, boolean failed, MonotonicDeadline lastMail) {
    CrontabLine line = process.line();
    String mailTo = line.variables().getOrDefault("MAILTO", line.user().name());
    List<String> recipients = List.of(mailTo.split("[,\\s]+", 0));
    try (process) {
      if (mailTo.isEmpty() || process.output().available() == 0) {
        return;
      }
      if (Files.isExecutable(sendmail)
          && lastMail.remaining().isPositive()
          && !recipients.isEmpty()
          && recipients.stream().allMatch(ADDRESS.asMatchPredicate())) {
        try {
          mail(recipients, header(line, recipients, failed), process.output());
          return;
        } catch (IOException e) {
          log.accept("cannot mail the output of " + line + ": " + e.getMessage());
        }
      }
      print(line.job() + ": ", new BufferedInputStream(process.output()));
    } catch (IOException e) {
      log.accept("cannot deliver the output of " + line + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String header(CrontabLine line, List<String> recipients, boolean failed) {
    Map<String, String> variables = line.variables();
    String from = variables.getOrDefault("MAILFROM", "");
    return """
    From: %s
    To: %s
    Subject: Cron <%s@%s> %s%s
    MIME-Version: 1.0
    Content-Type: %s
    Content-Transfer-Encoding: %s

    """
        .formatted(
            ADDRESS.matcher(from).matches() ? from : "root (Cron Daemon)",
            String.join(",", recipients),
            line.user().name(),
            host,
            line.command(),
            failed ? " (failed)" : "",
            variables.getOrDefault("CONTENT_TYPE", "text/plain; charset=UTF-8"),
            variables.getOrDefault("CONTENT_TRANSFER_ENCODING", "8bit"));
  }

  private void mail(List<String> recipients, String header, InputStream body)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(sendmail.toString(), "-FCronDaemon", "-i", "-B8BITMIME", "-oem"));
    command.addAll(recipients);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().keySet().retainAll(List.of("PATH", "HOME"));
    Process mailer = builder.start();
    var _ =
        mailer
            .onExit()
            .completeOnTimeout(mailer, TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .thenAccept(each -> each.toHandle().destroyForcibly());
    try (OutputStream message = mailer.getOutputStream()) {
      message.write(NativeText.encode(header));
      body.transferTo(message);
    }
    if (mailer.waitFor() != 0) {
      throw new IOException(sendmail + " exited with status " + mailer.exitValue());
    }
  }

  private void print(String prefix, InputStream output) throws IOException {
    int previous = '\n';
    for (int next = output.read(); next >= 0; next = output.read()) {
      if (previous == '\n') {
        out.print(prefix);
      }
      out.write(next);
      previous = next;
    }
    if (previous != '\n') {
      out.println();
    }
    out.flush();
  }

  /** Waits a limited time for the output that has been submitted. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(3 * TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        log.accept("dropped the output of the last runs, because its delivery is stuck");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
