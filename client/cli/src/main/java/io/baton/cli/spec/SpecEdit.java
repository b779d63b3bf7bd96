package io.baton.cli.spec;

import static io.baton.cli.spec.CheckReader.CHECKS;
import static io.baton.cli.spec.PreferenceReader.MAX_LAG;
import static io.baton.cli.spec.PreferenceReader.MEMBERS;
import static io.baton.cli.spec.PreferenceReader.ZONES;

import io.baton.files.InvalidSettingsException;
import io.baton.files.Spelling;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.WireField;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies {@code KEY=VALUE} arguments to a group's settings. The arguments are written into a group
 * file, so that keys, values and errors are those of a file. Mistakes are usage errors.
 */
public final class SpecEdit {
  private static final List<String> KEYS =
      Stream.concat(
              GroupKey.in(GroupKey.Section.GROUP).stream().map(GroupKey::key),
              Stream.of(ZONES, MEMBERS, CHECKS))
          .toList();
  private static final Set<GroupKey> RESET_BY_ZERO =
      Set.of(GroupKey.STALL_TIMEOUT, GroupKey.LAST_STANDBY_TIMEOUT);
  private static final String SOURCE = "arguments";
  private static final String POSITION = "^" + SOURCE + "(:[0-9]+:[0-9]+)?: ";

  private final GroupSpec stored;
  private final Map<String, Object> tree;
  private final Set<List<String>> given = new HashSet<>();

  /** The top-level keys that are sent. Other settings keep their stored values. */
  private final Set<String> sent = new HashSet<>();

  private final Set<GroupKey> resets = new HashSet<>();

  /** Starts from a stored spec, or from the default instance for a new group. */
  public SpecEdit(GroupSpec stored) {
    this.stored = stored;
    this.tree = SpecText.tree(stored);
  }

  /** Sets a key. The value is literal text, except for a list or a mapping, which is YAML. */
  public void set(String assignment) {
    String[] parts = assignment.split("=", 2);
    if (parts.length < 2) {
      throw CommandFailure.usage("'" + assignment + "' is not KEY=VALUE, such as ttl=8s");
    }
    String value = parts[1].strip();
    // An unset variable in a script must not remove a protection.
    if (value.isEmpty()) {
      throw CommandFailure.usage(
          "%1$s: has no value; to remove or reset it, use --unset %1$s".formatted(parts[0]));
    }
    List<String> path = path(parts[0], value.startsWith("{"));
    parent(path).put(path.getLast(), yaml(path, value));
  }

  /** Removes a check, a member or one of their keys, or resets a setting to its default. */
  public void unset(String key) {
    List<String> path = path(key, false);
    String name = path.getLast();
    if (path.size() > 1) {
      if (parent(path).remove(name) == null) {
        throw CommandFailure.usage(key + ": is not set");
      }
    } else if (name.equals(GroupKey.REPLICATION.key())) {
      tree.put(name, "none");
    } else if (List.of(ZONES, MEMBERS, CHECKS).contains(name)) {
      tree.put(name, name.equals(ZONES) ? "[]" : new LinkedHashMap<>());
    } else {
      tree.remove(name);
      GroupKey.in(GroupKey.Section.GROUP).stream()
          .filter(each -> each.key().equals(name))
          .forEach(resets::add);
    }
  }

  /** Splits a key at the dots that nest, which those within a member's or check's name do not. */
  private List<String> path(String key, boolean isMapping) {
    String[] parts = key.split("\\.", 2);
    boolean isNested = parts.length == 2 && List.of(MEMBERS, CHECKS).contains(parts[0]);
    List<String> path = new ArrayList<>(List.of(isNested ? parts[0] : known(key)));
    if (isNested) {
      String rest = parts[1];
      Collection<String> leaves =
          parts[0].equals(CHECKS) ? CheckKey.names() : PreferenceReader.MEMBER_KEYS;
      int dot = rest.lastIndexOf('.');
      String owner = rest.substring(0, Math.max(dot, 0));
      String last = rest.substring(dot + 1);
      String headers = "." + CheckReader.HEADERS;
      boolean exists = tree.get(parts[0]) instanceof Map<?, ?> map && map.containsKey(rest);
      if (dot < 0 || exists || (isMapping && Spelling.find(last, leaves).isEmpty())) {
        path.add(rest);
      } else if (parts[0].equals(CHECKS) && owner.endsWith(headers)) {
        String check = owner.substring(0, owner.length() - headers.length());
        path.addAll(List.of(check, CheckReader.HEADERS, last));
      } else {
        path.addAll(List.of(owner, Spelling.find(last, leaves).orElse(last)));
      }
    }
    if (!given.add(path)) {
      throw CommandFailure.usage(key + ": is given twice");
    }
    sent.add(path.getFirst());
    return path;
  }

