package io.baton.coordinator.condition;

import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.ConnectedClients;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.proto.v1.MemberCertificate;
import io.baton.tls.ValidityPeriod;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds the certificates of connected members that are due for renewal. Runs on the core thread.
 */
final class MemberCertificates {
  private static final int MAX_CERTIFICATES = 50;
  private static final int MAX_NAMES = 20;

  private MemberCertificates() {}

  private record Use(X509Certificate certificate, boolean showsRenewal) {}

  private static final class Users {
    final NavigableSet<String> groups = new TreeSet<>();
    final NavigableSet<String> members = new TreeSet<>();
    long confirmedMillis;
  }

  static List<MemberCertificate> due(
      ClusterState state, ConnectedClients clients, GroupScope scope, long nowMillis) {
    Map<Use, Users> due = new LinkedHashMap<>();
    for (Session session : state.sessions()) {
      Caller opener = clients.ofSession(session.id()).orElse(null);
      if (opener == null || opener.certificates().isEmpty()) {
        continue;
      }
      Optional<Caller> current = clients.processes().current(opener);
      X509Certificate certificate = dueCertificate(current.orElse(opener), nowMillis).orElse(null);
      if (certificate != null
          && (!scope.limited() || session.groups().stream().anyMatch(scope::covers))) {
        Users users =
            due.computeIfAbsent(new Use(certificate, current.isPresent()), use -> new Users());
        add(session, scope, users);
        users.confirmedMillis =
            Math.max(
                users.confirmedMillis,
                current.isPresent() ? nowMillis : opener.agent().startedMillis());
      }
    }
    return due.entrySet().stream()
        .sorted(
            Comparator.comparing(each -> ValidityPeriod.of(each.getKey().certificate()).until()))
        .limit(MAX_CERTIFICATES)
        .map(each -> encode(each.getKey(), each.getValue()))
        .toList();
  }

  private static Optional<X509Certificate> dueCertificate(Caller caller, long nowMillis) {
    return caller.certificates().isEmpty()
        ? Optional.empty()
        : Optional.of(ValidityPeriod.firstToExpire(caller.certificates()))
            .filter(first -> ValidityPeriod.of(first).renewBy().toEpochMilli() < nowMillis);
  }

  private static void add(Session session, GroupScope scope, Users users) {
    session.groups().stream().filter(scope::covers).forEach(users.groups::add);
    session
        .memberships()
        .forEach((group, member) -> {
          if (scope.covers(group)) {
            users.members.add(member);
          }
        });
  }

  private static MemberCertificate encode(Use use, Users users) {
    return MemberCertificate.newBuilder()
        .setCertificate(Certificates.describe(use.certificate()))
        .setShowsRenewal(use.showsRenewal())
        .setConfirmedMillis(users.confirmedMillis)
        .addAllGroups(users.groups.stream().limit(MAX_NAMES).toList())
        .setGroupsOmitted(Math.max(0, users.groups.size() - MAX_NAMES))
        .addAllMembers(users.members.stream().limit(MAX_NAMES).toList())
        .build();
  }
}
