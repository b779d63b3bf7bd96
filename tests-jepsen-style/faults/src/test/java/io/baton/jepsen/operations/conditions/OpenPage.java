package io.baton.jepsen.operations.conditions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.operations.BrowserScripts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The status page in a Chromium that stays open, and is never reloaded. */
final class OpenPage {
  /** An entry in the page's list of problems. */
  record Problem(
      String level, String code, String text, String advice, String command, String footer) {}

  /** A row of the page's table. */
  record Row(String level, String name) {}

  /**
   * What the page shows.
   *
   * @param level the level of the headline
   * @param faults the script errors and the disagreements since the previous look
   */
  record View(
      String headline,
      String level,
      List<Problem> problems,
      List<Row> rows,
      List<String> timeline,
      List<String> faults) {}

  private final Machine machine;
  private final Writer requests;
  private final BufferedReader views;
  private final List<String> faults = new ArrayList<>();

  /** Opens the page, and signs in. The browser ends with its machine. */
  OpenPage(Machine machine, String origin, Path token) {
    this.machine = machine;
    List<String> command = new ArrayList<>(BrowserScripts.install(machine));
    command.addAll(List.of("node", "viewer.js", origin, token.toString()));
    ProcessBuilder builder =
        machine
            .command("viewer", command)
            .redirectInput(ProcessBuilder.Redirect.PIPE)
            .redirectOutput(ProcessBuilder.Redirect.PIPE)
            .redirectErrorStream(false)
            .redirectError(machine.log("viewer").toFile());
    Process process = ChildProcess.start("viewer", builder).process();
    requests = process.outputWriter(UTF_8);
    views = process.inputReader(UTF_8);
  }

  View look() throws IOException {
    return request("");
  }

  void saveScreenshot(Path file) throws IOException {
    var _ = request(file.toString());
  }

  /** Returns the faults that the page has had since the previous call. */
  List<String> takeFaults() throws IOException {
    var _ = look();
    List<String> taken = List.copyOf(faults);
    faults.clear();
    return taken;
  }

  private View request(String line) throws IOException {
    requests.write(line + "\n");
    requests.flush();
    String json = views.readLine();
    if (json == null) {
      throw new IOException("the browser has exited: " + machine.readLog("viewer"));
    }
    View view = new Gson().fromJson(json, View.class);
    faults.addAll(view.faults());
    return view;
  }
}
