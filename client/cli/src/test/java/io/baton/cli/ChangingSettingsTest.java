package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code group set}, {@code group create} and {@code apply} against a real coordinator. */
@Timeout(120)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class ChangingSettingsTest {
  private static LiveCluster cluster;
  private static int groups;
  private String group;

  @BeforeAll
  static void start() throws IOException {
    cluster = new LiveCluster();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void nameAGroup() {
    group = "g" + ++groups;
  }

  @Test
  void theHistoryShowsAChangedCheck() {
    ok(apply("checks: {web: {tcp: \"db:5432\"}}"));
    ok(apply("ttl: 20s\nchecks: {web: {tcp: \"db:5433\"}}"));

    assertThat(history())
        .contains("checks.web.tcp: \"db:5432\" -> \"db:5433\"; ttl: 5s -> 20s")
        .doesNotContain("interval");
  }

  @Test
  void setPrintsOnlyTheDifference() {
    ok(apply(""));

    assertThat(ok(group("set", "--ttl", "8s")))
        .isEqualTo("group " + group + ": changed\n  -ttl: 5s\n  +ttl: 8s\n");
    assertThat(ok(group("set", "ttl=8s"))).isEqualTo("group " + group + ": unchanged\n");
  }

  @Test
  void createTakesAnyKeyAndConfirmsBriefly() {
    assertThat(ok(group("create"))).hasLineCount(2);
    nameAGroup();
    ok(group("create", "mode=sharded", "--slots=4", "checks.db.tcp=db:1", "members.a.b.weight=2"));

    assertThat(export())
        .contains("slots: 4", "db: {tcp: \"db:1\"", "a.b: {priority: 0, weight: 2}");
  }

  /** The coordinator and the CLI describe a spec separately, and must use the same words. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "min-active=0 ttl=8s keepalive=1.5s promote-deadline=1m demote-deadline=2h max-lag=7",
        "on-demote-deadline=abort max-silence=30s failover=manual lock-delay=3s cool-down=1s",
        "flap-budget=3 flap-window=1h failback=preferred on-coordinator-loss=hold-if-fenced",
        "gather=1s history=2400h cross-zone-failover=manual zones=a,b",
        "replication=synchronous min-in-sync=2 max-in-sync=3 retain-absent=1h sync-timeout=1s",
        "members.m.1.priority=-1 members.old.weight=3",
        "checks.old.fall=5 checks.old.headers.Host=a.example checks.old.status=200-299",
        "checks.a.disk=/var checks.a.min-free=2GB checks.b.grpc=b:1 checks.b.service=s",
        "checks.c.command=[/bin/check,--quick] checks.d.http=http://d/?a=b checks.d.body={\"a\":1}",
        "--unset=checks.old --unset=members.old --unset=ttl"
      })
  void theHistoryRecordsWhatSetPrintsAndUndoesIt(String settings) {
    ok(apply("ttl: 9s\nmembers: {old: {priority: 1}}\nchecks: {old: {http: \"http://old/\"}}"));
    String original = export();

    List<String> printed = ok(group("set", settings.split(" "))).lines().skip(1).toList();

    List<String> recorded = new ArrayList<>();
    List<String> undo = new ArrayList<>();
    Pattern.compile("(?:changed:|;) ([\\w.-]+): (.*?) -> (.*?)(?=;|\\. \\(by)")
        .matcher(history())
        .results()
        .forEach(change -> {
          String key = change.group(1);
          recorded.add("  -" + key + ": " + change.group(2));
          recorded.add("  +" + key + ": " + change.group(3));
          undo.add(
              change.group(2).equals("(unset)") ? "--unset=" + key : key + "=" + change.group(2));
        });
    recorded.removeIf(line -> line.endsWith("(unset)"));
    assertThat(recorded).isNotEmpty().containsExactlyInAnyOrderElementsOf(printed);
    ok(group("set", undo.toArray(String[]::new)));
    assertThat(export().lines()).containsExactlyInAnyOrderElementsOf(original.lines().toList());
  }

  @Test
  void unsetSelectsTheDefaultOfAReplicatedGroup() {
    ok(apply("replication: synchronous\nttl: 20s\nmin-in-sync: 2\nmax-lag: 5\nzones: [a]"));

    assertThat(ok(group("set", "--unset", "ttl", "--unset", "max-lag")).lines().skip(1))
        .containsExactly("  -ttl: 20s", "  +ttl: 10s", "  -max-lag: 5", "  +max-lag: 1048576");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ttl=                      | ttl: has no value; to remove or reset it, use --unset ttl
          ttl                       | 'ttl' is not KEY=VALUE
          tll=3s                    | did you mean 'ttl'
          ttl=3s --ttl=4s           | ttl: is given twice
          ttl=soon                  | baton: ttl: 'soon' is not a duration
          cool-down=900h            | baton: cool-down: 900h is not between
          stall-timeout=0s          | must be greater than 0
          checks.web.intervall=3s   | did you mean 'checks.web.interval'
          checks.new.fall=2         | needs exactly one of
          --unset=checks.wbe        | checks.wbe: is not set
          group=other               | unknown key 'group'
          """)
  void aMistakeChangesNothing(String settings, String message) {
    ok(apply("checks: {web: {tcp: \"db:1\"}}"));
    String original = export();

    CommandRun run = group("set", settings.split(" "));

    assertThat(run.err()).contains(message);
    assertThat(run.code()).isEqualTo(2);
    assertThat(export()).isEqualTo(original);
  }

  @Test
  void concurrentChangesOfOneListAreAllKept() {
    ok(apply(""));

    Stream.of("a", "b", "c", "d")
        .parallel()
        .forEach(id -> ok(group("set", "members." + id + ".priority=1")));

    assertThat(export()).contains("  a: {", "  b: {", "  c: {", "  d: {");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replication: synchronous | min-in-sync: 2
          ttl: 10s                 | replication: asynchronous
          ttl: 5s                  | on-coordinator-loss: hold-if-peers-agree
          ttl: 5s                  | max-silence: 30s
          ttl: 5s                  | demote-deadline: 2m
          ttl: 5s                  | max-lag: 0
          zones: [a]               | members: {a: {priority: -1}}
          ttl: 5s                  | checks: {db: {tcp: "db:1", interval: 2s, timeout: 1s, rise: 1, fall: 3}}
          """)
  void applyRefusesToWeakenAProtectionByOmission(String kept, String omitted) {
    ok(apply(kept + "\n" + omitted));
    String original = export();

    CommandRun run = apply(kept);

    assertThat(run.code()).as(run.out()).isEqualTo(5);
    assertThat(run.err()).contains("add '" + omitted + "'").doesNotContain("upgrade");
    assertThat(run.err().lines().filter(line -> line.contains("add '"))).hasSize(1);
    assertThat(export()).isEqualTo(original);
  }

  @Test
  void applyWeakensWhatTheFileStatesAndResetsWhatGetsStricter() {
    ok(apply("replication: synchronous\nttl: 3s\nmin-in-sync: 2\nchecks: {a: {tcp: \"a:1\"}}"));
    ok(apply("replication: synchronous\nmin-in-sync: 1\nchecks: {}"));
    assertThat(export()).contains("ttl: 10s", "min-in-sync: 1", "checks: {}");

    ok(apply("replication: none"));
    assertThat(export()).contains("ttl: 5s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          checks  | a: {tcp: "a:1"}, b: {tcp: "b:1"}       | b: {tcp: "b:1"}        | checks.a         | 'a: none'
          checks  | b: {tcp: "b:1", timeout: 5s}           | b: {tcp: "b:1"}        | checks.b.timeout | 'timeout: 1s'
          checks  | b: {tcp: "b:1", fall: 1}               | b: {http: "http://b/"} | checks.b.fall    | 'fall: 3'
          checks  | b: {grpc: "b:1", service: s}           | b: {grpc: "b:1"}       | checks.b.service | --unset checks.b.service
          checks  | b: {http: "http://b/", headers: {X: y}} | b: {http: "http://b/"} | checks.b.headers.X | --unset checks.b.headers.X
          members | x: {priority: -1}, y: {priority: 5}    | y: {priority: 5}       | members.x        | 'x: none'
          members | x: {priority: -1, weight: 2}           | x: {weight: 2}         | members.x.priority | 'priority: 0'
          members | x: {priority: 1, weight: 2}            | x: {priority: 1}       | members.x.weight | --unset members.x.weight
          """)
  void applyRefusesANestedOmission(
      String section, String stored, String applied, String lost, String remedy) {
    ok(apply(section + ": {" + stored + "}"));
    String original = export();

    CommandRun run = apply(section + ": {" + applied + "}");

    assertThat(run.code()).as(run.out()).isEqualTo(5);
    assertThat(run.err()).hasLineCount(1).contains("would lose its " + lost + ",", remedy);
    assertThat(export()).isEqualTo(original);
  }

  @Test
  void applyRemovesTheNestedSettingsThatTheFileGivesUp() {
    ok(
        apply(
            """
            members: {x: {priority: -1}, y: {priority: 5}, z: {priority: 0}}
            checks: {a: {tcp: "a:1"}, b: {http: "http://b/", status: "204", timeout: 5s}}\
            """));
    String file =
        "members: {x: none, y: {priority: 0}}\nchecks: {a: none, b: {tcp: \"b:1\", timeout: 1s}}";

    ok(apply(file));

    assertThat(export()).doesNotContain("  x: ", "  z: ", "  a: ", "204", "priority: 5");
    assertThat(ok(apply(file))).contains("unchanged");
  }

  private String export() {
    return ok(group("describe", "-o", "yaml"));
  }

  private String history() {
    return ok(cluster.baton("history -o wide " + group));
  }

  private CommandRun apply(String settings) {
    String file = "group: " + group + "\n" + settings + "\n";
    return CommandRun.withStdin(file, "apply", "-f-", "--timeout=1m", "-e", cluster.endpoint());
  }

  private CommandRun group(String subcommand, String... arguments) {
    List<String> line = new ArrayList<>(List.of("group", subcommand, group));
    line.addAll(List.of(arguments));
    line.addAll(List.of("--timeout=1m", "-e", cluster.endpoint()));
    return CommandRun.of(line.toArray(String[]::new));
  }

  private static String ok(CommandRun run) {
    assertThat(run.code()).as(run.err()).isZero();
    return run.out();
  }
}
