package io.baton.coordinator.state.model;

import io.baton.coordinator.state.command.Outcome;

/**
 * The first answer to a command that was taken, for its retries (rule 4).
 *
 * @param atMillis the leader's clock when it was given; 0 at feature level 1
 * @param place how many were given at the same revision before it; 0 at feature level 1
 * @param answeredBelow the client tries no command below it again; 0: it has not said so
 */
public record StoredResponse(
    String client,
    long sequence,
    Outcome.Applied answer,
    long atMillis,
    long place,
    long answeredBelow)
    implements Entity {
  @Override
  public Key key() {
    return keyOf(client, sequence);
  }

  public static Key keyOf(String client, long sequence) {
    return new Key(Kind.ANSWER, client, "", sequence);
  }
}
