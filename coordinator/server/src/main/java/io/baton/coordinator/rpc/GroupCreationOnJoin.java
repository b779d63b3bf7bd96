package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.SessionAuthorizer;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.ErrorDetail;
import java.util.Optional;

/**
 * Creates a missing group from the spec in a member's join. It submits the same command as the
 * admin service, which never changes an existing group. Agents retry a rejected join forever, so a
 * command that would be rejected is kept out of the Raft log. Owned by the core thread.
 *
 * <p>A deleted group leaves no tombstone, which would block the redeployment of an application, and
 * would have to be kept forever.
 */
record GroupCreationOnJoin(GrowthLimit limit, SessionAuthorizer authorizer) {
  private static final String FIELD = "join.create_group";

  /**
   * Creates the group of a valid and authorized join, unless it exists.
   *
   * @param reply receives the reason to reject the join, or empty if the join can proceed
   */
  void createIfMissing(
      FromAgent.Join join,
      io.baton.proto.v1.GroupSpec spec,
      ResponseHandler<Optional<Outcome.Rejected>> reply) {
    Optional<GroupInfo> existing =
        LocalRead.of(
            limit.api(),
            view -> Optional.ofNullable(view.state().group(join.group())).map(Group::info),
            Optional.empty());
    if (existing.isPresent()) {
      reply.onResponse(
          existing
              .filter(GroupInfo::deleting)
              .map(deleting ->
                  new Outcome.Rejected(
                      Outcome.Code.PRECONDITION,
                      "",
                      "the group is being deleted; waiting for its last lease or lock to end")));
      return;
    }
    GroupCommand.CreateGroup create;
    try {
      create =
          new GroupCommand.CreateGroup(join.group(), SpecCodec.decode(spec, GroupSpec.DEFAULT));
    } catch (InvalidRequestException invalid) {
      ErrorDetail why = GrpcErrors.detail(invalid);
      reply.onResponse(
          Optional.of(
              explain(
                  new Outcome.Rejected(Outcome.Code.INVALID, why.getField(), why.getMessage()))));
      return;
    }
    Optional<Outcome.Rejected> refused = check(join, create);
    if (refused.isPresent()) {
      reply.onResponse(refused.map(GroupCreationOnJoin::explain));
    } else {
      Actor actor = new Actor(authorizer.actorName(join.member()), "created on first join");
      submit(new CommandRequest(null, actor, create), reply);
    }
  }

  private Optional<Outcome.Rejected> check(FromAgent.Join join, GroupCommand.CreateGroup create) {
    if (create.spec().mode().isSharded() && !join.sharesOut()) {
      return Optional.of(
          new Outcome.Rejected(
              Outcome.Code.INVALID,
              "spec.mode",
              "this member could not join a sharded group, because it has no shard listener"));
    }
    return Optional.ofNullable(authorizer.checkCreate(join.group()))
        .or(() ->
            LocalRead.of(
                limit.api(),
                view -> Optional.ofNullable(StateMachine.rejectionOf(view.state(), create)),
                Optional.empty()));
  }

  private void submit(CommandRequest request, ResponseHandler<Optional<Outcome.Rejected>> reply) {
    limit.submit(
        request,
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome outcome) {
            // ALREADY_EXISTS means that another member was faster.
            reply.onResponse(
                outcome instanceof Outcome.Rejected why && why.code() != Outcome.Code.ALREADY_EXISTS
                    ? Optional.of(explain(why))
                    : Optional.empty());
          }

          @Override
          public void onFailure(RequestFailure why) {
            reply.onFailure(why);
          }
        });
  }

  /** Converts the rejection of the creation to one of the join. */
  private static Outcome.Rejected explain(Outcome.Rejected why) {
    return new Outcome.Rejected(
        why.code(),
        why.field().replaceFirst("^spec", FIELD),
        "cannot create the group: " + why.message());
  }
}
