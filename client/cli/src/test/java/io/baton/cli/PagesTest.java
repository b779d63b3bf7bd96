package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import io.baton.cli.spec.SpecFile;
import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.testing.Page;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.thisptr.jackson.jq.BuiltinFunctionLoader;
import net.thisptr.jackson.jq.JsonQuery;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Versions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.MissingParameterException;

/** Verifies the command lines, jq queries, group files, class names and links in the manual. */
@Tag(Tier.SLOW)
final class PagesTest {
  private static final String SERVER = "server";

  /** Maps the placeholders that the manual uses to example values. */
  private static final Map<String, String> PLACEHOLDERS =
      Map.of("SUBCOMMAND", "status", "VERB", "status", "EPOCH", "42", "HOST:PORT", "10.0.0.1:8080");

  private static final Map<Path, Set<String>> ANCHORS = new HashMap<>();

  private static Set<String> anchorsOf(Path page) {
    return ANCHORS.computeIfAbsent(page.normalize(), path -> Set.copyOf(Page.of(path).anchors()));
  }

  static List<Page> pages() throws IOException {
    return Page.all();
  }

  static List<String> typed() throws IOException {
    return batonCommands(pages().stream().flatMap(page -> page.shellCommands().stream()));
  }

  static List<String> mentioned() throws IOException {
    return batonCommands(pages().stream().flatMap(page -> page.code().stream()));
  }

  static List<String> withJq() throws IOException {
    return typed().stream().filter(line -> line.contains("| jq ")).toList();
  }

  private static List<String> batonCommands(Stream<String> lines) {
    List<String> batonCommands =
        lines
            .filter(line -> line.startsWith("baton ") && !line.startsWith("baton " + SERVER))
            .distinct()
            .toList();
    assertThat(batonCommands).hasSizeGreaterThan(5);
    return batonCommands;
  }

  @ParameterizedTest
  @MethodSource("typed")
  void everyCommandInAShellBlockIsValid(String line) {
    parse(line);
  }

  /** A command that is mentioned in a sentence may omit required arguments. */
  @ParameterizedTest
  @MethodSource("mentioned")
  void everyCommandInInlineCodeExists(String line) {
    try {
      parse(line);
    } catch (MissingParameterException shortened) {
      assertThat(shortened.getMissing()).isNotEmpty();
    }
  }

