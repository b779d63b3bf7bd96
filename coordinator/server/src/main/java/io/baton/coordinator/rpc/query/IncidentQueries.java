package io.baton.coordinator.rpc.query;

import com.google.common.collect.Ordering;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.IncidentCodec;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentTable;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import java.util.List;
import java.util.function.Function;

/** Lists incidents, newest first. A response stays below gRPC's default message limit of 4 MB. */
public final class IncidentQueries {
  private static final int MAX_BYTES = 2 << 20;

  private IncidentQueries() {}

  public static Function<StateView, ListIncidentsResponse> list(
      ListIncidentsRequest request, GroupScope scope) {
    String group = FieldValidation.nameOrEmpty("group", request.getGroup());
    int limit = FieldValidation.limit("limit", request.getLimit());
    return view -> {
      IncidentTable table = view.state().incidents();
      long now = table.nowMillis();
      List<Incident> matching =
          (group.isEmpty() ? table.all() : table.of(group).stream())
              .filter(each -> scope.covers(each.group()))
              .filter(each -> request.getIncludePlanned() || !each.isPlanned(now))
              .toList();
      ListIncidentsResponse.Builder response =
          ListIncidentsResponse.newBuilder().setRecorded(view.state().cluster().recordsIncidents());
      int bytes = 0;
      // Selecting the newest takes linear time, unlike sorting all of them.
      for (Incident incident :
          Ordering.from(IncidentTable.OLDEST_FIRST).greatestOf(matching, limit)) {
        if (bytes > MAX_BYTES) {
          break;
        }
        var encoded = IncidentCodec.withSettingsChange(view, incident);
        bytes += encoded.getSerializedSize();
        response.addIncidents(encoded);
      }
      return response.setOmitted(matching.size() - response.getIncidentsCount()).build();
    };
  }
}
