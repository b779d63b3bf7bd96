package io.baton.cli.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.bundle.NewCluster;
import io.baton.cli.bundle.Renewal;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.operator.internal.CommandFailure;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Installs bundles below a temporary root. InstallationIT covers owners and systemd. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class InstallationTest {
  private static final Instant LATER = Instant.parse("2999-01-01T00:00:00Z");
  private static final String USER = System.getProperty("user.name");
  private static final Workload NOTHING = new Workload(List.of(), List.of(), List.of(), "");

  @TempDir Path desk;
  @TempDir Path root;
  private final List<String> notices = new ArrayList<>();
  private CaDirectory ca;
  private InstallTarget target;

  @BeforeEach
  void createCaAndProgram() throws Exception {
    ca = newCa("ca");
    target = new InstallTarget(root, false, Duration.ZERO);
    Files.createDirectories(root.resolve("bin"));
    InstallTarget.setMode(Files.createFile(root.resolve("bin/work")), "rwx------");
  }

  @Test
  void aRenewalReplacesTheCertificateAndKeepsTheEditedConfiguration() throws Exception {
    Bundle first = coordinator(ca, "prod", "n1");
    assertThat(install(first)).contains("were installed");
    assertThat(mode("etc/baton/tls/tls.key")).isEqualTo("rw-r-----");
    assertThat(mode("var/backups/baton")).isEqualTo("rwx------");
    assertThat(install(first)).contains("are unchanged");
    append("etc/baton/baton.yaml", "log: {format: json}\n");
    Bundle second = coordinator(ca, "prod", "n1");

    assertThat(install(second)).contains("were replaced");

    assertThat(root.resolve("etc/baton/baton.yaml")).content().endsWith("{format: json}\n");
    assertThat(root.resolve("etc/baton/tls/tls.crt")).hasContent(second.file("tls.crt"));
    assertThat(mode("etc/baton/tls/tls.key")).isEqualTo("rw-r-----");
  }

  @Test
  void onlyTheFirstInstallationOfANewClustersBundleOrdersTheBootstrap() throws Exception {
    Bundle bundle = newClustersBundle();
    Path order = root.resolve("var/lib/baton/baton.bootstrap");
    assertThat(bundle.bootstrapUntil()).isBetween(Instant.now(), Instant.now().plusSeconds(3_600));
    assertThat(install(bundle)).doesNotContain("baton cluster bootstrap");
    assertThat(order).exists();
    assertThat(mode("var/lib/baton")).isEqualTo("rwx------");

    DurableFiles.deleteTree(root.resolve("var/lib/baton"));

    assertThat(install(bundle)).contains("restored", "baton cluster bootstrap");
    assertThat(order).doesNotExist();
  }

  @Test
  void aMachineThatIsInstalledAgainGetsNoOrderToBootstrap() throws Exception {
    Bundle fresh = newClustersBundle();
    Bundle expired = fresh.bootstrappingUntil(Instant.now().minusSeconds(1));
    Bundle renewed = coordinator(new CaDirectory(desk.resolve("new/ca")), "prod", "n1");
    for (Bundle each : List.of(expired, renewed, fresh)) {
      DurableFiles.deleteTree(root.resolve("etc"));
      if (each.equals(fresh)) {
        Files.createFile(root.resolve("var/backups/baton/prod-n1-1f-20270101T000000Z.backup"));
      }

      assertThat(install(each)).contains("restored", "baton cluster bootstrap");
      assertThat(root.resolve("var/lib/baton/baton.bootstrap")).doesNotExist();
    }
  }

  @Test
  void aUserWithAFloatingIpGetsTheCapabilitiesForIt() throws Exception {
    List<String> options = List.of("--ip=192.0.2.10/24", "--dev=eth0");
    install(service("web"), new Workload(List.of("work"), List.of(), options, USER), false);
    install(service("web"), NOTHING, false);
    install(service("plain"), new Workload(List.of("work"), List.of(), List.of(), USER), false);

    assertThat(dropIn("web")).content().contains("AmbientCapabilities=CAP_NET_ADMIN CAP_NET_RAW");
    assertThat(dropIn("plain")).content().doesNotContain("Capabilities");
  }

  @Test
  void theUnitRunsTheServiceFileAndOnlyReplaceChangesIt() throws Exception {
    Path file = root.resolve("etc/baton/services/web.yaml");
    Path environment = root.resolve("etc/baton/web.env");
    install(service("web"), command("work", "old"), false);
    assertRefused("--replace", () -> install(service("web"), described("one", List.of()), false));

    install(service("web"), described("one", List.of("--zone=a b"), "--ip=192.0.2.10/24"), true);
    install(service("web"), described("one", List.of(), "--ip=192.0.2.10/24"), false);
    install(service("web"), NOTHING, false);

    assertThat(file).hasContent("one");
    assertThat(dropIn("web")).content().contains("User=" + USER, "CAP_NET_ADMIN");
    assertThat(environment)
        .content()
        .contains(
            "COMMAND=''",
            "OPTIONS='--file=/etc/baton/services/web.yaml --http=0.0.0.0:7080 \"--zone=a b\"'");
    assertRefused("--replace", () -> install(service("web"), described("two", List.of()), false));

    install(service("web"), described("two", List.of(), "--http=0.0.0.0:80"), true);
    assertThat(file).hasContent("two");
    assertThat(dropIn("web")).content().doesNotContain("CAP_NET_ADMIN");
    assertThat(environment).content().contains("--zone=a b").doesNotContain("--http");

    install(service("web"), command("work", "again"), true);
    assertThat(file).doesNotExist();
    assertThat(environment).content().doesNotContain("--file");
  }

  @Test
  void aRenewedBundleKeepsItsServiceFileInAFormatOfItsOwn() throws Exception {
    String text = "group: web\nrun: {command: [work, '\"\\\u00e9']}\n";
    ca.record(Issuance.ofService("prod", "web", List.of(), false).withServiceFile(text));

    Path renewed = new Renewal(ca, LATER).renew(ca.records().getFirst());

    assertThat(renewed).content(StandardCharsets.UTF_8).contains("\"baton-bundle\": \"1.2\"");
    assertThat(service("plain").toJson()).contains("\"baton-bundle\": \"1\"");
    try (InputStream in = Files.newInputStream(renewed)) {
      assertThat(Bundle.read(in).serviceFile()).isEqualTo(text);
    }
  }

  private static Workload described(String text, List<String> options, String... fileOptions) {
    return new Workload(List.of("work"), List.of(), options, USER, text, List.of(fileOptions));
  }

  private Path dropIn(String group) {
    return root.resolve("etc/systemd/system/baton-run@" + group + ".service.d/baton-user.conf");
  }

  private Bundle newClustersBundle() throws Exception {
    ClusterLayout layout = new ClusterLayout("prod", CoordinatorHost.parse(List.of("n1")), true);
    NewCluster.write(layout, List.of(), desk.resolve("new/ca"), LATER, LATER);
    try (InputStream in = Files.newInputStream(desk.resolve("new/coordinator-n1.bundle"))) {
      return Bundle.read(in);
    }
  }

  @Test
  void replacingTheListOfCoordinatorsKeepsOtherEdits() throws Exception {
    install(coordinator(ca, "prod", "n1"));
    append("etc/baton/baton.yaml", "log: {format: json}\n");
    Bundle moved = coordinator(ca, "prod", "n1:7100");
    assertThat(install(moved)).contains("add --replace");

    install(moved, true);

    assertThat(root.resolve("etc/baton/baton.yaml"))
        .hasContent(moved.file("baton.yaml") + "log: {format: json}\n");
    assertThat(mode("etc/baton/baton.yaml")).isEqualTo("rw-r-----");
  }

  @Test
  void anInterruptedRenewalLeavesUsableCredentialsAndCanBeRepeated() throws Exception {
    Bundle first = coordinator(ca, "prod", "n1");
    install(first);
    Bundle second = coordinator(ca, "prod", "n1");
    Path tls = root.resolve("etc/baton/tls");
    // The renewal fails at the key, after it has written the certificate's file.
    Files.move(tls.resolve("tls.key"), desk.resolve("key"));
    Files.createDirectory(tls.resolve("tls.key"));
    assertThatThrownBy(() -> install(second)).isInstanceOf(IOException.class);
    Files.delete(tls.resolve("tls.key"));

    for (Bundle each : List.of(first, second)) {
      Files.writeString(tls.resolve("tls.key"), each.file("tls.key"));
      try (Credentials credentials = Credentials.in(tls)) {
        assertThat(credentials.keys().ownName()).isEqualTo("coordinator-n1");
      }
    }
    install(second);
    assertThat(tls.resolve("tls.crt")).hasContent(second.file("tls.crt"));
  }

  @Test
  void aBundleThatCannotWorkHereChangesNothing() throws Exception {
    Bundle own = coordinator(ca, "prod", "n1");
    Bundle other = coordinator(ca, "prod", "n2");
    assertRefused(
        "is for the host 203.0.113.77", () -> install(coordinator(ca, "prod", "203.0.113.77")));
    assertRefused("tll", () -> install(with(own, "baton.yaml", own.file("baton.yaml") + "tll: 1")));
    assertRefused("does not match", () -> install(with(own, "tls.key", other.file("tls.key"))));
    Issuance expired = Issuance.ofService("prod", "jobs", List.of(), false);
    assertRefused(
        "expired", () -> install(ca.withCertificate(expired, Instant.EPOCH), NOTHING, false));
    DataDirectory.open(root.resolve("var/lib/baton"), "earlier", "n1").close();
    assertRefused("belongs to coordinator n1 of cluster earlier", () -> install(own));
  }

  @Test
  void anotherClustersOrCoordinatorsBundleChangesNothing() throws Exception {
    install(coordinator(ca, "prod", "n1"));
    CaDirectory foreign = newCa("foreign");

    assertRefused("is for coordinator n1 of", () -> install(coordinator(ca, "prod", "n2")));
    assertRefused("of cluster prod, but", () -> install(coordinator(foreign, "test", "n1")));
    assertRefused("is from another CA", () -> install(coordinator(foreign, "prod", "n1")));
  }

  @Test
  void theStepsOfACaRotationAreAcceptedOnlyInOrder() throws Exception {
    install(coordinator(ca, "prod", "n1"));
    newCa("next");
    Path directory = desk.resolve("ca");
    String next = Files.readString(desk.resolve("next/ca.crt"));
    Files.writeString(directory.resolve("ca.crt"), next, StandardOpenOption.APPEND);
    Bundle trustsBoth = coordinator(new CaDirectory(directory), "prod", "n1");
    Files.copy(
        desk.resolve("next/ca.key"),
        directory.resolve("ca.key"),
        StandardCopyOption.REPLACE_EXISTING);
    Bundle signedByNext = coordinator(new CaDirectory(directory), "prod", "n1");
    Files.writeString(directory.resolve("ca.crt"), next);
    Bundle trustsNext = coordinator(new CaDirectory(directory), "prod", "n1");

    assertRefused("rotation was skipped", () -> install(signedByNext));
    install(trustsBoth);
    assertRefused("rotation was skipped", () -> install(trustsNext));
    install(signedByNext);
    install(trustsNext);
    assertThat(root.resolve("etc/baton/tls/ca.crt")).hasContent(next);
  }

  @Test
  void aServiceKeepsItsEditedSetupUnlessItIsToBeReplaced() throws Exception {
    Workload work = command("work", "--name", "a b");
    install(service("jobs"), work, false);
    Path environment = root.resolve("etc/baton/jobs.env");
    assertThat(environment)
        .content()
        .contains("COMMAND='work --name \"a b\"'\n", "OPTIONS='--http=0.0.0.0:7080'\n");
    assertThat(mode("etc/baton/credentials/jobs/tls.key")).isEqualTo("rw-------");
    append("etc/baton/jobs.env", "OPTIONS=--zone=a\nTZ=UTC\n");
    ca.setEndpoints("n2:7000,n4:7000");

    install(service("jobs"), work, false);
    install(service("jobs"), NOTHING, false);
    assertRefused("add --replace", () -> install(service("jobs"), command("work"), false));
    install(service("jobs"), command("work"), true);

    assertThat(environment)
        .content()
        .contains("COMMAND='work'\n", "OPTIONS=--zone=a\nTZ=UTC\n", "ENDPOINTS='n2:7000,n4:7000'")
        .doesNotContain("--name");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMAND = work old",
        "\tCOMMAND=work \\\nold \r\n",
        "COMMAND='work ' \"o\\\nld\"\nNOTE='a\nCOMMAND=work\n'\n",
        "; Gr\u00fc\u00dfe\nCOMMAND=work\\ old\nNOTE=a\\"
      })
  void anEditedCommandIsReadAsSystemdReadsIt(String text) throws Exception {
    Bundle jobs = service("jobs");
    Path file = Files.createDirectories(root.resolve("etc/baton")).resolve("jobs.env");
    Files.writeString(file, "BATON_CREDENTIALS=/etc/baton/credentials/jobs\n" + text, ISO_8859_1);

    assertRefused("add --replace", () -> install(jobs, command("work"), false));
    install(jobs, command("work", "old"), false);
    assertThat(file).content(ISO_8859_1).contains(text);

    install(jobs, command("work"), true);
    assertThat(file).content(ISO_8859_1).contains("\nCOMMAND='work'\n").doesNotContain("ld");
  }

  @Test
  void anUnusableEnvironmentFileIsNamedAndStopsNoOtherRenewal() throws Exception {
    Bundle jobs = service("jobs");
    Bundle mail = service("mail");
    install(jobs, command("work"), false);
    for (byte[] content :
        List.of(
            "COMMAND=work".getBytes(StandardCharsets.UTF_16),
            "#".repeat(2 << 20).getBytes(ISO_8859_1),
            "NOTE='open".getBytes(ISO_8859_1))) {
      Path file = Files.write(root.resolve("etc/baton/mail.env"), content);

      install(jobs, NOTHING, false);

      assertThatThrownBy(() -> install(mail, NOTHING, false)).hasMessageContaining(file.toString());
    }
  }

  @Test
  void aSecondServiceDoesNotTakeTheHttpPortOfTheFirst() throws Exception {
    install(service("jobs"), command("work"), false);
    install(service("mail"), command("work"), false);

    assertThat(root.resolve("etc/baton/mail.env")).content().doesNotContain("--http");
  }

  @Test
  void aRepeatedInstallationKeepsTheOptionsOfAnEarlierRelease() throws Exception {
    Workload work = new Workload(List.of("work"), List.of(), List.of("--zone=a"), "");
    install(service("jobs"), work, false);
    install(service("jobs"), work, false);
    Path file = root.resolve("etc/baton/jobs.env");
    Files.writeString(
        file, Files.readString(file).replace("--zone=a", "--zone=a --restart-unhealthy"));

    install(service("jobs"), work, false);

    assertThat(file).content().contains("--restart-unhealthy");
  }

  @Test
  void aServiceThatCannotRunChangesNothing() throws Exception {
    assertRefused("is not a program", () -> install(service("jobs"), command("/bin/wrok"), false));
    Workload asStranger = new Workload(List.of("work"), List.of(), List.of(), "no-such-user");
    assertRefused("has no user", () -> install(service("jobs"), asStranger, false));
  }

  @Test
  void aCertificateReplacesATokenButNotTheReverse() throws Exception {
    Bundle token = ca.withToken(Issuance.ofService("prod", "jobs", List.of(), true), "secret\n");
    install(token, NOTHING, false);

    install(service("jobs"), NOTHING, false);

    assertThat(root.resolve("etc/baton/credentials/jobs/token")).doesNotExist();
    assertRefused("cannot give up", () -> install(token, NOTHING, false));
  }

  @Test
  void servicesThatSurviveOutagesGetPortsAndStateDirectoriesOfTheirOwn() throws Exception {
    Workload work = new Workload(List.of("work"), List.of(), List.of("--zone=a"), "");
    install(surviving("jobs", "n1", "n2"), work, false);
    install(surviving("mail", "n1", "n2"), NOTHING, false);
    String jobs = Files.readString(root.resolve("etc/baton/jobs.env"));
    String address = jobs.replaceFirst("(?s).*--peers-advertise=(\\S+).*", "$1");

    assertThat(address).matches("n2:7[0-9]{3}");
    assertThat(jobs).contains("--survive-outages", "--state-directory=/var/lib/baton-members/jobs");
    assertThat(mode("var/lib/baton-members/jobs")).isEqualTo("rwx------");
    assertThat(root.resolve("etc/baton/mail.env"))
        .content()
        .contains("SURVIVE_OUTAGES='true'", "PEERS_ADDRESS='n2:", "baton-members/mail'")
        .doesNotContain(address);

    install(surviving("jobs", "n1", "n2"), work, false);
    install(surviving("jobs", "n1", "n2"), NOTHING, false);
    assertThat(root.resolve("etc/baton/jobs.env")).hasContent(jobs);
  }

  @Test
  void aRunningServiceGetsItsPeerPortOnlyIfItIsToBeReplaced() throws Exception {
    install(service("jobs"), command("work"), false);
    Path file = root.resolve("etc/baton/jobs.env");

    install(surviving("jobs", "n1", "n2"), NOTHING, false);
    assertThat(file).content().doesNotContain("--survive-outages");
    assertThat(notices).singleElement().asString().contains("add --replace");

    install(surviving("jobs", "n1", "n2"), NOTHING, true);
    assertThat(file).content().contains(":7080 --survive-outages");
  }

  @Test
  void aServiceThatCouldNotSurviveAnOutageIsNotInstalled() throws Exception {
    Workload unit = new Workload(List.of(), List.of("nginx"), List.of(), "");
    assertRefused("too short", () -> install(surviving("jobs", "n1", "n2"), unit, false));
    Bundle elsewhere = surviving("jobs", "203.0.113.77", "203.0.113.78");
    assertRefused("cannot tell which", () -> install(elsewhere, command("work"), false));
  }

  /** Returns a bundle with {@code --survive-outages}, as a renewal writes it. */
  private Bundle surviving(String group, String... hosts) throws Exception {
    ca.record(Issuance.ofService("prod", group, List.of(hosts), false).survivingOutages());
    Issuance recorded =
        ca.records().stream().filter(each -> each.name().equals(group)).findAny().orElseThrow();
    try (InputStream in = Files.newInputStream(new Renewal(ca, LATER).renew(recorded))) {
      return Bundle.read(in);
    }
  }

  private CaDirectory newCa(String name) throws Exception {
    var _ = Authority.create(desk.resolve(name), LATER);
    CaDirectory created = new CaDirectory(desk.resolve(name));
    created.setEndpoints("n1:7000,n2:7000");
    return created;
  }

  private static Bundle coordinator(CaDirectory ca, String cluster, String host) throws Exception {
    List<CoordinatorHost> hosts = CoordinatorHost.parse(List.of(host));
    ClusterLayout layout = new ClusterLayout(cluster, hosts, true);
    return ca.withCertificate(Issuance.ofCoordinator(layout, hosts.get(0)), LATER);
  }

  private Bundle service(String group) throws Exception {
    return ca.withCertificate(Issuance.ofService("prod", group, List.of(), false), LATER);
  }

  private static Bundle with(Bundle bundle, String file, String text) {
    Map<String, String> files = new HashMap<>(bundle.files());
    files.put(file, text);
    return new Bundle(bundle.kind(), bundle.cluster(), bundle.name(), bundle.host(), files);
  }

  private static Workload command(String... words) {
    return new Workload(List.of(words), List.of(), List.of(), "");
  }

  private String install(Bundle bundle) throws Exception {
    return install(bundle, false);
  }

  private String install(Bundle bundle, boolean replace) throws Exception {
    PosixFileAttributes own = Files.readAttributes(root, PosixFileAttributes.class);
    try (StagedBundle staged = StagedBundle.of(bundle)) {
      return new CoordinatorInstallation(target, staged, own.owner(), own.group())
          .install("n1", replace);
    }
  }

  private void install(Bundle bundle, Workload workload, boolean replace) throws Exception {
    try (StagedBundle staged = StagedBundle.of(bundle)) {
      var _ =
          new ServiceInstallation(target, staged, workload, "n2").install(replace, notices::add);
    }
  }

  private void assertRefused(String reason, ThrowingCallable installation) throws IOException {
    Map<Path, String> before = contents();
    assertThatThrownBy(installation)
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining(reason);
    assertThat(contents()).isEqualTo(before);
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        contents.put(file, Files.isDirectory(file) ? "" : Files.readString(file, ISO_8859_1));
      }
    }
    return contents;
  }

  private void append(String file, String text) throws IOException {
    Files.writeString(root.resolve(file), text, StandardOpenOption.APPEND);
  }

  private String mode(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(file)));
  }
}
