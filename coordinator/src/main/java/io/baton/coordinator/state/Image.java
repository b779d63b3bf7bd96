package io.baton.coordinator.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state as a set of entities, and back. Memberships and held slots of sessions are derived, not
 * stored.
 */
final class Image {
  private final ClusterState state;

  Image(ClusterState state) {
    this.state = state;
  }

  /** In the canonical order of their keys. */
  Stream<Entity> entities() {
    return with(state.answers().all().sorted(Comparator.comparing(StoredAnswer::key)));
  }

  /** In no order: there may be very many answers to sort. */
  Stream<Entity> unordered() {
    return with(state.answers().all());
  }

  private Stream<Entity> with(Stream<StoredAnswer> answers) {
    List<Entity> all = new ArrayList<>();
    all.add(state.cluster());
    all.addAll(state.coordinators().values());
    state.groups().values().forEach(g -> all.add(g.info()));
    state.groups().values().forEach(g -> all.addAll(g.slots().values()));
    state.groups().values().forEach(g -> all.addAll(members(g)));
    state.sessions().forEach(s -> all.add(s.info()));
    answers.forEach(all::add);
    all.addAll(state.waits());
    all.addAll(state.hostDrains().values());
    all.addAll(state.agreements().values());
    all.addAll(state.chronicles().values());
    state.entity(Access.KEY).ifPresent(all::add);
    all.addAll(state.locks().claims());
    state.entity(LockEpoch.KEY).ifPresent(all::add);
    return all.stream();
  }

  void restore(Stream<Entity> entities) {
    List<Member> members = new ArrayList<>();
    List<Slot> slots = new ArrayList<>();
    List<StoredAnswer> answers = new ArrayList<>();
    entities.forEach(
        entity -> {
          if (entity instanceof ClusterInfo info) {
            state.cluster(info);
          } else if (entity instanceof Coordinator coordinator) {
            state.put(coordinator);
          } else if (entity instanceof GroupInfo info) {
            state.put(new Group(info));
          } else if (entity instanceof SessionInfo info) {
            Session session = new Session(info.id(), info.agent());
            session.restore(info);
            state.put(session);
          } else if (entity instanceof Wait wait) {
            state.put(wait);
          } else if (entity instanceof HostDrain drain) {
            state.put(drain);
          } else if (entity instanceof Agreement agreement) {
            state.put(agreement);
          } else if (entity instanceof Chronicle chronicle) {
            state.put(chronicle);
          } else if (entity instanceof Access access) {
            state.put(access);
          } else if (entity instanceof Claim claim) {
            state.locks().put(claim);
          } else if (entity instanceof LockEpoch epoch) {
            state.locks().put(epoch);
          } else if (entity instanceof Slot slot) {
            slots.add(slot);
          } else if (entity instanceof Member member) {
            members.add(member);
          } else if (entity instanceof StoredAnswer answer) {
            answers.add(answer);
          }
        });
    slots.forEach(this::restore);
    restoreMembers(members);
    state.answers().restore(answers);
    state.locks().claims().stream()
        .filter(claim -> claim.session() != 0)
        .forEach(claim -> state.sessionThatExists(claim.session()).claim(claim));
  }

  private void restore(Slot slot) {
    state.groupThatExists(slot.group()).put(slot);
    Lease lease = slot.lease();
    if (lease != null) {
      state.sessionThatExists(lease.session()).hold(slot.group(), slot.index());
    }
  }

  /** The order in which members went is the order in which they will be forgotten. */
  private void restoreMembers(List<Member> members) {
    members.sort(Comparator.comparingLong(Image::goneRevision));
    for (Member member : members) {
      state.groupThatExists(member.group()).put(member);
      if (member.present()) {
        state.sessionThatExists(member.session()).join(member.group(), member.id());
      }
    }
  }

  private static long goneRevision(Member member) {
    Member.Gone gone = member.gone();
    return gone == null ? 0 : gone.revision();
  }

  private static Collection<Member> members(Group group) {
    if (group.gone().isEmpty()) {
      return group.members().values();
    }
    TreeMap<String, Member> byId = new TreeMap<>(group.members());
    group.gone().forEach(m -> byId.put(m.id(), m));
    return byId.values();
  }
}
