package io.baton.prove;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Collects the results in the XML reports of Surefire and Failsafe. */
final class MavenResults {
  private final Map<Check, List<String>> lines = new LinkedHashMap<>();
  private final Map<Check, Duration> classDurations = new LinkedHashMap<>();
  private final Map<String, Duration> methodDurations = new TreeMap<>();

  /** Adds the outcome of the Maven command itself. */
  void addCommand(Outcome outcome) {
    lines.computeIfAbsent(Check.TEST_STEP, key -> new ArrayList<>()).addAll(outcome.problems());
  }

  /** Returns the outcome of each top-level class, and of {@link Check#TEST_STEP}. */
  Map<Check, Outcome> outcomes() {
    Map<Check, Outcome> outcomes = new LinkedHashMap<>();
    lines.forEach((check, ofClass) ->
        outcomes.put(
            check, Outcome.of(ofClass, classDurations.getOrDefault(check, Duration.ZERO))));
    return outcomes;
  }

  /** Returns the duration of each test method, summed over its arguments. */
  Map<String, Duration> methodDurations() {
    return methodDurations;
  }

  /** Returns the reports of a built module. */
  static List<Path> reportsOf(Path module) throws IOException {
    try (Stream<Path> files = Files.walk(module.resolve("target"), 2)) {
      return files.filter(path -> path.toString().matches(".*-reports/TEST-.*\\.xml")).toList();
    }
  }

  void read(Path module, Path report) throws IOException {
    Element suite;
    try {
      suite =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(report.toFile())
              .getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read " + report, e);
    }
    Check named = Check.runByMaven(module, suite.getAttribute("name").split("\\$", -1)[0]);
    Check check = named.isCompiled() ? named : Check.TEST_STEP;
    List<String> ofClass = lines.computeIfAbsent(check, key -> new ArrayList<>());
    NodeList tests = suite.getElementsByTagName("testcase");
    for (int i = 0; i < tests.getLength(); i++) {
      Element test = (Element) tests.item(i);
      ofClass.add(line(test));
      String seconds = test.getAttribute("time").replace(",", "");
      if (!seconds.isEmpty()) {
        Duration duration = Duration.ofMillis(Math.round(Double.parseDouble(seconds) * 1_000));
        String method = test.getAttribute("name").split("[(\\[]", -1)[0];
        classDurations.merge(check, duration, Duration::plus);
        methodDurations.merge(check.name() + "#" + method, duration, Duration::plus);
      }
    }
  }

  private static String line(Element test) {
    String name = test.getAttribute("name");
    for (String kind : List.of("failure", "error", "skipped")) {
      if (test.getElementsByTagName(kind).item(0) instanceof Element problem) {
        String status = kind.equals("skipped") ? Outcome.SKIPPED : Outcome.FAILED;
        return Outcome.line(status, name + ": " + problem.getAttribute("message"));
      }
    }
    return Outcome.line(Outcome.PASSED, name);
  }
}
