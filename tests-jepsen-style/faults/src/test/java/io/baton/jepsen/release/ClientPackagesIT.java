package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.BuiltRelease;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs each client's package with the guide's command, in a project outside the checkout. */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires({Need.BUILT_RELEASE, Need.PYTHON_3_9, Need.NODE, Need.TYPESCRIPT, Need.GO})
@WithTestbed
final class ClientPackagesIT {
  @TempDir Path project;

  @Test
  void theWheelWorksOnTheOldestPython(Testbed testbed) throws Exception {
    shell(project, Checkout.cache().resolve("python-3.9/bin/python") + " -m venv venv");
    shell(project, "source venv/bin/activate; PIP_NO_INDEX=1 " + installation("pip install"));

    assertThat(project.resolve("venv/lib/python3.9/site-packages/baton/py.typed")).exists();
    Path tests = Checkout.root().resolve("client/local/python/tests/test_cancellation.py");
    shell(project, "BATON_LOCAL=1 venv/bin/python " + tests);
    assertFailsOver(testbed, project + "/venv/bin/python " + copy("member.py"));
  }

  @Test
  void theNpmPackageWorksInStrictTypeScript(Testbed testbed) throws Exception {
    shell(project, "npm init -y; npm_config_offline=true " + installation("npm install"));

    Path compiler = Checkout.cache().resolve("typescript-7/node_modules/.bin/tsc");
    shell(project, compiler + " --strict --module nodenext " + copy("member.mts"));
    assertFailsOver(testbed, "node " + project.resolve("member.mjs"));
  }

  @Test
  void theGoModuleWorks(Testbed testbed) throws Exception {
    copy("member.go");
    String environment =
        "export PATH=%s:$PATH GOPATH=$PWD/.go GOFLAGS=-modcacherw CGO_ENABLED=0; "
            .formatted(Checkout.cache().resolve("go/bin"));

    shell(project, environment + "go mod init member; " + installation("go get") + "; go build");

    assertFailsOver(testbed, project.resolve("member").toString());
  }

  private static String installation(String tool) {
    return Artifacts.manual("guides/other-languages", "Installation").shellCommands().stream()
        .filter(command -> command.contains(tool))
        .findFirst()
        .orElseThrow()
        .replace("/srv/baton", BuiltRelease.directory().toString());
  }

  private Path copy(String program) throws IOException {
    return Files.copy(Artifacts.resource(program), project.resolve(program));
  }

  private void assertFailsOver(Testbed testbed, String program) throws InterruptedException {
    Path home = Artifacts.unpack(project);
    String run = "exec %s/bin/baton run jobs --api --member=%s --endpoints=%s -- %s";
    Failover.assertStandbyTakesOver(
        testbed,
        home,
        id -> {
          String endpoints = String.join(",", testbed.cluster().endpoints());
          return List.of("sh", "-c", run.formatted(home, id, endpoints, program));
        });
  }
}
