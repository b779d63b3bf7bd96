package io.baton.run.guard;

/**
 * The result of a recipe's action.
 *
 * @param exit how it terminated, with the last lines of its standard error
 * @param output its standard output
 * @param truncated whether the standard output was longer than {@link #MAX_OUTPUT_BYTES}
 */
public record ActionResult(ProgramExit exit, String output, boolean truncated) {
  /** Small enough for the socket's buffer, so that a frozen supervisor cannot block the guard. */
  public static final int MAX_OUTPUT_BYTES = 16_384;
}
