import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the {@code licenses} directory of a distribution, from its jars and {@code
 * deploy/licenses.txt}. The arguments are the root of the sources and the distribution. Exits with
 * 1 if any license or notice is missing.
 */
final class CollectLicenses {
  private static final String TABLE = "deploy/licenses.txt";
  private static final Pattern NOTICE =
      Pattern.compile("(?i).*(licen[cs]e|notice|copying).*(?<!/|\\.class)|META-INF/DEPENDENCIES");

  private final Path sources;
  private final Path distribution;
  private final List<String> index = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  /** One line of the table. */
  private record Rule(String artifacts, String license, String text) {
    static Rule parse(String line) {
      String[] columns = line.strip().split("\\s+");
      if (columns.length != 3) {
        throw new IllegalArgumentException(TABLE + ": expected three columns: " + line);
      }
      return new Rule(columns[0], columns[1], columns[2]);
    }

    boolean matches(Path jar) {
      return jar.getFileName().toString().matches(artifacts.replace("*", ".*") + "-\\d.*");
    }
  }

  private CollectLicenses(Path sources, Path distribution) {
    this.sources = sources;
    this.distribution = distribution;
  }

  public static void main(String[] args) throws IOException {
    CollectLicenses collector = new CollectLicenses(Path.of(args[0]), Path.of(args[1]));
    collector.collect();
    collector.errors.stream()
        .distinct()
        .forEach(e -> System.err.println("[ERROR] " + TABLE + ": " + e));
    System.exit(collector.errors.isEmpty() ? 0 : 1);
  }

  private void collect() throws IOException {
    List<Rule> rules =
        Files.readAllLines(sources.resolve(TABLE)).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(Rule::parse)
            .toList();
    List<Path> jars;
    try (Stream<Path> files = Files.walk(distribution.resolve("lib"))) {
      jars = files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
    index.add(
        "The libraries in lib/, each with its license, and its license texts and notices in this directory.");
    for (Path jar : jars) {
      add(jar, rules.stream().filter(rule -> rule.matches(jar)).toList());
    }
    // Otherwise a renamed library could silently lose a notice.
    rules.stream()
        .filter(rule -> jars.stream().noneMatch(rule::matches))
        .forEach(
            rule -> errors.add(rule.artifacts() + " matches no jar; correct or remove its line"));
    Files.write(output("INDEX.txt"), index);
  }

  private void add(Path jar, List<Rule> rules) throws IOException {
    List<String> licenses =
        rules.stream().map(Rule::license).filter(id -> !id.equals("-")).toList();
    if (licenses.isEmpty()) {
      errors.add(jar.getFileName() + " has no license; add a line for it");
    }
    index.add("");
    index.add(distribution.relativize(jar).toString().replace(File.separatorChar, '/'));
    index.add("  License: " + String.join(", ", licenses));
    List<String> extracted = extractNotices(jar);
    for (Rule rule : rules) {
      if (!rule.text().equals("jar")) {
        copyText(rule.text());
      } else if (extracted.stream().noneMatch(name -> name.contains("LICENSE"))) {
        errors.add(jar.getFileName() + " contains no license text; name a file with the text");
      }
    }
  }

  private List<String> extractNotices(Path jar) throws IOException {
    String directory = jar.getFileName().toString().replaceFirst("\\.jar$", "/");
    List<String> names = new ArrayList<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (NOTICE.matcher(entry.getName()).matches()) {
          names.add(entry.getName());
          ship(directory + entry.getName(), zip.getInputStream(entry).readAllBytes());
        }
      }
    }
    return names;
  }

  private void copyText(String name) throws IOException {
    Path text = sources.resolve(name);
    if (Files.isRegularFile(text) && Files.size(text) > 0) {
      ship("texts/" + text.getFileName(), Files.readAllBytes(text));
    } else {
      errors.add(name + " is missing, empty or a dangling link");
    }
  }

  private void ship(String name, byte[] content) throws IOException {
    Files.write(output(name), content);
    index.add("    " + name);
  }

  private Path output(String name) throws IOException {
    Path file = distribution.resolve("licenses").resolve(name);
    Files.createDirectories(file.getParent());
    return file;
  }
}
