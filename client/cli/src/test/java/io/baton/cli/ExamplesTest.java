package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Verifies that the CLI can parse every {@code baton} command line in the shipped examples. */
class ExamplesTest {
  private static final Path EXAMPLES = Path.of("../../deploy/src/main/dist/examples");
  private static final String BATON = "/opt/baton/bin/baton";
  private static final String OPTIONS = "Environment=OPTIONS=";
  private static final String COPIED_BATON = "/baton/bin/baton";

  static List<List<String>> lines() throws IOException {
    List<List<String>> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      for (Path file : files.sorted().toList()) {
        if (file.toString().endsWith(".yaml")) {
          new Load(LoadSettings.builder().build())
              .loadAllFromString(Files.readString(file))
              .forEach(object -> collectCommandLines(object, lines));
        } else {
          List<String> unit = Files.readAllLines(file);
          unit.stream()
              .filter(line -> line.contains(BATON) && !line.contains(BATON + " server"))
              // The launcher handles these steps itself.
              .filter(line -> !line.contains(BATON + " --systemd "))
              .map(line -> line.replace("$OPTIONS", defaultOptions(unit)))
              .map(line -> List.of(line.substring(line.indexOf(BATON)).split(" ")))
              .forEach(lines::add);
        }
      }
    }
    assertThat(lines).hasSize(10);
    return lines;
  }

  private static String defaultOptions(List<String> unit) {
    return unit.stream()
        .filter(line -> line.startsWith(OPTIONS))
        .map(line -> line.substring(OPTIONS.length()))
        .findFirst()
        .orElse("");
  }

  private static void collectCommandLines(Object part, List<List<String>> lines) {
    if (part instanceof Map<?, ?> map) {
      // The entry point of Baton's image is the launcher. The server has its own parser.
      if (map.get("args") instanceof List<?> args && !args.contains("server")) {
        lines.add(Stream.concat(Stream.of(BATON), args.stream().map(String::valueOf)).toList());
      }
      map.values().forEach(value -> collectCommandLines(value, lines));
    } else if (part instanceof List<?> list && list.contains(COPIED_BATON)) {
      lines.add(list.stream().map(String::valueOf).toList());
    } else if (part instanceof List<?> list) {
      list.forEach(value -> collectCommandLines(value, lines));
    }
  }

  @ParameterizedTest
  @MethodSource("lines")
  void theCommandLineIsValid(List<String> line) {
    String[] arguments = line.subList(1, line.size()).toArray(String[]::new);
    assertThat(
            BatonCommand.commandLine(ProcessStreams.ofThisProcess(), arguments)
                .parseArgs(arguments)
                .subcommand())
        .isNotNull();
  }
}
