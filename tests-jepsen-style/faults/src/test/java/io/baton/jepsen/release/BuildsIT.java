package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.BuiltRelease;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The checks that run Maven: building the release again, and building other projects against the
 * libraries in the ways that the manual describes.
 */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires(Need.BUILT_RELEASE)
@WithTestbed
final class BuildsIT {
  private static final List<String> CORE = List.of("baton-agent", "baton-fence-jdbc", "baton-grpc");
  private static final String DEPENDENCY =
      "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>";

  private final Page guide = Artifacts.manual("installation", "Java libraries");

  @TempDir Path directory;

  @Test
  void anotherBuildOfTheCommitHasIdenticalArtifacts() throws IOException {
    shell(
        directory,
        "umask 077; TZ=Asia/Tokyo %s/scripts/release --commit %s --out again --build elsewhere"
            .formatted(Checkout.root(), Artifacts.commit()));
    Path again = directory.resolve("again");

    assertThat(checksums(again)).isEqualTo(checksums(BuiltRelease.directory()));
    assertThat(Artifacts.hashes(again, "go"))
        .isEqualTo(Artifacts.hashes(BuiltRelease.directory(), "go"));
    assertThat(libraries(again)).hasSameElementsAs(libraries(BuiltRelease.directory()));
  }

  /** Leaves out the image's last layer, whose class archive depends on the timing of a run. */
  private static String checksums(Path release) {
    String layers = "tar -xOf " + Artifacts.IMAGE + " manifest.json | jq '.[0].Layers[:3]'";
    return shell(release, "grep -v '[.]oci[.]tar$' SHA256SUMS; " + layers);
  }

  /** Returns the names and hashes of the Maven artifacts, without the time of the deployment. */
  private static List<String> libraries(Path release) {
    return Artifacts.hashes(release, "maven '(' -name '*.jar' -o -name '*.pom' ')'")
        .entrySet()
        .stream()
        .map(file -> file.toString().replaceAll("-\\d{8}\\.\\d{6}-\\d+", ""))
        .toList();
  }

  @Test
  void projectsBuildAgainstTheRepositoryOfTheRelease(Testbed testbed) throws Exception {
    createLocalRepository();
    String url = BuiltRelease.directory().toString();

    assertProjectsWork(testbed, guide.blocks("xml").get(0).replace("/srv/baton", url));

    for (String classifier : List.of("sources", "javadoc")) {
      String options = " -DincludeGroupIds=io.baton -DoutputDirectory=%1$s -Dclassifier=%1$s";
      maven("Service", "mvn dependency:copy-dependencies" + options.formatted(classifier));
      assertThat(batonJars("Service/" + classifier)).isEqualTo(CORE);
    }
  }

  @Test
  void projectsBuildAgainstAnInstallationFromAClone(Testbed testbed) throws Exception {
    createLocalRepository();
    shell(directory, "git clone -q --no-checkout " + Checkout.root() + " clone");
    shell(directory, "git -C clone checkout -q --detach " + Artifacts.commit());

    maven("clone", guide.shellCommands().get(0));

    assertProjectsWork(testbed, "");
  }

  private void assertProjectsWork(Testbed testbed, String repositories) throws Exception {
    // An application that uses baton-grpc provides gRPC itself.
    String grpc =
        Files.readString(Checkout.root().resolve("pom.xml"))
            .replaceFirst("(?s).*<grpc.version>(.*?)<.*", "<version>$1</version>");
    String service =
        build(
            "Service",
            repositories,
            dependencies(CORE) + DEPENDENCY.formatted("io.grpc", "grpc-api", grpc));
    assertThat(batonJars("Service/target/dependency")).isEqualTo(CORE);

    List<String> others =
        Artifacts.manual("installation", "Artifacts").code().stream()
            .filter(name -> name.matches("baton-(?!bom).*") && !CORE.contains(name))
            .toList();
    String tools = build("Tools", repositories, dependencies(others));
    assertThat(shell(directory, "java -cp '" + tools + "' service.Tools")).contains("a is active");

    Failover.assertStandbyTakesOver(
        testbed,
        Artifacts.unpack(directory),
        id -> {
          String endpoints = String.join(",", testbed.cluster().endpoints());
          return List.of("java", "-Xmx128m", "-cp", service, "service.Service", endpoints, id);
        });
  }

  /** Leaves out the agent, which the manual's dependencies already contain. */
  private static String dependencies(List<String> libraries) {
    return libraries.stream()
        .filter(library -> !library.equals("baton-agent"))
        .map(library -> DEPENDENCY.formatted("io.baton", library, ""))
        .collect(Collectors.joining());
  }

  /** Builds a project with one class, and returns its class path. */
  private String build(String name, String repositories, String dependencies) throws IOException {
    Path sources = Files.createDirectories(directory.resolve(name + "/src/main/java/service"));
    Files.copy(Artifacts.resource(name + ".java"), sources.resolve(name + ".java"));
    String pom = guide.blocks("xml").get(1);
    Files.writeString(
        directory.resolve(name + "/pom.xml"),
        pom.replaceFirst("</dependencies>\\s*(?=</project>)", dependencies + "$0" + repositories));
    maven(name, "mvn compile dependency:copy-dependencies -DincludeScope=runtime");
    return "%1$s/target/classes:%1$s/target/dependency/*".formatted(directory.resolve(name));
  }

  private List<String> batonJars(String path) {
    String names = shell(directory.resolve(path), "ls baton-*");
    return names.lines().map(jar -> jar.replaceAll("-\\d+\\..*", "")).toList();
  }

  /** Creates a repository without Baton, which links to the user's for all other groups. */
  private void createLocalRepository() {
    shell(
        directory, "mkdir -p local/io; ln -s ~/.m2/repository/io/* local/io; rm -f local/io/baton");
    shell(directory, "find ~/.m2/repository/* -prune ! -name io -exec ln -st local {} +");
  }

  private void maven(String project, String command) {
    String options = " -B -q -ntp -Dmaven.repo.local=" + directory.resolve("local");
    shell(directory.resolve(project), command + options);
  }
}
