package io.baton.agent.internal.protocol;

/**
 * The answer to an {@link PromiseRequest}.
 *
 * @param millis for so long, from the sending of the question, the asker may count on it; 0: there
 *     is no promise
 * @param refusal why there is none, for people; empty where there is one
 */
public record PromiseResponse(long millis, String refusal) {
  static PromiseResponse of(long millis) {
    return new PromiseResponse(millis, "");
  }

  static PromiseResponse refused(String why) {
    return new PromiseResponse(0, why);
  }
}
