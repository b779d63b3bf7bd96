package io.baton.cli.command.sidecar;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out {@code baton run --help}: each mode with its own options, and then the shared ones.
 * picocli's argument groups would also change how the options are parsed.
 */
public final class RunHelp {
  /** A heading, and the names of its options, separated by spaces. */
  private record Section(String heading, String options) {}

  private static final List<Section> SECTIONS =
      List.of(
          new Section("A service file, in any mode\n  baton run -f FILE", "--file"),
          mode(
              "Cold mode (default): the command runs only on the active member",
              "-- COMMAND...",
              ""),
          mode(
              "Unit mode: a systemd unit runs only on the active member",
              "--unit UNIT [--install]",
              "--unit --install --uninstall"),
          mode(
              "API mode: the command runs on every member, and asks for the role",
              "--api -- COMMAND...",
              "--api --api-socket --role-optional"),
          mode(
              "Warm mode: the command runs on every member, and hooks switch its role",
              "--warm --on-active HOOK --on-passive HOOK -- COMMAND...",
              "--warm --on-active --on-passive --starts-passive --start-timeout"),
          mode(
              "Recipe mode: a database runs on every member, as the primary or a replica",
              "--recipe NAME --address HOST:PORT -- COMMAND...",
              "--recipe --forking"),
          new Section(
              "In the modes with a command:",
              "--containment --no-crash-witness --stop-signal --epoch-file"),
          new Section(
              "Restarts and stops:",
              "--restarts --restart-window --restart-unhealthy --linger --stop-grace"),
          new Section(
              "Standby checks and rollouts:",
              "--standby-check --standby-check-timeout --settle-time --rollout --rollout-trial"),
          new Section("Floating IP addresses, in any mode or alone:", "--ip --dev"));

  private static Section mode(String title, String arguments, String options) {
    return new Section(title + "\n  baton run GROUP " + arguments, options);
  }

  private RunHelp() {}

  public static void applyTo(CommandSpec spec) {
    spec.usageMessage()
        .sectionMap()
        .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, RunHelp::options);
  }

  private static String options(Help help) {
    List<OptionSpec> others = new ArrayList<>(help.commandSpec().options());
    StringBuilder text = new StringBuilder();
    for (Section section : SECTIONS) {
      List<OptionSpec> options =
          Stream.of(section.options().split(" ", -1))
              .filter(name -> !name.isEmpty())
              .map(help.commandSpec()::findOption)
              .toList();
      others.removeAll(options);
      text.append(render(help, section.heading(), options));
    }
    return text
        + render(help, "The member:", others.stream().filter(each -> !each.inherited()).toList())
        + render(help, "Global options:", others.stream().filter(OptionSpec::inherited).toList());
  }

  private static String render(Help help, String heading, List<OptionSpec> options) {
    return "\n"
        + heading
        + "\n"
        + help.optionListExcludingGroups(
            options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
  }
}
