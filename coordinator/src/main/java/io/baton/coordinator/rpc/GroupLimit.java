package io.baton.coordinator.rpc;

import io.baton.coordinator.service.Api;
import io.baton.coordinator.service.ReplyTo;
import io.baton.coordinator.state.GroupCommand;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;

/** Refuses a new group where the cluster has as many as it takes. Owned by the core thread. */
record GroupLimit(Api api, int most) {
  /** As {@link Api#submit}. Groups that are on their way do not count yet. */
  void submit(Request request, ReplyTo<Outcome> reply) {
    if (request.command() instanceof GroupCommand.CreateGroup create
        && LocalRead.of(
            api,
            view ->
                view.state().groups().size() >= most && view.state().group(create.group()) == null,
            false)) {
      reply.answer(Quotas.reached("groups", most, "groups"));
    } else {
      api.submit(request, reply);
    }
  }
}
