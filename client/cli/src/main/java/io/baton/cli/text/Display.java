package io.baton.cli.text;

/**
 * What text is shown on.
 *
 * @param columns how many characters a line may have; 0: any number
 * @param coloured whether it shows colours
 */
public record Display(int columns, boolean coloured) {
  /** A file or a pipe. */
  public static final Display PLAIN = new Display(0, false);

  /** The same with lines of any length. */
  public Display wide() {
    return new Display(0, coloured);
  }

  boolean isNarrowerThan(int width) {
    return columns > 0 && columns < width;
  }

  /** A word about a state in its colour; any other as it is. */
  public String paint(String word) {
    String colour = coloured ? colourOf(word) : "";
    return colour.isEmpty() ? word : colour + word + WrappedText.PLAIN;
  }

  private static String colourOf(String word) {
    return switch (word) {
      case "ACTIVE", "OK", "READY", "LEADER" -> WrappedText.GREEN;
      case "WARNING", "STARTING", "STOPPING", "SYNCING", "SUSPECT", "DELETING" ->
          WrappedText.YELLOW;
      case "DOWN", "UNHEALTHY", "UNKNOWN", "UNREACHABLE", "NO" -> WrappedText.RED;
      case "GONE", "PASSIVE", "SKIPPED" -> WrappedText.FAINT;
      default ->
          word.startsWith("REVOKED") || word.startsWith("RELEASING") ? WrappedText.YELLOW : "";
    };
  }
}
