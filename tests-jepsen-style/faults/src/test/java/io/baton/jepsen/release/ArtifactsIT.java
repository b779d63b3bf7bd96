package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.assertJarsAreDocumented;
import static io.baton.jepsen.release.Artifacts.file;
import static io.baton.jepsen.release.Artifacts.hashes;
import static io.baton.jepsen.release.Artifacts.shell;
import static io.baton.jepsen.release.Artifacts.version;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.BuiltRelease;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a release from HEAD, and inspects its artifacts without installing them. */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires(Need.PACKAGING)
@WithTestbed
final class ArtifactsIT {
  private static Path home;

  /** The build is not a declared need, so that other tests run meanwhile. */
  @BeforeAll
  static void buildRelease(@TempDir Path directory) {
    Need.BUILT_RELEASE.install();
    home = Artifacts.unpack(directory);
  }

  @Test
  void theChecksumsCoverEveryFile() {
    assertThat(shell(BuiltRelease.directory(), "sha256sum -c SHA256SUMS").lines())
        .hasSize(8)
        .containsExactlyInAnyOrderElementsOf(
            shell(BuiltRelease.directory(), "ls -I SHA256SUMS -I maven -I go")
                .lines()
                .map(name -> name + ": OK")
                .toList());
  }

  @Test
  void theArchiveHasTheCommitsVersionAndDocumentsItsJars() throws IOException {
    String commit = Artifacts.commit();
    String pom = shell(Checkout.root(), "git show " + commit + ":pom.xml");
    String declared = pom.replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");

    assertThat(shell(home, "bin/baton version")).isEqualTo("baton " + declared);
    assertThat(version())
        .matches(declared.replace("SNAPSHOT", "\\d{14}." + commit.substring(0, 7)));
    assertThat(home.resolve("LICENSE")).isNotEmptyFile();
    assertThat(home.resolve("share/man/man1/baton-group-create.1")).content().contains(".SH");
    assertJarsAreDocumented(home, home);
  }

  @Test
  void thePackageHasTheArchivesProgramsAndTheUnits(@TempDir Path root) throws IOException {
    shell(root, "dpkg-deb -R " + file(Artifacts.DEB) + " . && md5sum --quiet -c DEBIAN/md5sums");
    Path installed = root.resolve("usr/lib/baton/packaged");

    assertThat(root.resolve("DEBIAN/control"))
        .content()
        .contains("\nVersion: " + version().replace('-', '~') + "\n");
    assertThat(hashes(installed, "bin lib recipes")).isEqualTo(hashes(home, "bin lib recipes"));
    for (String unit : List.of("baton-server", "baton-run@")) {
      assertThat(root.resolve("lib/systemd/system/" + unit + ".service"))
          .content()
          .contains("/usr/bin/baton");
    }
    assertThat(root.resolve("usr/share/doc/baton/copyright")).isNotEmptyFile();
    assertJarsAreDocumented(installed, root.resolve("usr/share/doc/baton"));
  }

  @Test
  void theImageIsIntactAndRunsOnItsOwnJava(@TempDir Path root) throws IOException {
    shell(root, "tar -xf " + file(Artifacts.IMAGE));
    shell(root, "jq -r '.[0].Layers[]' manifest.json | xargs -n 1 tar -xzf");
    JsonObject config = Artifacts.imageConfig();

    assertThat(hashes(root, "blobs"))
        .hasSize(6)
        .allSatisfy((path, hash) -> assertThat(path).isEqualTo("blobs/sha256/" + hash));
    assertThat(config.get("User").getAsString()).isEqualTo("10001:10001");
    assertThat(config.get("Labels").toString()).contains(version(), Artifacts.commit());
    assertThat(shell(root, "JAVA_HOME=$PWD/opt/java opt/baton/bin/baton version"))
        .isEqualTo(shell(home, "bin/baton version"));
    assertJarsAreDocumented(root.resolve("opt/baton"), root.resolve("opt/baton"));
  }

  @Test
  void theImagesJavaAcceptsItsClassArchive(@TempDir Path root) {
    shell(root, "tar -xf " + file(Artifacts.IMAGE));
    shell(root, "jq -r '.[0].Layers[]' manifest.json | xargs -n 1 tar --no-same-owner -xzf");
    String inImage =
        "source %s/scripts/release.d/image.sh; in_image $PWD ".formatted(Checkout.root());

    for (String line :
        List.of(
            "/opt/baton/bin/baton server",
            "/opt/baton/bin/baton status",
            "/opt/baton/bin/baton run",
            "/opt/baton/bin/baton proxy")) {
      String options = "env BATON_JAVA_OPTS=-Xlog:class+load ";
      String classes = " --help | grep -E '[.](Main|CommandLine) source'";
      assertThat(shell(root, inImage + options + line + classes).lines())
          .as(line)
          .allMatch(loaded -> loaded.endsWith("source: shared objects file"));
    }
  }

  @Test
  @Requires(Need.KUBERNETES)
  void theChartUsesTheImageOfTheRelease() {
    Path chart = file("baton-chart-" + version() + ".tgz");

    assertThat(shell(home, "helm template baton --kube-version 1.34.0 " + chart).lines())
        .filteredOn(line -> line.strip().startsWith("image:"))
        .isNotEmpty()
        .allMatch(line -> line.endsWith("/baton:" + version()));
  }

  @Test
  void theRepositoryHasEachLibraryOfTheManualWithSourcesAndJavadoc() {
    List<String> libraries =
        Artifacts.manual("installation", "Artifacts").code().stream()
            .filter(name -> name.startsWith("baton-") && !name.equals("baton-bom"))
            .toList();

    assertThat(file("maven/io/baton/baton-bom/*/*.pom")).content().contains(libraries);
    assertThat(libraries).contains("baton-agent");
    for (String library : libraries) {
      String files = "maven/io/baton/" + library + "/*/*";
      assertThat(file(files + ".pom")).content().contains("<licenses>").doesNotContain("<parent>");
      assertThat(entries(files + "[0-9].jar")).anyMatch(name -> name.startsWith("META-INF/"));
      assertThat(entries(files + "-sources.jar")).anyMatch(name -> name.endsWith(".java"));
      assertThat(entries(files + "-javadoc.jar"))
          .anyMatch(name -> name.matches(".*io/baton/.*html"));
    }
  }

  private static List<String> entries(String jar) {
    return shell(home, "unzip -Z1 " + file(jar)).lines().toList();
  }

  @Test
  void aServiceFailsOverWithTheUnpackedArchive(Testbed testbed) throws InterruptedException {
    Failover.assertStandbyTakesOver(
        testbed,
        home,
        id ->
            List.of(
                home.resolve("bin/baton").toString(),
                "run",
                "jobs",
                "--member=" + id,
                "--endpoints=" + String.join(",", testbed.cluster().endpoints()),
                "--",
                "sh",
                "-c",
                "echo active under epoch $BATON_EPOCH; exec sleep 600"));
  }
}
