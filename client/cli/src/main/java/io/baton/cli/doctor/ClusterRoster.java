package io.baton.cli.doctor;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The addresses that were contacted, and the cluster's membership.
 *
 * @param contacts the results for the configured endpoints, followed by the other addresses that
 *     the cluster reported
 * @param status the leader's status, or else the newest status of any coordinator; empty if none
 *     returned a status
 */
public record ClusterRoster(List<ContactResult> contacts, Optional<GetStatusResponse> status) {
  public ClusterRoster {
    contacts = List.copyOf(contacts);
  }

  /**
   * Creates the roster of the cluster that most contacts belong to, or of the first such cluster in
   * a tie.
   */
  public static ClusterRoster of(List<ContactResult> contacts) {
    List<GetStatusResponse> statuses =
        contacts.stream()
            .flatMap(contact -> contact.status().stream())
            .filter(status -> !status.getClusterId().isEmpty())
            .toList();
    List<String> ids = statuses.stream().map(GetStatusResponse::getClusterId).toList();
    String mostCommonId =
        ids.stream().max(Comparator.comparingInt(id -> Collections.frequency(ids, id))).orElse("");
    return new ClusterRoster(
        contacts,
        statuses.stream()
            .filter(status -> status.getClusterId().equals(mostCommonId))
            .max(
                Comparator.comparingLong(GetStatusResponse::getRevision)
                    .thenComparing(status -> !status.getLeaderId().isEmpty())
                    .thenComparingLong(GetStatusResponse::getTerm)));
  }

  /** Returns the cluster's coordinators, or an empty list if there is no status. */
  public List<Coordinator> coordinators() {
    return status.map(GetStatusResponse::getCoordinatorsList).orElse(List.of());
  }

  /** Returns one contact for each coordinator of the cluster that responded. */
  public List<ContactResult> responding() {
    Map<String, ContactResult> byId = new TreeMap<>();
    contacts.stream().filter(this::isInCluster).forEach(each -> byId.putIfAbsent(each.id(), each));
    return List.copyOf(byId.values());
  }

  /** Returns the cluster's coordinator with the given id. */
  public Optional<Coordinator> coordinator(String id) {
    return coordinators().stream().filter(each -> each.getId().equals(id)).findFirst();
  }

  /**
   * Returns whether a coordinator of this cluster responded. Without a status, any coordinator
   * qualifies.
   */
  boolean isInCluster(ContactResult contact) {
    return contact.hello().isPresent()
        && (status.isEmpty() || (!isForeign(contact) && coordinator(contact.id()).isPresent()));
  }

  /** Returns whether a coordinator of another cluster responded. */
  boolean isForeign(ContactResult contact) {
    return !contact.clusterId().isEmpty()
        && status.filter(ours -> !ours.getClusterId().equals(contact.clusterId())).isPresent();
  }

  /** Returns the coordinator that advertises the given API address. */
  Optional<Coordinator> coordinatorAt(String address) {
    return coordinators().stream().filter(each -> each.getApiAddress().equals(address)).findFirst();
  }

  Optional<ContactResult> contact(String address) {
    return contacts.stream().filter(each -> each.address().equals(address)).findFirst();
  }

  boolean isResponding(String id) {
    return contacts.stream().anyMatch(each -> isInCluster(each) && each.id().equals(id));
  }

  /**
   * Returns a label such as "n1 at 10.0.0.1:7000", or only the address if no coordinator advertises
   * it.
   */
  String describe(ContactResult contact) {
    return coordinatorAt(contact.address()).map(each -> each.getId() + " at ").orElse("")
        + contact.address();
  }

  /**
   * Returns the subject for a finding about the contact: the coordinator's id, or else the address.
   */
  String subjectOf(ContactResult contact) {
    return coordinatorAt(contact.address()).map(Coordinator::getId).orElse(contact.address());
  }
}
