package io.baton.files;

import java.io.IOException;
import java.io.StringReader;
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
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Checks the size of a YAML text on its event stream, before any node is built. An alias counts as
 * everything that it refers to, because readers of the tree visit it each time. Also reports custom
 * tags on values, which the parser drops.
 */
final class YamlLimits {
  /** The maximum length of a value. Linux has the same limit for an argument of a command. */
  static final int MAX_VALUE_CHARS = 128 << 10;

  /** The number of characters that the scanner reads at a time. */
  static final int BUFFER_CHARS = 16 << 10;

  private static final int MAX_DEPTH = 100;
  private static final long MAX_TOTAL_CHARS = 64 << 20;

  /**
   * Lower bounds for the memory that a node takes, and that a value read through an alias takes.
   */
  private static final int NODE_BYTES = 200;

  private static final int ALIASED_NODE_BYTES = 24;

  private record Size(long nodes, long chars) {}

  private record OpenCollection(Optional<Anchor> anchor, Size totalBefore) {}

  /** Marks the anchor of a collection that has not ended yet. */
  private static final Size UNFINISHED = new Size(-1, -1);

  private final int maxNodes;
  private final long maxValueChars;
  private final Consumer<Optional<Mark>> onTag;
  private final StreamReader input;
  private final Parser parser;
  private final Deque<OpenCollection> open = new ArrayDeque<>();
  private final Map<Anchor, Size> anchored = new HashMap<>();
  private final long heapBytes = Runtime.getRuntime().maxMemory();
  private Size total = new Size(0, 0);
  private long writtenNodes;

  YamlLimits(
      String text,
      LoadSettings settings,
      int maxNodes,
      boolean lenient,
      Consumer<Optional<Mark>> onTag) {
    // Release 0.2.0 read lines of any length. The scanner holds several copies, as code points.
    this.maxValueChars = lenient ? heapBytes / 24 : MAX_VALUE_CHARS;
    this.onTag = onTag;
    this.maxNodes = maxNodes;
    this.input = new StreamReader(settings, new LookaheadLimit(text));
    this.parser = new ParserImpl(settings, input);
  }

  /** Throws an exception with the position at which the text is invalid or exceeds a limit. */
  void check() {
    while (parser.hasNext()) {
      Event event = parser.next();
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
      writtenNodes += event instanceof NodeEvent ? 1 : 0;
      requireHeap(writtenNodes * NODE_BYTES);
    }
    requireHeap(total.nodes() * ALIASED_NODE_BYTES);
  }

  /** Rejects a file that cannot fit, because running out of memory takes many slow collections. */
  private void requireHeap(long bytes) {
    if (bytes > heapBytes) {
      throw new YamlEngineException(
          "the file does not fit in memory; split it, or " + InputLimit.HEAP_ADVICE);
    }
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
      if (scalar
          .getTag()
          .filter(tag -> tag.equals("!") ? scalar.isPlain() : tag.startsWith("!"))
          .isPresent()) {
        onTag.accept(event.getStartMark());
      }
      Size size = new Size(1, scalar.getValue().length());
      requireShort(size.chars(), event.getStartMark());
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

  private void requireShort(long chars, Optional<Mark> at) {
    require(chars, maxValueChars, "a value or comment is longer than %,d characters", at);
  }

  private static void require(long actual, long limit, String format, Optional<Mark> at) {
    if (actual > limit) {
      throw new ComposerException(String.format(Locale.ROOT, format, limit), at);
    }
  }

  /**
   * Stops the scanner in the middle of an overlong token. The scanner copies the unfinished token
   * each time it reads, so reaching the end would take quadratic time.
   */
  private final class LookaheadLimit extends StringReader {
    private long codePointsRead;

    LookaheadLimit(String text) {
      super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      requireShort(codePointsRead - input.getIndex(), input.getMark());
      int count = super.read(buffer, offset, length);
      for (int i = 0; i < count; i++) {
        codePointsRead += Character.isLowSurrogate(buffer[offset + i]) ? 0 : 1;
      }
      return count;
    }
  }
}
