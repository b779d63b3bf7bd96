package io.baton.operator;

import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import java.util.List;

/**
 * Reads the cluster's past events and incidents. Obtain an instance from {@link Operator#history}.
 * To receive events as they happen, use {@link Operator#watch}.
 *
 * <p>Old events are compacted, except for the retained history of lease changes, job problems,
 * membership changes and operator actions. Calls block, retry and fail as {@link Operator}
 * describes.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface EventHistory {
  /**
   * Returns all available events, oldest first. The list is empty if the group has never existed.
   *
   * @param group the group's name, or an empty string for the whole cluster
   */
  default List<Event> list(String group) {
    return list(ListEventsRequest.newBuilder().setGroup(group).build()).getEventsList();
  }

  /**
   * Returns the requested events in one response, and reads as many pages as necessary. The
   * request's {@code limit} is the maximum total number of events, or 0 for no limit. If the limit
   * was reached, the response's {@code next_revision} is the revision to continue from.
   */
  ListEventsResponse list(ListEventsRequest request);

  /**
   * Returns one page of at most 1,000 events, for callers that filter events or stop early. A short
   * or empty page is not necessarily the last one: continue from {@code next_revision} until it is
   * 0.
   */
  ListEventsResponse page(ListEventsRequest request);

  /**
   * Returns the recorded incidents, newest first. An incident is a time in which a slot had no
   * working holder. If the response is not {@code recorded}, the cluster is below feature level 7,
   * and its incidents are unknown.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if the group does not exist
   */
  ListIncidentsResponse incidents(ListIncidentsRequest request);
}
