package io.baton.spring.internal;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.DefaultStateDirectory;
import io.baton.spring.BatonProperties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the groups that the application is a member of, and their settings. */
public final class ConfiguredGroups {
  /**
   * One group and its settings.
   *
   * @param prefix the prefix of its properties: {@code baton} or {@code baton.groups.NAME}
   * @param member this instance's id in the group
   */
  public record Membership(
      String group, String prefix, String member, ExtendedProperties.Group settings) {}

  private final Membership defaultGroup;
  private final List<Membership> others = new ArrayList<>();

  /** Reads the groups from the properties, and generates a member id if none is set. */
  public ConfiguredGroups(BatonProperties properties, ExtendedProperties extended) {
    if (properties.group().isEmpty()) {
      throw new ConfigurationException(
          "baton.group",
          "is not set",
          "Set it to the name of the group whose members take turns at being active.");
    }
    String member =
        properties.member().isEmpty()
            ? Agent.generateMemberId(stateDirectory(properties, extended))
            : properties.member();
    defaultGroup =
        new Membership(properties.group(), "baton", member, settingsOf(properties, extended));
    extended.groups().forEach(this::add);
  }

  /** Only a process with the same id can prove with the directory that its predecessor is dead. */
  private static @Nullable Path stateDirectory(
      BatonProperties properties, ExtendedProperties extended) {
    ExtendedProperties.Peers peers = extended.peers();
    return properties.stateDirectory() == null && extended.surviveOutages()
        ? DefaultStateDirectory.of(peers.bind().isEmpty() ? peers.address() : peers.bind())
        : properties.stateDirectory();
  }

  private static ExtendedProperties.Group settingsOf(
      BatonProperties properties, ExtendedProperties extended) {
    return new ExtendedProperties.Group(
        true,
        properties.member(),
        properties.address(),
        properties.metadata(),
        extended.sharded(),
        extended.weight(),
        properties.followHealth(),
        extended.checksWhileActive(),
        extended.allowSpecCommands(),
        extended.progress(),
        extended.createGroup(),
        new ExtendedProperties.WhileActive(properties.whileActive().listeners()));
  }

  private void add(String name, ExtendedProperties.Group settings) {
    String prefix = "baton.groups." + name;
    if (name.equals(defaultGroup.group())) {
      throw new ConfigurationException(
          prefix,
          "repeats baton.group",
          "Put that group's settings directly under baton, and only other groups here.");
    }
    if (settings.enabled()) {
      String member = settings.member().isEmpty() ? defaultGroup.member() : settings.member();
      others.add(new Membership(name, prefix, member, settings));
    }
  }

  /** Returns the group of {@code baton.group}. */
  public Membership defaultGroup() {
    return defaultGroup;
  }

  /** Returns the groups under {@code baton.groups}. */
  public List<Membership> others() {
    return List.copyOf(others);
  }

  /** All groups, the default one first. */
  public List<Membership> all() {
    return Stream.concat(Stream.of(defaultGroup), others.stream()).toList();
  }

  /**
   * Returns the group that an annotation names; an empty name means the default group.
   *
   * @param source the annotated element, for the error message
   * @throws ConfigurationException if the application is not a member of that group
   */
  public Membership named(String name, Object source) {
    return all().stream()
        .filter(each -> name.isEmpty() || each.group().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new ConfigurationException(
                source.toString(),
                "names the group \"" + name + "\", which the application does not join",
                "Correct the name, or set baton.groups." + name + ".enabled=true."));
  }
}
