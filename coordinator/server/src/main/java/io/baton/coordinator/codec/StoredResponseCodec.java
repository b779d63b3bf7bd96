package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.disk.v1.AnswerImage;

/** Encodes and decodes the responses that are stored for retried requests. */
final class StoredResponseCodec {
  private StoredResponseCodec() {}

  static AnswerImage encode(StoredResponse stored) {
    AnswerImage.Builder image =
        AnswerImage.newBuilder()
            .setClient(stored.client())
            .setSequence(stored.sequence())
            .setRevision(stored.answer().revision())
            .setAtMillis(stored.atMillis())
            .setPlace(stored.place())
            .setAnsweredBelow(stored.answeredBelow());
    return encode(image, stored.answer().result()).build();
  }

  private static AnswerImage.Builder encode(AnswerImage.Builder image, Outcome.Result result) {
    return switch (result) {
      case Outcome.Done _ -> image.setDone(AnswerImage.Done.getDefaultInstance());
      case Outcome.Opened opened ->
          image.setOpened(AnswerImage.Opened.newBuilder().setSession(opened.session()));
      case Outcome.Joined joined ->
          image.setJoined(AnswerImage.Joined.newBuilder().setJoinRevision(joined.joinRevision()));
      case Outcome.GroupStored group ->
          image.setGroupStored(
              AnswerImage.GroupStored.newBuilder().setSpecRevision(group.specRevision()));
      case Outcome.HandoverBegun begun ->
          image.setHandoverBegun(
              AnswerImage.HandoverBegun.newBuilder()
                  .setRevokedRevision(begun.revokedRevision())
                  .setFrom(begun.from())
                  .setTo(begun.to())
                  .setEpoch(begun.epoch()));
      case Outcome.HandoversChanged changed -> image.setHandoversChanged(changed.count());
    };
  }

  static StoredResponse decode(AnswerImage image) throws CorruptDataException {
    return new StoredResponse(
        image.getClient(),
        image.getSequence(),
        new Outcome.Applied(image.getRevision(), result(image)),
        image.getAtMillis(),
        image.getPlace(),
        image.getAnsweredBelow());
  }

  private static Outcome.Result result(AnswerImage image) throws CorruptDataException {
    return switch (image.getResultCase()) {
      case DONE -> new Outcome.Done();
      case OPENED -> new Outcome.Opened(image.getOpened().getSession());
      case JOINED -> new Outcome.Joined(image.getJoined().getJoinRevision());
      case GROUP_STORED -> new Outcome.GroupStored(image.getGroupStored().getSpecRevision());
      case HANDOVER_BEGUN -> {
        var begun = image.getHandoverBegun();
        yield new Outcome.HandoverBegun(
            begun.getRevokedRevision(), begun.getFrom(), begun.getTo(), begun.getEpoch());
      }
      case HANDOVERS_CHANGED -> new Outcome.HandoversChanged(image.getHandoversChanged());
      case RESULT_NOT_SET -> throw new CorruptDataException("stored response has no result");
    };
  }
}
