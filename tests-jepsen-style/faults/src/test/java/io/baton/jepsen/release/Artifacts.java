package io.baton.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.testing.BuiltRelease;
import io.baton.testing.Checkout;
import io.baton.testing.Page;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the {@link BuiltRelease}, and the pages of the manual that describe it. */
final class Artifacts {
  static final String ARCHIVE = "baton-*.tar.gz";
  static final String DEB = "baton_*_all.deb";
  static final String IMAGE = "baton-*.oci.tar";

  private Artifacts() {}

  /** Returns the only artifact that matches a shell pattern. */
  static Path file(String pattern) {
    List<String> names = shell(BuiltRelease.directory(), "ls -d " + pattern).lines().toList();
    assertThat(names).hasSize(1);
    return BuiltRelease.directory().resolve(names.get(0));
  }

  static String version() {
    return file(ARCHIVE).getFileName().toString().replaceAll("^baton-|\\.tar\\.gz$", "");
  }

  /** Returns the commit that the release was built from. HEAD may have moved on since. */
  static String commit() throws IOException {
    JsonObject sbom = json(Files.readString(file("baton-" + version() + ".cdx.json")));
    JsonObject baton = sbom.getAsJsonObject("metadata").getAsJsonObject("component");
    return first(baton, "properties").get("value").getAsString();
  }

  /** Unpacks the archive in the directory, and returns the distribution. */
  static Path unpack(Path directory) {
    shell(directory, "tar -xzf " + file(ARCHIVE));
    return directory.resolve("baton-" + version());
  }

  /** Returns the image's user, entry point, and so on. */
  static JsonObject imageConfig() {
    String extract = "tar -xOf " + file(IMAGE) + " ";
    String name = shell(Checkout.root(), extract + "manifest.json | jq -r '.[0].Config'");
    return json(shell(Checkout.root(), extract + name)).getAsJsonObject("config");
  }

  /** Returns the SHA-256 of each file that the arguments of {@code find} select, by its path. */
  static Map<String, String> hashes(Path directory, String selection) {
    // A shell warns if it starts in another machine's root, so only find runs in the directory.
    String find = "find " + selection + " -type f -exec sha256sum {} +";
    return shell(Checkout.root(), "env -C '" + directory.toAbsolutePath() + "' " + find)
        .lines()
        .collect(Collectors.toMap(line -> line.substring(66), line -> line.substring(0, 64)));
  }

  /** Asserts that the SBOM and the license index describe exactly the installed jars. */
  static void assertJarsAreDocumented(Path home, Path documents) throws IOException {
    Map<String, String> jars = hashes(home, "lib -name '*.jar'");
    JsonObject sbom = json(Files.readString(documents.resolve("sbom.cdx.json")));
    Map<String, String> components =
        sbom.getAsJsonArray("components").asList().stream()
            .map(JsonElement::getAsJsonObject)
            .filter(component -> component.has("evidence"))
            .collect(
                Collectors.toMap(
                    Artifacts::location, jar -> first(jar, "hashes").get("content").getAsString()));
    assertThat(components).isNotEmpty().isEqualTo(jars);

    List<String> index = Files.readAllLines(documents.resolve("licenses/INDEX.txt"));
    assertThat(index)
        .filteredOn(line -> line.startsWith("lib/"))
        .containsExactlyInAnyOrderElementsOf(jars.keySet());
    assertThat(index)
        .filteredOn(line -> line.matches(" {4}\\S+"))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(documents.resolve("licenses/" + text.strip())).exists());
  }

  private static String location(JsonObject component) {
    JsonObject occurrence = first(component.getAsJsonObject("evidence"), "occurrences");
    return occurrence.get("location").getAsString().replace("/opt/baton/", "");
  }

  private static JsonObject first(JsonObject parent, String array) {
    return parent.getAsJsonArray(array).get(0).getAsJsonObject();
  }

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  static Page manual(String page, String heading) {
    return Page.of(Checkout.root().resolve("docs/" + page + ".md")).section(heading);
  }

  static Path resource(String name) {
    return Checkout.root()
        .resolve("tests-jepsen-style/faults/src/test/resources/io/baton/jepsen/release/" + name);
  }

  /** Runs a command line on the host, and returns its output. */
  static String shell(Path directory, String line) {
    return Programs.run(directory, List.of("bash", "-eo", "pipefail", "-c", line)).strip();
  }
}
