package io.baton.coordinator.state.model;

/**
 * A coordinator that is or was registered. Its id is never reused with another data directory.
 *
 * @param directory the random id of its data directory
 * @param retired whether it has been removed from the voters
 */
public record CoordinatorInfo(
    String id,
    String directory,
    String apiAddress,
    String raftAddress,
    String httpAddress,
    boolean retired)
    implements Entity {
  @Override
  public Key key() {
    return keyOf(id);
  }

  static Key keyOf(String id) {
    return new Key(Kind.COORDINATOR, id, "", 0);
  }

  public CoordinatorInfo retire() {
    return new CoordinatorInfo(id, directory, apiAddress, raftAddress, httpAddress, true);
  }
}
