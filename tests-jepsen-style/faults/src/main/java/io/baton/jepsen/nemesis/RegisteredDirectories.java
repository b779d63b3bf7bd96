package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import java.util.HashSet;
import java.util.Set;

/**
 * Follows the cluster's history to learn which data directories it has registered. Not thread-safe.
 */
final class RegisteredDirectories {
  private final LeaderAdminClient admin;
  private final Set<String> directories = new HashSet<>();
  private long nextRevision;

  RegisteredDirectories(LeaderAdminClient admin) {
    this.admin = admin;
  }

  /** Reads the new events, and returns whether any event so far has registered the directory. */
  boolean contains(String directory) {
    ListEventsResponse page;
    do {
      ListEventsRequest request =
          ListEventsRequest.newBuilder().setFromRevision(nextRevision).build();
      page = admin.read(stub -> stub.listEvents(request));
      for (Event event : page.getEventsList()) {
        if (event.getType().equals("COORDINATOR_REGISTERED")) {
          directories.add(event.getDetailsOrThrow("directory"));
        }
      }
      nextRevision = page.getNextRevision() == 0 ? page.getRevision() : page.getNextRevision();
    } while (page.getNextRevision() != 0);
    return directories.contains(directory);
  }
}
