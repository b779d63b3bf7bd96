package io.baton.jepsen.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A program in Python, Node or Go that runs transactions on command.
 *
 * <p>A command is a line of tab-separated fields: the mode, the database's URL, the resource, the
 * epoch, the member, and the steps. The mode is "fenced", or "plain" for one step without the
 * fence. "nested" calls the fence within a fence, and "abandoned" throws while the steps still run.
 * A step is SQL, "commit()" or "rollback()" for the driver's method, "throw", or "pause", which
 * prints "paused" and waits for a line. The prefix "try " ignores a step's error. The response is
 * "ok" and the last step's value, or an error's code and message. The program keeps its connection
 * until the URL changes.
 *
 * <p>With a URL as its second argument, the program instead writes to the ledger once under each
 * grant that Baton offers it, and exits.
 */
final class FenceProgram implements AutoCloseable {
  final ChildProcess process;
  private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();

  FenceProgram(Machine machine, String name, List<String> command) {
    ProcessBuilder builder =
        machine
            .command(name, command)
            .redirectErrorStream(false)
            .redirectError(Redirect.appendTo(machine.log(name).toFile()))
            .redirectInput(Redirect.PIPE)
            .redirectOutput(Redirect.PIPE);
    process = ChildProcess.start(name, builder);
    Thread reader = new Thread(this::readResponses, name);
    reader.setDaemon(true);
    reader.start();
  }

  private void readResponses() {
    try (BufferedReader output = process.process().inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        responses.add(line);
      }
      responses.add("exited");
    } catch (IOException e) {
      responses.add("exited " + e);
    }
  }

  /** Sends a command, and does not wait. */
  FenceProgram send(String mode, FenceSchema schema, long epoch, String member, String... steps)
      throws IOException {
    String head = String.join("\t", mode, schema.url(), FenceSchema.RESOURCE, "" + epoch, member);
    return write(head + "\t" + String.join("\t", steps));
  }

  /** Runs a fenced transaction as the member that holds the epoch, and returns the response. */
  String fenced(FenceSchema schema, long epoch, String... steps)
      throws IOException, InterruptedException {
    return send("fenced", schema, epoch, FenceSchema.memberOf(epoch), steps).response();
  }

  String plain(FenceSchema schema, String step) throws IOException, InterruptedException {
    return send("plain", schema, 0, "-", step).response();
  }

  /** Writes the epoch in a fenced transaction, which stays open until {@link #resume}. */
  void holdOpen(FenceSchema schema, long epoch) throws IOException, InterruptedException {
    assertThat(fenced(schema, epoch, FenceSchema.insert(epoch), "pause")).isEqualTo("paused");
  }

  String resume() throws IOException, InterruptedException {
    return write("").response();
  }

  String response() throws InterruptedException {
    String response = responses.poll(60, TimeUnit.SECONDS);
    assertThat(response).as("the response of %s", process).isNotNull();
    return response;
  }

  private FenceProgram write(String line) throws IOException {
    OutputStream input = process.process().getOutputStream();
    input.write((line + "\n").getBytes(UTF_8));
    input.flush();
    return this;
  }

  @Override
  public void close() {
    process.kill9();
  }
}
