package io.baton.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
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
 * A YAML document whose every value knows its line and column. Makes no objects of it. What is
 * written and empty, as templates leave it, counts as left out, except in a {@linkplain #values
 * list of values}.
 */
public final class YamlFile {
  private static final int MAX_DEPTH = 100;

  /** What SpecFiles reads, and a little more. */
  private static final int MOST_CHARACTERS = 17 << 20;

  /** Nothing is copied for an alias. */
  private static final int MOST_ALIASES = 10_000;

  /** Neither printable nor a blank. */
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cntrl}\u0080-\u009f&&[^\t\n\r\u0085]]");

  /** As word processors and web pages quote. */
  private static final Pattern QUOTED =
      Pattern.compile("[\u201c\u201d\u201e\u00ab\u2018](.*)[\u201c\u201d\u00bb\u2019]");

  private final String name;
  private final Mistakes mistakes;
  private final Expansion expansion;

  /**
   * A file that is called so in messages.
   *
   * @param mistakes gathers what is wrong
   */
  public YamlFile(String name, Mistakes mistakes, Expansion expansion) {
    this.name = name;
    this.mistakes = mistakes;
    this.expansion = expansion;
  }

  /** The document's root; empty for an empty file, or one that is no YAML. */
  public Optional<Node> parse(String text) {
    List<Node> roots = parseAll(text);
    if (roots.size() > 1) {
      mistakes.add(at(roots.get(1)), "expected one document; this is another");
    }
    return roots.stream().findFirst();
  }

  /** The roots of its documents but for empty ones; none of a file that is no YAML. */
  public List<Node> parseAll(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(name)
            .setUseMarks(true)
            .setAllowNonScalarKeys(true)
            .setSchema(new CoreSchema())
            .setCodePointLimit(MOST_CHARACTERS)
            .setMaxAliasesForCollections(MOST_ALIASES)
            .build();
    List<Node> roots = new ArrayList<>();
    try {
      if (hasControls(text) || isNestedTooDeeply(text, settings)) {
        return List.of();
      }
      new Compose(settings).composeAllFromString(text).forEach(roots::add);
      roots.removeIf(YamlFile::isNothing);
      return roots;
    } catch (MarkedYamlEngineException e) {
      mistakes.add(place(e).map(this::at).orElse(name), String.valueOf(e.getProblem()));
    } catch (NumberFormatException e) {
      mistakes.add(name, "has an escape that is no character: in double quotes, write \\\\ for \\");
    } catch (YamlEngineException e) {
      mistakes.add(name, String.valueOf(e.getMessage()));
    }
    return List.of();
  }

  /** Of a word that was not finished, where it begins: its end is sought in later lines. */
  private static Optional<Mark> place(MarkedYamlEngineException wrong) {
    boolean unfinished = String.valueOf(wrong.getContext()).startsWith("while scanning");
    return unfinished && wrong.getContextMark().isPresent()
        ? wrong.getContextMark()
        : wrong.getProblemMark();
  }

  private boolean hasControls(String text) {
    Matcher control = CONTROL.matcher(text);
    if (!control.find()) {
      return false;
    }
    String before = text.substring(0, control.start());
    long line = before.chars().filter(c -> c == '\n').count() + 1;
    int column = control.start() - before.lastIndexOf('\n');
    mistakes.add(
        name + ":" + line + ":" + column,
        "has a control character there (U+%04X)".formatted((int) text.charAt(control.start())));
    return true;
  }

  /**
   * Events come one by one; to compose their nodes takes a call within a call for each level. What
   * holds an alias of itself has no last level, and to merge it would never end.
   */
  private boolean isNestedTooDeeply(String text, LoadSettings settings) {
    int depth = 0;
    Map<Anchor, Integer> openAtDepth = new HashMap<>();
    for (Event event : new Parse(settings).parseString(text)) {
      if (event instanceof AliasEvent alias && openAtDepth.containsKey(alias.getAlias())) {
        mistakes.add(
            event.getStartMark().map(this::at).orElse(name),
            "*" + alias.getAlias().getValue() + " stands within what it names");
        return true;
      }
      if (event instanceof NodeEvent node) {
        node.getAnchor().ifPresent(openAtDepth::remove);
      }
      if (event instanceof CollectionStartEvent start) {
        depth++;
        if (start.getAnchor().isPresent()) {
          openAtDepth.put(start.getAnchor().get(), depth);
        }
      } else if (event instanceof CollectionEndEvent) {
        openAtDepth.values().remove(depth);
        depth--;
      }
      if (depth > MAX_DEPTH) {
        mistakes.add(
            event.getStartMark().map(this::at).orElse(name),
            "is nested more than " + MAX_DEPTH + " levels deep");
        return true;
      }
    }
    return false;
  }

  /** Nothing, or a word for it. A quoted word is a word. */
  public static boolean isNothing(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && scalar.getValue().matches("|~|null|Null|NULL");
  }

  /** A mapping's value, and where its key stands. */
  public record Entry(String keyOrigin, Node node) {}

  /**
   * A mapping's values by keys that the writer chose; a key that is no text or comes twice is a
   * mistake.
   */
  public Map<String, Entry> entries(String path, Node node) {
    Map<String, Entry> values = new LinkedHashMap<>();
    for (NodeTuple tuple : tuples(path, node)) {
      if (tuple.getKeyNode() instanceof ScalarNode key) {
        put(values, path, key.getValue(), new Entry(at(key), tuple.getValueNode()));
      } else {
        mistakes.add(at(tuple.getKeyNode()), path + ": a key must be a word");
      }
    }
    return values;
  }

  /**
   * The same of keys that are known, each in whatever style it is written; any other is a mistake.
   * What is empty is not there.
   *
   * @param prefix of the keys in messages: {@code members.m1.}
   */
  public Map<String, Entry> settings(
      String path, Node node, String prefix, Collection<String> known) {
    Map<String, Entry> values = new LinkedHashMap<>();
    entries(path, node)
        .forEach(
            (typed, entry) ->
                Spelling.find(typed, known)
                    .ifPresentOrElse(
                        key -> put(values, path, key, entry),
                        () -> mistakes.add(entry.keyOrigin(), unknown(prefix, typed, known))));
    values.values().removeIf(entry -> isNothing(entry.node()) || expandsToNothing(entry.node()));
    return values;
  }

  /** As {@code ${VAR:-}} does where there is no such variable. */
  private boolean expandsToNothing(Node node) {
    return node instanceof ScalarNode scalar
        && !unquoted(scalar).isBlank()
        && expansion.isBlank(unquoted(scalar));
  }

  private static String unknown(String prefix, String typed, Collection<String> known) {
    List<String> paths = known.stream().map(key -> prefix + key).toList();
    String meant = Spelling.suggestion(prefix + typed, paths);
    return "unknown key '"
        + prefix
        + typed
        + "'"
        + (meant.isEmpty() ? "; there are: " + String.join(", ", paths) : meant);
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
    if (!isNothing(node)) {
      mistakes.add(at(node), path + ": expected keys and values");
    }
    return List.of();
  }

  /**
   * The items of a list of mappings; anything but a list is a mistake. Empty items are skipped,
   * like empty documents. Read a list of single values with {@link #values}.
   */
  public List<Node> list(String path, Node node) {
    return sequence(path, node).stream().filter(item -> !isNothing(item)).toList();
  }

  /**
   * The items of a list of single values, with variables expanded; anything else is a mistake. No
   * item is dropped, because that would shift the positions of the others: an empty item is the
   * empty string, and {@code null} and {@code ~} are taken literally.
   */
  public List<Located> values(String path, Node node) {
    return sequence(path, node).stream().flatMap(item -> text(path, item).stream()).toList();
  }

  private List<Node> sequence(String path, Node node) {
    if (node instanceof SequenceNode list) {
      return list.getValue();
    }
    if (!isNothing(node)) {
      mistakes.add(at(node), path + ": expected a list, such as [one, two]");
    }
    return List.of();
  }

  /** A single value with its variables expanded; empty where nothing is left of it. */
  public Optional<Located> scalar(String path, Node node) {
    return isNothing(node) || expandsToNothing(node) ? Optional.empty() : text(path, node);
  }

  /** The expanded text of a scalar; empty only if a mistake was recorded. */
  private Optional<Located> text(String path, Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      mistakes.add(at(node), path + ": expected a single value");
      return Optional.empty();
    }
    if (SavedText.isForeign(scalar.getValue())) {
      mistakes.add(at(node), path + ": has a letter that is not UTF-8: save the file as UTF-8");
      return Optional.empty();
    }
    Located raw = new Located(unquoted(scalar), at(node));
    return mistakes
        .parse(path, raw, expansion::expand)
        .map(expanded -> new Located(expanded, raw.origin()));
  }

  private static String unquoted(ScalarNode scalar) {
    Matcher quoted = QUOTED.matcher(scalar.getValue());
    return scalar.getScalarStyle() == ScalarStyle.PLAIN && quoted.matches()
        ? quoted.group(1)
        : scalar.getValue();
  }

  /** What a list holds, but for empty items; anything else is one by itself. */
  public static List<Node> items(Node node) {
    return node instanceof SequenceNode list
        ? list.getValue().stream().filter(item -> !isNothing(item)).toList()
        : List.of(node);
  }

  /** Whether it has keys and values. */
  public static boolean isMapping(Node node) {
    return node instanceof MappingNode;
  }

  /** Whether it is one value, and no list or mapping. */
  public static boolean isScalar(Node node) {
    return node instanceof ScalarNode;
  }

  /** Where it stands: file, line and column. */
  public String at(Node node) {
    return node.getStartMark().map(this::at).orElse(name);
  }

  private String at(Mark mark) {
    return name + ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
  }
}