  static void parse(String line) {
    String[] words =
        Page.words(line).stream()
            .skip(1)
            .map(word -> PLACEHOLDERS.getOrDefault(word, word))
            .toArray(String[]::new);
    assertThat(
            BatonCommand.commandLine(ProcessStreams.ofThisProcess(), words)
                .parseArgs(words)
                .subcommand())
        .as(line)
        .isNotNull();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkResolves(Page page) {
    List<String> broken = new ArrayList<>();
    for (String link : page.links()) {
      if (link.startsWith("https://") || link.startsWith("http://")) {
        continue;
      }
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page.path() : page.path().resolveSibling(parts[0]);
      if (!Files.isRegularFile(target) // the site has no pages for directories
          || (parts.length > 1 && !anchorsOf(target).contains(parts[1]))) {
        broken.add(link);
      }
    }

    assertThat(broken).isEmpty();
  }

  /**
   * Checks the class names that fill a code span, such as {@code RoundBatcher} or {@code
   * state.ClusterState}.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/internals/architecture.md",
        "docs/internals/decisions.md",
        "CONTRIBUTING.md"
      })
  void everyClassThatIsNamedExists(String page) throws IOException {
    Set<String> classes = new HashSet<>(List.of("GroupSpec", "AdminService", "RequestId"));
    for (String module :
        List.of(
            "coordinator/core",
            "coordinator/server",
            "client/agent",
            "client/cli",
            "client/fence-jdbc",
            "client/integrations/spring/core",
            "client/sidecar",
            "common/files",
            "common/http",
            "common/health",
            "common/tls",
            "examples/scheduler",
            "tests-jepsen-style/simulation",
            "tests-jepsen-style/harness",
            "tests-jepsen-style/faults")) {
      try (Stream<Path> files = Files.walk(Page.ROOT.resolve(module).resolve("src/main"))) {
        files
            .map(file -> file.getFileName().toString())
            .filter(name -> name.endsWith(".java"))
            .forEach(name -> classes.add(name.substring(0, name.length() - ".java".length())));
      }
    }

    assertThat(Page.of(Page.ROOT.resolve(page)).code())
        .filteredOn(code -> code.matches("([a-z]+\\.)?([A-Z][a-z]+){2,}"))
        .isNotEmpty()
        .allSatisfy(code -> assertThat(classes).contains(code.substring(code.indexOf('.') + 1)));
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    Path docs = Page.ROOT.resolve("docs");
    Page index = Page.of(docs.resolve("README.md"));

    assertThat(
            pages().stream()
                .map(Page::path)
                .filter(path -> path.startsWith(docs) && !path.equals(index.path())))
        .isSubsetOf(index.links().stream().map(docs::resolve).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/tutorial.md", "docs/guides/java.md"})
  void aNewUserMeetsTheProgramOfTheReadmeFirst(String page) {
    assertThat(Page.of(Page.ROOT.resolve(page)).blocks("java").getFirst())
        .isEqualTo(Page.of(Page.ROOT.resolve("README.md")).blocks("java").getFirst());
  }

  @Test
  void theExampleGroupFilesAreValid() throws IOException, InvalidSettingsException {
    List<String> files =
        pages().stream()
            .flatMap(page -> page.blocks("yaml").stream())
            .filter(block -> block.startsWith("group:"))
            .toList();

    assertThat(files).isNotEmpty();
    for (String file : files) {
      assertThat(SpecFile.read("groups.md", file, Map.of())).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("withJq")
  void everyJqQueryReturnsAResult(String line) throws IOException {
    String[] words = Page.words(line).stream().skip(1).toArray(String[]::new);
    String query = line.substring(line.indexOf('\'') + 1, line.lastIndexOf('\''));
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.replies(reply(words[0]));
      String[] arguments = Arrays.copyOf(words, words.length + 2);
      arguments[words.length] = "--endpoints=" + coordinator.address();
      arguments[words.length + 1] = "--timeout=1m";
      CommandRun run = CommandRun.of(arguments);
      assertThat(run.code()).as(run.err()).isZero();

      assertThat(jq(query, run.out())).as(query + " applied to\n" + run.out()).isNotEmpty();
    }
  }

  private static Message reply(String subcommand) {
    return switch (subcommand) {
      case "groups" ->
          ListGroupsResponse.newBuilder()
              .addGroups(
                  Samples.group().toBuilder()
                      .setSpec(Samples.group().getSpec().toBuilder().setTtlMillis(12_000)))
              .build();
      case "members" ->
          ListMembersResponse.newBuilder()
              .addAllMembers(Samples.status("", "").getMembersList())
              .build();
      case "leases" -> ListLeasesResponse.newBuilder().addLeases(Samples.lease()).build();
      case "history" ->
          ListEventsResponse.newBuilder()
              .addEvents(
                  Samples.event(7, "GROUP_CREATED", "", 0, Cause.CAUSE_REQUESTED, Samples.AT))
              .build();
      default -> Samples.troubled();
    };
  }

  /** Returns the results that {@code jq} would print for the query. */
  private static List<JsonNode> jq(String query, String json) throws IOException {
    Scope scope = Scope.newEmptyScope();
    BuiltinFunctionLoader.getInstance().loadFunctions(Versions.JQ_1_7, scope);
    List<JsonNode> found = new ArrayList<>();
    JsonQuery.compile(query, Versions.JQ_1_7)
        .apply(scope, new ObjectMapper().readTree(json), found::add);
    return found;
  }
}
