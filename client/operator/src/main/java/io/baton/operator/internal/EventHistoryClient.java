package io.baton.operator.internal;

import io.baton.operator.EventHistory;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Implements {@link EventHistory} with the calling thread's {@link ClusterClient}. */
public record EventHistoryClient(Supplier<ClusterClient> clients) implements EventHistory {
  private static final int MAX_PAGE_SIZE = 1_000;

  @Override
  public ListEventsResponse list(ListEventsRequest request) {
    int limit = request.getLimit() > 0 ? request.getLimit() : Integer.MAX_VALUE;
    List<Event> events = new ArrayList<>();
    ListEventsRequest.Builder next = request.toBuilder();
    ListEventsResponse last;
    do {
      last = page(next.setLimit(Math.min(MAX_PAGE_SIZE, limit - events.size())).build());
      events.addAll(last.getEventsList());
      next.setFromRevision(last.getNextRevision());
    } while (last.getNextRevision() != 0 && events.size() < limit);
    return last.toBuilder().clearEvents().addAllEvents(events).build();
  }

  @Override
  public ListEventsResponse page(ListEventsRequest request) {
    return clients.get().read(request.getLocal(), stub -> stub.listEvents(request));
  }

  @Override
  public ListIncidentsResponse incidents(ListIncidentsRequest request) {
    return clients
        .get()
        .read(
            request.getLocal(),
            stub -> {
              try {
                return stub.listIncidents(request);
              } catch (StatusRuntimeException failure) {
                // A coordinator of 0.6.0 lacks the call.
                if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                  return ListIncidentsResponse.getDefaultInstance();
                }
                throw failure;
              }
            });
  }
}
