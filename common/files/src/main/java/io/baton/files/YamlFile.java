package io.baton.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads a YAML document as a tree of nodes, keeping the line and column of every value. No objects
 * are constructed from the document. A value that is present but empty, as templates often leave
 * it, is treated as absent, except in a {@linkplain #values list of values}.
 */
public final class YamlFile {
  private static final int DEFAULT_MAX_NODES = 5_000_000;
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

  /** The size limit, which is slightly above the largest file that {@code SpecFiles} reads. */
  private static final int MAX_CHARACTERS = 17 << 20;

  /** The scanner copies an unfinished token at each read, so small reads take quadratic time. */
  private static final int BUFFER_CHARS = 256 << 10;

  private final String name;
  private final Mistakes mistakes;
  private final Expansion expansion;
  private final int maxNodes;

  /**
   * Creates a reader for one file.
   *
   * @param name the file name to use in error messages
   * @param mistakes collects the errors
   */
  public YamlFile(String name, Mistakes mistakes, Expansion expansion) {
    this(name, mistakes, expansion, DEFAULT_MAX_NODES);
  }

  /** Creates a reader for a file that may have at most {@code maxNodes} keys and values. */
  public YamlFile(String name, Mistakes mistakes, Expansion expansion, int maxNodes) {
    this.maxNodes = maxNodes;
    this.name = name;
    this.mistakes = mistakes;
    this.expansion = expansion;
  }

  /**
   * Parses a single document and returns its root, or empty if the file is empty or not valid YAML.
   */
  public Optional<Node> parse(String text) {
    List<Node> roots = parseAll(text);
    if (roots.size() > 1) {
      mistakes.add(at(roots.get(1)), "expected one document, but a second one starts here");
    }
    return roots.stream().findFirst();
  }

  /**
   * Parses all documents and returns the roots of the non-empty ones. Returns an empty list if the
   * file is not valid YAML.
   */
  public List<Node> parseAll(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(name)
            .setUseMarks(true)
            .setAllowNonScalarKeys(true)
            .setSchema(new CoreSchema())
            .setCodePointLimit(MAX_CHARACTERS)
            .setMaxAliasesForCollections(maxNodes)
            .setBufferSize(BUFFER_CHARS)
            .build();
    List<Node> roots = new ArrayList<>();
    YamlText source = new YamlText(name, text);
    try {
      source.checkCharacters();
      Consumer<ScalarEvent> check = source::checkValue;
      new Composer(
              settings, new YamlLimits(text, settings, maxNodes, check.andThen(this::checkTag)))
          .forEachRemaining(roots::add);
      roots.removeIf(YamlFile::isEmptyOrNull);
      return roots;
    } catch (YamlText.RefusedCharacterException e) {
      mistakes.add(e.origin(), String.valueOf(e.getMessage()));
    } catch (MarkedYamlEngineException e) {
      mistakes.add(errorPosition(e).map(this::at).orElse(name), describe(e, text));
    } catch (NumberFormatException e) {
      mistakes.add(
          name, "contains an invalid escape sequence: in double quotes, write \\\\ for \\");
    } catch (YamlEngineException e) {
      mistakes.add(name, String.valueOf(e.getMessage()));
    }
    return List.of();
  }

  /** Rejects a custom tag, which the parser would drop. */
  private void checkTag(ScalarEvent value) {
    String tag = value.getTag().orElse("");
    if (!(tag.equals("!") ? value.isPlain() : tag.startsWith("!"))) {
      return;
    }
    throw new ComposerException(
        "'!' starts a YAML tag, which is not supported: put the value in quotes",
        value.getStartMark());
  }

  /**
   * Returns the position to report. For an unterminated token this is its start, because the
   * scanner searches for its end in later lines.
   */
  private static Optional<Mark> errorPosition(MarkedYamlEngineException error) {
    boolean unfinished = String.valueOf(error.getContext()).startsWith("while scanning");
    return unfinished && error.getContextMark().isPresent()
        ? error.getContextMark()
        : error.getProblemMark();
  }

  private static String describe(MarkedYamlEngineException error, String text) {
    int codePoints = error.getProblemMark().map(Mark::getIndex).orElse(0);
    return text.startsWith("${", text.offsetByCodePoints(0, codePoints) - 1)
        ? "inside [ ] or { }, put a value with a variable in quotes, as in [\"${NAME}\"]"
        : String.valueOf(error.getProblem());
  }

  /**
   * Returns whether the node is empty or a YAML null. A quoted {@code "null"} is an ordinary
   * string.
   */
  public static boolean isEmptyOrNull(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && NULLS.contains(scalar.getValue());
  }

  /** A value in a mapping, together with the position of its key. */
  public record Entry(String keyOrigin, Node node) {}

  /**
   * Returns the entries of a mapping with arbitrary keys. Records an error for each key that is not
   * a scalar or is a duplicate.
   */
  public Map<String, Entry> entries(String path, Node node) {
    Map<String, Entry> values = new LinkedHashMap<>();
    for (NodeTuple tuple : tuples(path, node)) {
      if (tuple.getKeyNode() instanceof ScalarNode key) {
        put(values, path, key.getValue(), new Entry(at(key), tuple.getValueNode()));
      } else {
        mistakes.add(at(tuple.getKeyNode()), path + ": a key must be a string");
      }
    }
    return values;
  }

  /**
   * Returns the entries of a mapping with a fixed set of keys, which are matched ignoring case and
   * separators. Records an error for each unknown key. Entries with empty values are omitted.
   *
   * @param prefix the prefix for keys in error messages, such as {@code members.m1.}
   */
  public Map<String, Entry> settings(
      String path, Node node, String prefix, Collection<String> known) {
    Map<String, Entry> values = new LinkedHashMap<>();
    entries(path, node)
        .forEach((givenKey, entry) ->
            Spelling.find(givenKey, known)
                .ifPresentOrElse(
                    key -> put(values, path, key, entry),
                    () ->
                        mistakes.add(
                            entry.keyOrigin(), unknownKeyMessage(prefix, givenKey, known))));
    values
        .values()
        .removeIf(entry -> isEmptyOrNull(entry.node()) || expandsToNothing(entry.node()));
    return values;
  }

  /**
   * Returns whether the value expands to a blank string, as {@code ${VAR:-}} does if the variable
   * is not set.
   */
  private boolean expandsToNothing(Node node) {
    return node instanceof ScalarNode scalar
        && !scalar.getValue().isBlank()
        && expansion.isBlank(scalar.getValue());
  }

  private static String unknownKeyMessage(
      String prefix, String givenKey, Collection<String> known) {
    List<String> paths = known.stream().map(key -> prefix + key).toList();
    String suggestion = Spelling.suggestion(prefix + givenKey, paths);
    return "unknown key '"
        + prefix
        + givenKey
        + "'"
        + (suggestion.isEmpty() ? "; valid keys: " + String.join(", ", paths) : suggestion);
  }

  private void put(Map<String, Entry> values, String path, String key, Entry entry) {
    if (values.putIfAbsent(key, entry) != null) {
      mistakes.add(entry.keyOrigin(), path + ": '" + key + "' is given twice");
    }
  }

  private List<NodeTuple> tuples(String path, Node node) {
    if (node instanceof MappingNode mapping) {
      return mapping.getValue();
    }
    if (!isEmptyOrNull(node)) {
      mistakes.add(at(node), path + ": expected keys and values");
    }
    return List.of();
  }

  /**
   * Returns the items of a list of mappings, and records an error if the node is not a list. Empty
   * items are skipped, like empty documents. Read a list of single values with {@link #values}.
   */
  public List<Node> list(String path, Node node) {
    return sequence(path, node).stream().filter(item -> !isEmptyOrNull(item)).toList();
  }

  /**
   * Returns the items of a list of single values, with variables expanded, and records an error for
   * anything else. No item is dropped, because that would shift the positions of the others: an
   * empty item is the empty string, and {@code null} and {@code ~} are taken literally.
   */
  public List<Located> values(String path, Node node) {
    return values(path, node, Placeholders.IN_SETTING);
  }

  /** Like {@link #values(String, Node)}, but rejects only the given placeholders. */
  public List<Located> values(String path, Node node, Placeholders rejected) {
    return sequence(path, node).stream()
        .flatMap(item -> text(path, item, rejected).stream())
        .toList();
  }

  private List<Node> sequence(String path, Node node) {
    if (node instanceof SequenceNode list) {
      return list.getValue();
    }
    if (!isEmptyOrNull(node)) {
      mistakes.add(at(node), path + ": expected a list, such as [one, two]");
    }
    return List.of();
  }

  /**
   * Returns a single value with its variables expanded, or empty if the value is null or expands to
   * a blank string.
   */
  public Optional<Located> scalar(String path, Node node) {
    return scalar(path, node, Placeholders.IN_SETTING);
  }

  /** Like {@link #scalar(String, Node)}, but rejects only the given placeholders. */
  public Optional<Located> scalar(String path, Node node, Placeholders rejected) {
    return isEmptyOrNull(node) || expandsToNothing(node)
        ? Optional.empty()
        : text(path, node, rejected);
  }

  /** Returns the expanded text of a scalar. The result is empty only if an error was recorded. */
  private Optional<Located> text(String path, Node node, Placeholders rejected) {
    if (!(node instanceof ScalarNode scalar)) {
      mistakes.add(
          at(node),
          path
              + ": "
              + (isTemplate(node) ? Placeholders.TEMPLATE_ERROR : "expected a single value"));
      return Optional.empty();
    }
    Located raw = new Located(scalar.getValue(), at(node));
    return mistakes
        .parse(path, raw, value -> expansion.expand(value, rejected))
        .map(expanded -> new Located(expanded, raw.origin()));
  }

  /** Recognizes double braces without quotes, which YAML reads as a mapping used as a key. */
  private static boolean isTemplate(Node node) {
    return node instanceof MappingNode mapping
        && mapping.getValue().size() == 1
        && isMapping(mapping.getValue().get(0).getKeyNode());
  }

  /** Returns the non-empty items of a list. Any other node is returned as a list of one item. */
  public static List<Node> items(Node node) {
    return node instanceof SequenceNode list
        ? list.getValue().stream().filter(item -> !isEmptyOrNull(item)).toList()
        : List.of(node);
  }

  /** Returns whether the node is a mapping. */
  public static boolean isMapping(Node node) {
    return node instanceof MappingNode;
  }

  /** Returns whether the node is a single value rather than a list or a mapping. */
  public static boolean isScalar(Node node) {
    return node instanceof ScalarNode;
  }

  /** Returns the position of the node as {@code file:line:column}. */
  public String at(Node node) {
    return node.getStartMark().map(this::at).orElse(name);
  }

  private String at(Mark mark) {
    return name + ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
  }
}
