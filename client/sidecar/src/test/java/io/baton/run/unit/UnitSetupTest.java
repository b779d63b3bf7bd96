package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the files and the refusals in a directory that stands in for the root file system. */
final class UnitSetupTest {
  private static final Set<String> NGINX = Set.of("nginx.service");

  private final Path root;
  private final UnitLayout web;

  UnitSetupTest(@TempDir Path root) throws IOException {
    this.root = root;
    web = new UnitLayout(root, "web");
    Files.createDirectories(web.unitDirectory());
  }

  @Test
  void aMachineWithoutSystemdIsRefused() {
    assertThatIOException()
        .isThrownBy(() -> SystemdHost.require(web))
        .withMessageContaining("needs systemd");
  }

  @Test
  void aProcessWithoutPrivilegesIsRefused() throws IOException {
    Files.createDirectories(root.resolve("run/systemd/system"));
    Path self = Files.createDirectories(root.resolve("proc/self"));
    Files.writeString(self.resolve("status"), "CapEff:\t0000000000003000\n");

    assertThatIOException()
        .isThrownBy(() -> SystemdHost.require(web))
        .withMessageContaining("needs root");
  }

  @Test
  void aKernelThatCannotKillACgroupIsRefused() {
    Systemctl systemctl = new Systemctl((command, timeout) -> "ControlGroup=/system.slice\n");

    assertThatIOException()
        .isThrownBy(() -> SystemdHost.sliceCgroup(web, systemctl))
        .withMessageContaining("Linux 5.14");
  }

  @Test
  void twoGroupsShareNeitherAUnitNorAMark() throws IOException {
    DropIns other = new DropIns(new UnitLayout(root, "other"));
    int taken = other.mark();

    new DropIns(web).write(NGINX, taken);

    assertThat(new DropIns(web).mark()).isEqualTo(taken);
    assertThat(other.mark()).isNotEqualTo(taken);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> other.requireAvailable(NGINX))
        .withMessageContaining("baton run web --uninstall");
  }

  @Test
  void givingAUnitBackDeletesOnlyTheGroupsOwnFiles() throws IOException {
    DropIns dropIns = new DropIns(web);
    UnitLayout other = new UnitLayout(root, "other");
    dropIns.write(Set.of("nginx.service", "nginx.socket"), 50_001);
    new DropIns(other).write(Set.of("cron.service"), 50_002);
    Path own = Files.createFile(web.dropInFile("nginx.service").resolveSibling("override.conf"));

    dropIns.delete();

    assertThat(dropIns.areIntact(NGINX, 50_001)).isFalse();
    assertThat(web.unitDirectory().resolve("nginx.socket.d")).doesNotExist();
    assertThat(own).exists();
    assertThat(new DropIns(other).areIntact(Set.of("cron.service"), 50_002)).isTrue();
  }

  @Test
  void theSliceOfOneGroupIsNeverBelowThatOfAnother() {
    assertThat(new UnitLayout(root, "web-eu").slice()).isEqualTo("system-baton-web\\x2deu.slice");
  }

  @Test
  void theWatchdogEndsBeforeTheLeaseAndIsNeverDisabled() {
    assertThat(UnitDeadline.watchdogTimeout(Duration.ofSeconds(8))).hasSeconds(5);
    assertThat(UnitDeadline.watchdogTimeout(Duration.ofSeconds(3))).hasMillis(1);
    assertThat(UnitDeadline.watchdogTimeout(Duration.ZERO)).hasMillis(1);
  }

  @Test
  void savedOptionsKeepTheirSpacesAndRefuseQuotes() {
    assertThat(ServiceEnvironment.text(List.of("--unit=a", "--metadata=k=a b"), Map.of("A", "$b")))
        .endsWith("OPTIONS='--unit=a \"--metadata=k=a b\"'\nA='$b'\n");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ServiceEnvironment.text(List.of("--zone=it's"), Map.of()));
  }
}
