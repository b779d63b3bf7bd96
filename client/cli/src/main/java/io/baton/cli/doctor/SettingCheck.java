package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.SetupRules;
import io.baton.proto.v1.CoordinatorSetup;
import io.baton.proto.v1.ExamineResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that the coordinators agree on the settings that must match, and that they require
 * authentication.
 */
final class SettingCheck {
  private SettingCheck() {}

  static CheckReport of(ClusterFacts facts) {
    SortedMap<String, CoordinatorSetup> setups = new TreeMap<>();
    facts.examineResponses().forEach(each -> setups.put(each.getCoordinatorId(), setup(each)));
    List<Problem> findings = new ArrayList<>();
    SetupRules.checkSettings(setups, findings::add);
    return new CheckReport(
        Area.SETTINGS, setups.isEmpty() ? "" : SetupRules.describeSettings(setups), findings);
  }

  private static CoordinatorSetup setup(ExamineResponse response) {
    return CoordinatorSetup.newBuilder()
        .setElectionMinMillis(response.getElectionMinMillis())
        .setElectionMaxMillis(response.getElectionMaxMillis())
        .setTlsMode(response.getTlsMode())
        .setExposed(response.getExposed())
        .setDevelopment(response.getDevelopment())
        .build();
  }
}
