package io.baton.files;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * A YAML parser that limits the depth and the size of a document while its nodes are built. An
 * alias counts as everything that it refers to, because readers of the tree visit it each time. The
 * library limits only the number of aliases.
 */
final class YamlLimits extends ParserImpl {
  /** The maximum length of a value. Linux has the same limit for an argument of a command. */
  static final int MAX_VALUE_CHARS = 128 << 10;

  private static final int MAX_DEPTH = 100;
  private static final long MAX_TOTAL_CHARS = 64 << 20;

  private record Size(long nodes, long chars) {}

  private record OpenCollection(Optional<Anchor> anchor, Size totalBefore) {}

  /** Marks the anchor of a collection that has not ended yet. */
  private static final Size UNFINISHED = new Size(-1, -1);

  private final int maxNodes;
  private final Consumer<ScalarEvent> onScalar;
  private final Deque<OpenCollection> open = new ArrayDeque<>();
  private final Map<Anchor, Size> anchored = new HashMap<>();
  private Size total = new Size(0, 0);

  /** Creates a parser that shows every key and single value to {@code onScalar}. */
  YamlLimits(String text, LoadSettings settings, int maxNodes, Consumer<ScalarEvent> onScalar) {
    super(settings, new StreamReader(settings, text));
    this.maxNodes = maxNodes;
    this.onScalar = onScalar;
  }

  /** Throws an exception with the position at which the text exceeds a limit. */
  @Override
  public Event next() {
    Event event = super.next();
    count(event);
    Optional<Mark> at = event.getStartMark();
    require(open.size(), MAX_DEPTH, "is nested more than %d levels deep", at);
    require(
        total.nodes(),
        maxNodes,
        "the file has more than %,d keys and values, with aliases expanded",
        at);
    require(
        total.chars(),
        MAX_TOTAL_CHARS,
        "the file has more than %,d characters, with aliases expanded",
        at);
    return event;
  }

  private void count(Event event) {
    if (event instanceof AliasEvent alias) {
      Size size = anchored.getOrDefault(alias.getAlias(), new Size(1, 0));
      if (size.equals(UNFINISHED)) {
        throw new ComposerException(
            "alias *" + alias.getAlias().getValue() + " refers to a node that contains it",
            event.getStartMark());
      }
      add(size);
    } else if (event instanceof ScalarEvent scalar) {
      Size size = new Size(1, scalar.getValue().length());
      require(
          size.chars(),
          MAX_VALUE_CHARS,
          "a value is longer than %,d characters",
          event.getStartMark());
      onScalar.accept(scalar);
      scalar.getAnchor().ifPresent(anchor -> anchored.put(anchor, size));
      add(size);
    } else if (event instanceof CollectionStartEvent start) {
      open.push(new OpenCollection(start.getAnchor(), total));
      start.getAnchor().ifPresent(anchor -> anchored.put(anchor, UNFINISHED));
      add(new Size(1, 0));
    } else if (event instanceof CollectionEndEvent) {
      OpenCollection ended = open.pop();
      Size before = ended.totalBefore();
      Size size = new Size(total.nodes() - before.nodes(), total.chars() - before.chars());
      ended.anchor().ifPresent(anchor -> anchored.replace(anchor, UNFINISHED, size));
    }
  }

  private void add(Size size) {
    total = new Size(total.nodes() + size.nodes(), total.chars() + size.chars());
  }

  private static void require(long actual, long limit, String format, Optional<Mark> at) {
    if (actual > limit) {
      throw new ComposerException(String.format(Locale.ROOT, format, limit), at);
    }
  }
}
