package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnitSetTest {
  private final Map<String, String> units = new HashMap<>();

  private UnitSet of(String... names) throws IOException, InterruptedException {
    return UnitSet.of(
        List.of(names),
        name -> {
          String id = name.contains(".") ? name : name + ".service";
          String state = units.containsKey(id) ? "loaded" : "not-found";
          String text = "Id=%s\nLoadState=%s\n%s".formatted(id, state, units.getOrDefault(id, ""));
          return UnitProperties.parse(text).get(0);
        });
  }

  @Test
  void aServiceIncludesItsTriggersAndOnlyTheEnabledOnesAreStarted() throws Exception {
    units.put("web.service", "TriggeredBy=web.socket web.path\nWants=database.service");
    units.put("web.socket", "Triggers=web.service\nUnitFileState=enabled");
    units.put("web.path", "Triggers=web.service\nUnitFileState=disabled");

    UnitSet set = of("web");

    assertThat(set.all()).containsExactly("web.path", "web.service", "web.socket");
    assertThat(set.started()).containsExactly("web.service", "web.socket");
  }

  @Test
  void aTargetIncludesItsPartsAndWhatTheyTrigger() throws Exception {
    String escaped = "\"db@a\\\\x2db.service\"";
    units.put("app.target", "ConsistsOf=job.timer " + escaped + "\nWants=job.timer network.target");
    units.put("db@a\\x2db.service", "");
    units.put("job.timer", "Triggers=job.service");
    units.put("job.service", "Type=oneshot\nTriggeredBy=job.timer");

    assertThat(of("app.target").all())
        .containsExactly("app.target", "db@a\\x2db.service", "job.service", "job.timer");
  }

  @Test
  void aTargetMustNotStartWorkThatWouldRunWithoutTheLease() throws Exception {
    units.put("app.target", "Wants=web.service");
    units.put("web.service", "");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> of("app.target"))
        .withMessageContaining("add --unit web.service");
    assertThat(of("app.target", "web").all()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "data.mount, Type=ext4, is not a service",
    "job.service, Type=oneshot, name the timer",
    "idle.target, Wants=network.target, has no service",
    "shell.socket, Accept=yes, for each connection",
    "jailed.service, RootDirectory=/srv/jail, set RootDirectoryStartOnly=yes",
    "image.service, RootImage=/srv/web.raw, set RootDirectoryStartOnly=yes",
    "audit.service, RefuseManualStop=yes, on request",
    "baton-run@web.service, Type=notify, part of the supervisor",
    "nginx*.service, Type=simple, not the name of a unit"
  })
  void aUnitThatCannotBeManagedIsRefused(String name, String property, String message) {
    units.put(name, property);

    assertThatIllegalArgumentException().isThrownBy(() -> of(name)).withMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart={ path=x ; argv[]=/etc/init.d/web start ; ignore_errors=no ; }",
        "RootDirectory=/srv/jail\nRootDirectoryStartOnly=yes",
        "RootDirectory=/srv/jail\nBindReadOnlyPaths=/usr:/usr:rbind /run:/run:rbind"
      })
  void anInitScriptAndARootThatDoesNotHideTheLeaseAreAccepted(String properties) throws Exception {
    units.put("web.service", properties);

    assertThat(of("web").all()).containsExactly("web.service");
  }

  @Test
  void aMissingUnitIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> of("ngnix"))
        .withMessageContaining("ngnix.service is not loaded (not-found)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/usr/bin/docker compose up",
        "/bin/sh -c cd /srv && exec docker run web",
        "/etc/init.d/docker start",
        "/usr/bin/podman start web",
        "/usr/sbin/dockerd -H fd://"
      })
  void aUnitThatDrivesContainersIsRefused(String line) {
    units.put("web.service", "ExecStart={ path=x ; argv[]=" + line + " ; ignore_errors=no ; }");

    assertThatIllegalArgumentException().isThrownBy(() -> of("web")).withMessageContaining(line);
  }
}
