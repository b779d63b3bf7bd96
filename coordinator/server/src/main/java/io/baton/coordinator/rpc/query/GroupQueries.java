package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import java.util.Optional;
import java.util.function.Function;

/**
 * Builds the queries that read groups. Each query is a short function that runs on the core thread.
 */
public final class GroupQueries {
  private final SpecWarnings specWarnings;
  private final SurvivalForecast survival;
  private final GroupScope scope;

  public GroupQueries(SpecWarnings specWarnings, SurvivalForecast survival, GroupScope scope) {
    this.survival = survival;
    this.scope = scope;
    this.specWarnings = specWarnings;
  }

  public Function<StateView, ListGroupsResponse> list(ListGroupsRequest request) {
    int limit = FieldValidation.limit(request.getPage());
    PageToken after = PageToken.parse(request.getPage().getToken());
    return view -> list(view, after.group(), limit);
  }

  private ListGroupsResponse list(StateView view, String after, int limit) {
    StateCodec codec = new StateCodec(view, specWarnings, scope);
    ListGroupsResponse.Builder page =
        ListGroupsResponse.newBuilder().setRevision(view.state().revision());
    long bytes = 0;
    for (Group group : scope.select(view.state().groups(), after)) {
      if (group.info().name().equals(after)) {
        continue;
      }
      if (page.getGroupsCount() == limit || bytes > GroupRange.MAX_BYTES) {
        page.setNext(page.getGroups(page.getGroupsCount() - 1).getName());
        break;
      }
      bytes += group.estimatedBytes();
      page.addGroups(survival.addTo(codec.encode(group), view));
    }
    return page.build();
  }

  /** Returns a query for one group. Its result is empty if the group does not exist. */
  public Function<StateView, Optional<GetGroupResponse>> get(GetGroupRequest request) {
    String name = FieldValidation.name("name", request.getName());
    return view ->
        find(view, name)
            .map(group ->
                GetGroupResponse.newBuilder()
                    .setRevision(view.state().revision())
                    .setGroup(group)
                    .build());
  }

  /** Returns the encoded group, or empty if it does not exist. */
  public Optional<io.baton.proto.v1.Group> find(StateView view, String name) {
    return Optional.ofNullable(view.state().group(name))
        .map(new StateCodec(view, specWarnings, scope)::encode)
        .map(group -> survival.addTo(group, view));
  }

  /**
   * Returns the name, spec and warnings that a group would have with the given valid spec, without
   * storing it.
   */
  public io.baton.proto.v1.Group preview(StateView view, String name, GroupSpec spec) {
    return io.baton.proto.v1.Group.newBuilder()
        .setName(name)
        .setSpec(SpecCodec.encode(spec))
        .addAllWarnings(specWarnings.of(view.state(), name, spec))
        .build();
  }
}
