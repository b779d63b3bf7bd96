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
 * Who was asked, and who belongs to the cluster.
 *
 * @param contacts the endpoints first, then the other addresses that the cluster names
 * @param status the leader's, or else the newest that anybody has; empty: nobody told one
 */
public record ClusterRoster(List<ContactResult> contacts, Optional<GetStatusResponse> status) {
  public ClusterRoster {
    contacts = List.copyOf(contacts);
  }

  /** The cluster is the one that most of them are of; in a tie, the first. */
  public static ClusterRoster of(List<ContactResult> contacts) {
    List<GetStatusResponse> told =
        contacts.stream()
            .flatMap(contact -> contact.status().stream())
            .filter(status -> !status.getClusterId().isEmpty())
            .toList();
    List<String> ids = told.stream().map(GetStatusResponse::getClusterId).toList();
    String most =
        ids.stream().max(Comparator.comparingInt(id -> Collections.frequency(ids, id))).orElse("");
    return new ClusterRoster(
        contacts,
        told.stream()
            .filter(status -> status.getClusterId().equals(most))
            .max(
                Comparator.comparingLong(GetStatusResponse::getRevision)
                    .thenComparing(status -> !status.getLeaderId().isEmpty())
                    .thenComparingLong(GetStatusResponse::getTerm)));
  }

  /** The cluster's; none without a status. */
  public List<Coordinator> coordinators() {
    return status.map(GetStatusResponse::getCoordinatorsList).orElse(List.of());
  }

  /** Where each coordinator of the cluster answers; one contact a coordinator. */
  public List<ContactResult> answering() {
    Map<String, ContactResult> byId = new TreeMap<>();
    contacts.stream().filter(this::isOurs).forEach(each -> byId.putIfAbsent(each.id(), each));
    return List.copyOf(byId.values());
  }

  /** The cluster's coordinator of that id. */
  public Optional<Coordinator> coordinator(String id) {
    return coordinators().stream().filter(each -> each.getId().equals(id)).findFirst();
  }

  /** Whether a coordinator of the cluster answers there; without a status, whether any does. */
  boolean isOurs(ContactResult contact) {
    return contact.hello().isPresent()
        && (status.isEmpty() || (!isForeign(contact) && coordinator(contact.id()).isPresent()));
  }

  /** Whether a coordinator of another cluster answers there. */
  boolean isForeign(ContactResult contact) {
    return !contact.clusterId().isEmpty()
        && status.filter(ours -> !ours.getClusterId().equals(contact.clusterId())).isPresent();
  }

  /** The coordinator that advertises an address. */
  Optional<Coordinator> advertiser(String address) {
    return coordinators().stream().filter(each -> each.getApiAddress().equals(address)).findFirst();
  }

  Optional<ContactResult> contact(String address) {
    return contacts.stream().filter(each -> each.address().equals(address)).findFirst();
  }

  boolean answers(String id) {
    return contacts.stream().anyMatch(each -> isOurs(each) && each.id().equals(id));
  }

  /** "n1 at 10.0.0.1:7000", or the address alone where it is nobody's. */
  String who(ContactResult contact) {
    return advertiser(contact.address()).map(each -> each.getId() + " at ").orElse("")
        + contact.address();
  }

  /** What a finding at that address is about. */
  String about(ContactResult contact) {
    return advertiser(contact.address()).map(Coordinator::getId).orElse(contact.address());
  }
}
