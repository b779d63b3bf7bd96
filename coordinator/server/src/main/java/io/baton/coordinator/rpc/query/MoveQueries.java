package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.DrainCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.MoveCodec;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.move.Move;
import io.baton.coordinator.state.move.Moves;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.GetMoveResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the history for {@link Moves}, and responds with a move or with the moves of a drain. */
public final class MoveQueries {
  private final MoveEvents events = new MoveEvents();

  public Function<StateView, GetMoveResponse> move(GetMoveRequest request, GroupScope scope) {
    String group = FieldValidation.nameOrEmpty("group", request.getGroup());
    long id = FieldValidation.number("id", request.getId());
    return view -> {
      GetMoveResponse.Builder response = GetMoveResponse.newBuilder();
      if (!group.isEmpty()) {
        Moves.find(view.state(), group, events.from(view, id).apply(group), id)
            .ifPresent(move -> response.setMove(new MoveCodec(view, scope).withEvents(move)));
      }
      return response.build();
    };
  }

  public Function<StateView, GetDrainResponse> drain(GetDrainRequest request, GroupScope scope) {
    Name drained = DrainCodec.target(request.getDrain());
    long from = FieldValidation.number("from_revision", request.getFromRevision());
    return view -> drain(view, scope, drained, from);
  }

  private GetDrainResponse drain(StateView view, GroupScope scope, Name drained, long from) {
    GetDrainResponse.Builder response = GetDrainResponse.newBuilder();
    MoveCodec codec = new MoveCodec(view, scope);
    Function<String, List<HistoryEvent>> history = events.from(view, from);
    long next = view.state().revision() + 1;
    for (Group group : GroupRange.of(view, scope, drained.group(), "")) {
      if (Stream.concat(group.members().values().stream(), group.formerMembers().stream())
          .noneMatch(drained::selects)) {
        continue;
      }
      Moves moves = new Moves(view.state(), group, history.apply(group.info().name()));
      Moves.Drain drain = moves.ofDrain(drained);
      drain.completed().forEach(move -> response.addCompleted(codec.encode(move)));
      // A member of a sharded group can have thousands of slots.
      Map<String, io.baton.proto.v1.Move.Builder> alike = new LinkedHashMap<>();
      for (Move move : drain.remaining()) {
        next = move.id() == 0 ? next : Math.min(next, move.id());
        var first =
            alike.computeIfAbsent(
                move.from() + " " + move.status(), _ -> codec.remaining(move, moves, drained));
        first.setSlots(first.getSlots() + 1);
      }
      alike.values().forEach(response::addRemaining);
    }
    return response.setNextRevision(next).build();
  }
}
