package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PeerList;
import io.baton.disk.v1.AgreementImage;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes the stored form of a {@link PeerAgreement}. */
final class AgreementCodec {
  private AgreementCodec() {}

  static AgreementImage encode(PeerAgreement agreement) {
    AgreementImage.Builder image = AgreementImage.newBuilder();
    if (agreement.expiry() != null) {
      image.setExpiry(encode(agreement.expiry()));
    }
    return image
        .setGroup(agreement.group())
        .setHolder(encode(agreement.holder()))
        .setSession(agreement.session())
        .setEpoch(agreement.epoch())
        .setOffered(encode(agreement.offered()))
        .setAcknowledged(encode(agreement.acknowledged()))
        .build();
  }

  static PeerAgreement decode(AgreementImage image) throws CorruptDataException {
    return new PeerAgreement(
        image.getGroup(),
        decode(image.getHolder()),
        image.getSession(),
        image.getEpoch(),
        decode(image.getOffered()),
        decode(image.getAcknowledged()),
        image.hasExpiry() ? decode(image.getGroup(), image.getExpiry()) : null);
  }

  private static AgreementImage.Expiry encode(PeerAgreement.Expiry expiry) {
    AgreementImage.Expiry.Builder image =
        AgreementImage.Expiry.newBuilder().setLease(SlotCodec.encode(expiry.lease()));
    expiry
        .renewals()
        .forEach((joinRevision, number) ->
            image.addRenewalsBuilder().setJoinRevision(joinRevision).setNumber(number));
    return image.build();
  }

  private static PeerAgreement.Expiry decode(String group, AgreementImage.Expiry image)
      throws CorruptDataException {
    Map<Long, Long> renewals = new TreeMap<>();
    image.getRenewalsList().forEach(each -> renewals.put(each.getJoinRevision(), each.getNumber()));
    return new PeerAgreement.Expiry(SlotCodec.decode(group, 0, image.getLease()), renewals);
  }

  private static AgreementImage.PeerList encode(PeerList list) {
    AgreementImage.PeerList.Builder image =
        AgreementImage.PeerList.newBuilder().setRevision(list.revision());
    list.peers().forEach(peer -> image.addPeers(encode(peer)));
    return image.build();
  }

  private static PeerList decode(AgreementImage.PeerList image) {
    return new PeerList(
        image.getRevision(), image.getPeersList().stream().map(AgreementCodec::decode).toList());
  }

  private static AgreementImage.Peer encode(Peer peer) {
    return AgreementImage.Peer.newBuilder()
        .setMember(peer.member())
        .setIncarnation(peer.incarnation())
        .setDirectory(peer.directory())
        .setAddress(peer.address())
        .build();
  }

  private static Peer decode(AgreementImage.Peer image) {
    return new Peer(
        image.getMember(), image.getIncarnation(), image.getDirectory(), image.getAddress());
  }
}