  private static String known(String key) {
    return Spelling.find(key, KEYS)
        .orElseThrow(() ->
            CommandFailure.usage(
                "unknown key '%s'%s; to list the keys: baton group describe"
                    .formatted(key, Spelling.suggestion(key, KEYS))));
  }

  @SuppressWarnings("unchecked") // every map in the tree has these types
  private Map<String, Object> parent(List<String> path) {
    Map<String, Object> parent = tree;
    for (String key : path.subList(0, path.size() - 1)) {
      if (!(parent.computeIfAbsent(key, _ -> new LinkedHashMap<>()) instanceof Map<?, ?> child)) {
        throw CommandFailure.usage(key + ": is given both as a whole and in parts");
      }
      parent = (Map<String, Object>) child;
    }
    return parent;
  }

  private static String yaml(List<String> path, String value) {
    String key = path.size() == 4 ? "" : path.getLast();
    if (path.equals(List.of(ZONES)) && !value.startsWith("[")) {
      return "[" + value + "]";
    }
    boolean isStructure =
        path.size() == 2
            || List.of(ZONES, MEMBERS, CHECKS, CheckReader.COMMAND, CheckReader.HEADERS)
                .contains(key);
    // The history and the diff show text in quotes, which a user may paste with them.
    boolean isQuoted = value.startsWith("\"") && value.endsWith("\"");
    return isStructure || isQuoted ? value : SettingTree.quoted(value);
  }

  /** Returns a spec with only the edited settings. The cluster replaces each list as a whole. */
  public GroupSpec spec() {
    Set<String> keys = new HashSet<>(sent);
    if (PreferenceReader.KEYS.stream().anyMatch(sent::contains)) {
      keys.addAll(List.of(ZONES, MEMBERS));
      if (stored.getPreference().hasMaxLag()) {
        keys.add(MAX_LAG);
      }
    }
    // The reader needs the mode to know which keys apply.
    if (SpecKey.WITH_SLOTS.contains(stored.getMode())) {
      keys.addAll(List.of(GroupKey.MODE.key(), GroupKey.SLOTS.key()));
    }
    Map<String, Object> document = new LinkedHashMap<>(tree);
    document.keySet().retainAll(keys);
    document.put(SpecReader.NAME, "edited");
    GroupSpec spec;
    try {
      spec = SpecFile.read(SOURCE, SettingTree.text(document), Map.of()).getFirst().spec();
    } catch (InvalidSettingsException invalid) {
      throw new CommandFailure(
          ExitCode.USAGE,
          invalid.mistakes().stream().map(line -> line.replaceFirst(POSITION, "")).toList());
    }
    for (SpecKey key : SpecKey.ALL) {
      if (key.wire().isZeroTimeout(spec)) {
        throw CommandFailure.usage(key.name() + ": must be greater than 0");
      }
    }
    return spec;
  }

  /** Returns the request. Only the cluster knows the defaults, so a reset replaces the spec. */
  public UpdateGroupRequest.Builder toUpdate() {
    GroupSpec edited = spec();
    if (RESET_BY_ZERO.containsAll(resets)) {
      GroupSpec.Builder partial = edited.toBuilder();
      resets.forEach(key -> WireField.of(key).read(partial, "0s"));
      return UpdateGroupRequest.newBuilder().setSpec(partial);
    }
    if (sent.contains(GroupKey.REPLICATION.key())) {
      throw CommandFailure.usage("replication: changes the defaults, so use --unset separately");
    }
    GroupSpec.Builder whole = stored.toBuilder();
    if (edited.hasPreference()) {
      whole.clearPreference();
    }
    if (edited.hasChecks()) {
      whole.clearChecks();
    }
    resets.forEach(key -> WireField.of(key).clear(whole));
    return UpdateGroupRequest.newBuilder().setSpec(whole.mergeFrom(edited)).setReplace(true);
  }

  /** Names the key and the unit in the cluster's rejection of a value. */
  public static CommandFailure explain(CommandFailure failure) {
    return failure
        .refusal()
        .filter(refusal -> refusal.field().startsWith(SpecKey.SPEC))
        .map(refusal ->
            new CommandFailure(
                failure.code(),
                GroupFile.describe(
                    ErrorDetail.newBuilder()
                        .setField(refusal.field())
                        .setMessage(refusal.message())
                        .build())))
        .orElse(failure);
  }
}
