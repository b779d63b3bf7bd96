package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.proto.v1.AgentPermissions;
import io.baton.proto.v1.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The agents that coordinators refuse. Anyone who reaches the port can be refused, so a client that
 * has proved nothing is only a note.
 */
final class RefusalRules {

  private RefusalRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    Set<String> existing =
        facts.status().getRefusalsCount() == 0
            ? Set.of()
            : facts.status().getGroupsList().stream()
                .map(group -> group.getName())
                .collect(Collectors.toSet());
    Map<Problem.Key, List<Refusal>> alike = new LinkedHashMap<>();
    for (Refusal refusal : facts.status().getRefusalsList()) {
      List<String> groups = refusal.getGroupsList().stream().filter(existing::contains).toList();
      for (String group : groups.isEmpty() ? List.of("") : groups) {
        alike
            .computeIfAbsent(
                new Problem.Key(code(refusal).id(), group, refusal.getClient()),
                key -> new ArrayList<>())
            .add(refusal);
      }
    }
    alike.forEach((key, refusals) -> found.accept(problem(key.group(), refusals)));
  }

  private static ProblemCode code(Refusal refusal) {
    return refusal.getKnown() ? ProblemCode.MEMBER_REFUSED : ProblemCode.CLIENT_REFUSED;
  }

  private static Problem problem(String group, List<Refusal> refusals) {
    Refusal latest =
        refusals.stream().max(Comparator.comparingLong(Refusal::getLastMillis)).orElseThrow();
    List<Refusal> same =
        refusals.stream().filter(each -> each.getCause() == latest.getCause()).toList();
    String text =
        "%s at %s%s is refused by %s: %s"
            .formatted(
                client(latest),
                list(same, Refusal::getAddress),
                group.isEmpty() ? "" : ", an agent of group " + group + ",",
                list(same, Refusal::getCoordinatorId),
                reason(latest));
    return Problem.ofGroup(code(latest), group, latest.getClient(), text, remedy(latest))
        .since(refusals.stream().mapToLong(Refusal::getSinceMillis).min().orElse(0));
  }

  private static String client(Refusal refusal) {
    if (refusal.getClient().isEmpty()) {
      return "an unknown client";
    }
    return (refusal.getKnown() ? "" : "a client that claims to be ") + refusal.getClient();
  }

  private static String list(List<Refusal> refusals, Function<Refusal, String> field) {
    return AmountText.abbreviate(refusals.stream().map(field).distinct().sorted().toList());
  }

  private static String reason(Refusal refusal) {
    return switch (refusal.getCause()) {
      case REFUSAL_CAUSE_NO_CREDENTIALS -> "it has neither a certificate nor a token";
      case REFUSAL_CAUSE_CERTIFICATE_UNTRUSTED -> "its certificate is not from a trusted CA";
      case REFUSAL_CAUSE_CERTIFICATE_EXPIRED -> "its certificate has expired";
      case REFUSAL_CAUSE_CERTIFICATE_EARLY -> "its certificate is not valid yet";
      case REFUSAL_CAUSE_TOKEN_UNKNOWN -> "its token is unknown, has expired or has been revoked";
      case REFUSAL_CAUSE_DENIED ->
          refusal.getMember().isEmpty()
              ? "it has no account with the role agent"
              : "its account does not allow member %s in group %s"
                  .formatted(refusal.getMember(), String.join(", ", refusal.getGroupsList()));
      case REFUSAL_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "its credentials are not accepted";
    };
  }

  private static Remedy remedy(Refusal refusal) {
    String condition = "stop that client or, if it should be a member, ";
    return switch (refusal.getCause()) {
      case REFUSAL_CAUSE_CERTIFICATE_EXPIRED -> CertificateRules.renewal(refusal.getClient());
      case REFUSAL_CAUSE_CERTIFICATE_EARLY ->
          Remedy.advice(
              "run NTP on the coordinators and on the machine that issued the certificate");
      case REFUSAL_CAUSE_CERTIFICATE_UNTRUSTED ->
          Remedy.advice(
              condition
                  + "give it a certificate from the cluster's CA, or add its CA to ca.crt on every coordinator");
      case REFUSAL_CAUSE_TOKEN_UNKNOWN ->
          Remedy.advice(
              condition
                  + "give it its account's current token, or a new one from baton access token or baton bundle service --token");
      case REFUSAL_CAUSE_DENIED ->
          refusal.hasNeeded()
              ? new Remedy(condition + "allow that", grant(refusal.getNeeded()))
              : Remedy.advice(
                  condition
                      + "have an admin give it an account with the role agent that allows its group and member id");
      case REFUSAL_CAUSE_NO_CREDENTIALS, REFUSAL_CAUSE_UNSPECIFIED, UNRECOGNIZED ->
          Remedy.advice(
              condition + "set its BATON_CREDENTIALS to a directory with its credentials");
    };
  }

  private static String grant(AgentPermissions needed) {
    return "baton access grant %s agent --groups %s%s%s"
        .formatted(
            pattern(needed.getAccount(), "NAME"),
            pattern(String.join(",", needed.getGroupsList()), "GROUPS"),
            needed.getMembers().isEmpty()
                ? ""
                : " --members " + pattern(needed.getMembers(), "PATTERN"),
            needed.getCreateGroups() ? " --create-groups" : "");
  }

  private static String pattern(String value, String placeholder) {
    return Remedy.argument(
        value, value.matches("[\\w*][\\w*.,:/@-]*") ? "'" + value + "'" : placeholder);
  }
}
