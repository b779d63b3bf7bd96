package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Markdown page of the manual, with access to its code blocks, inline code, links and anchors.
 */
public record Page(Path path, String text) {
  /** The top of the repository. */
  public static final Path ROOT = Checkout.root();

  private static final Pattern BLOCK =
      Pattern.compile("^ *```(\\w*)\\n(.*?)^ *```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("^#+ +(.*)$", Pattern.MULTILINE);

  public static List<Page> all() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of(
                      "README.md",
                      "CONTRIBUTING.md",
                      "deploy/src/main/dist/examples/site-drills.md",
                      "examples/README.md",
                      "examples/importer/README.md",
                      "examples/spring-billing/README.md",
                      "tests-jepsen-style/README.md",
                      "tests-jepsen-style/hangs/README.md",
                      "tests-jepsen-style/kubernetes.md",
                      "tests-jepsen-style/model/README.md",
                      "tests-jepsen-style/model/claims/README.md",
                      "tests-jepsen-style/simulation.md",
                      "tests-jepsen-style/torture.md")
                  .map(ROOT::resolve),
              docs.filter(path -> path.toString().endsWith(".md")).sorted())
          .map(Page::of)
          .toList();
    }
  }

  /** Returns the pages that a release has for its users. It needs {@link Need#RELEASES}. */
  public static List<Page> manualOf(Release release) {
    List<Page> pages = new ArrayList<>();
    for (String part : List.of("README.md", "docs", "examples")) {
      try (Stream<Path> files = Files.walk(release.sources().resolve(part))) {
        files
            .filter(path -> path.toString().endsWith(".md"))
            .sorted()
            .map(Page::of)
            .forEach(pages::add);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return pages;
  }

  public static Page of(Path path) {
    try {
      return new Page(path, Files.readString(path));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the part of the page between a heading and the next one. */
  public Page section(String heading) {
    return Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(?=^##|\\z)")
        .matcher(text)
        .results()
        .map(section -> new Page(path, section.group(1)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(path + " has no heading " + heading));
  }

  /** A fenced code block. Its language is empty if the page names none. */
  public record Block(String language, String code) {}

  /** Returns all code blocks, in order. */
  public List<Block> blocks() {
    return BLOCK
        .matcher(text)
        .results()
        .map(block -> new Block(block.group(1), block.group(2).stripIndent()))
        .toList();
  }

  /** Returns the contents of the code blocks in the given language. */
  public List<String> blocks(String language) {
    return blocks().stream()
        .filter(block -> block.language().equals(language))
        .map(Block::code)
        .toList();
  }

  /** Returns the commands in the {@code sh} blocks, with continuation lines joined. */
  public List<String> shellCommands() {
    return blocks("sh").stream()
        .flatMap(block -> block.replaceAll("\\\\\\n\\s*", "").lines())
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  /** Returns the inline code spans outside of code blocks. */
  public List<String> code() {
    return CODE.matcher(BLOCK.matcher(text).replaceAll(""))
        .results()
        .map(code -> code.group(1))
        .toList();
  }

  public List<String> links() {
    return LINK.matcher(BLOCK.matcher(text).replaceAll(""))
        .results()
        .map(link -> link.group(1))
        .toList();
  }

  /** Returns the anchors of the page's headings, as GitHub generates them. */
  public Set<String> anchors() {
    return HEADING
        .matcher(BLOCK.matcher(text).replaceAll(""))
        .results()
        .map((MatchResult heading) -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Splits a command line into words as a shell would, up to the first pipe, redirection or command
   * separator.
   */
  public static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    char quote = 0;
    boolean inWord = false;
    for (char next : (line + " ").toCharArray()) {
      if (quote != 0) {
        if (next == quote) {
          quote = 0;
        } else {
          word.append(next);
        }
      } else if (next == '\'' || next == '"') {
        quote = next;
        inWord = true;
      } else if (next == '|' || next == '>' || next == ';' || next == '&') {
        break;
      } else if (next != ' ') {
        word.append(next);
        inWord = true;
      } else if (inWord) {
        words.add(word.toString());
        word.setLength(0);
        inWord = false;
      }
    }
    return List.copyOf(words);
  }

  @Override
  public String toString() {
    return ROOT.relativize(path.toAbsolutePath().normalize()).toString();
  }
}
