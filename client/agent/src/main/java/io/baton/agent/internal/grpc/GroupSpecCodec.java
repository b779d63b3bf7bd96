package io.baton.agent.internal.grpc;

import com.google.protobuf.Message;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Preference;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the settings of a new group to protobuf. The keys are those of a group file, with dots
 * for nesting, so that the agent needs no YAML parser. The coordinators validate the ranges of
 * values.
 */
public final class GroupSpecCodec {

  private static final Pattern LIST =
      Pattern.compile("(zones|checks\\.(.+)\\.command)(\\.[0-9]+)?");
  private static final Pattern HEADER = Pattern.compile("checks\\.(.+)\\.headers\\.([^.]+)");
  private static final Pattern NESTED = Pattern.compile("(members|checks)\\.(.+)\\.([^.]+)");

  /** Keeps a join below the size at which a coordinator would close the whole stream. */
  private static final int MAX_BYTES = 128 << 10;

  private final Map<String, String> settings;
  private final GroupSpec.Builder spec = GroupSpec.newBuilder();
  private final Map<String, Check.Builder> checks = new HashMap<>();

  private GroupSpecCodec(Map<String, String> settings) {
    this.settings = settings;
  }

  /** Throws an {@link IllegalArgumentException} that names the first key that cannot be read. */
  public static void validate(Map<String, String> settings) {
    var _ = encode(settings);
  }

  /** Returns whether valid settings name the mode active-passive, and do not just default to it. */
  public static boolean declaresActivePassive(Map<String, String> settings) {
    return encode(settings).getMode() == Mode.MODE_ACTIVE_PASSIVE;
  }

  /** Adds hold-if-peers-agree to valid settings, unless they have another mode or policy. */
  public static Map<String, String> holdingIfPeersAgree(Map<String, String> settings) {
    GroupSpec spec = encode(settings);
    if ((spec.getMode() != Mode.MODE_UNSPECIFIED && spec.getMode() != Mode.MODE_ACTIVE_PASSIVE)
        || spec.getFailover().getOnCoordinatorLoss()
            != CoordinatorLoss.COORDINATOR_LOSS_UNSPECIFIED) {
      return settings;
    }
    Map<String, String> holding = new LinkedHashMap<>(settings);
    holding.put("on-coordinator-loss", "hold-if-peers-agree");
    return Collections.unmodifiableMap(holding);
  }

  /** Converts the settings, or throws like {@link #validate}. */
  public static GroupSpec encode(Map<String, String> settings) {
    GroupSpecCodec codec = new GroupSpecCodec(settings);
    settings.forEach((key, value) -> {
      try {
        codec.read(key, value);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
      }
    });
    GroupSpec spec = codec.spec.build();
    if (spec.getSlots() == 0
        && (spec.getMode() == Mode.MODE_N_ACTIVE || spec.getMode() == Mode.MODE_SHARDED)) {
      throw new IllegalArgumentException("slots: is required for n-active and sharded groups");
    }
    if (spec.getSerializedSize() > MAX_BYTES) {
      throw new IllegalArgumentException("the settings are larger than " + MAX_BYTES + " bytes");
    }
    return spec;
  }

  private void read(String key, String value) {
    Matcher list = LIST.matcher(key);
    Matcher nested = NESTED.matcher(key);
    Matcher header = HEADER.matcher(key);
    if (header.matches()) {
      updateCheck(
          header.group(1), check -> check.getHttpBuilder().putHeaders(header.group(2), value));
    } else if (list.matches()) {
      List<String> items = items(list.group(1), key);
      if (list.group(2) == null) {
        spec.getPreferenceBuilder().clearZones().addAllZones(items);
      } else {
        updateCheck(
            list.group(2), check -> check.getCommandBuilder().clearArgv().addAllArgv(items));
      }
    } else if (!nested.matches()) {
      readScalar(key, value);
    } else if (nested.group(1).equals("checks")) {
      updateCheck(
          nested.group(2), check -> set(check, GroupKey.Section.CHECK, nested.group(3), value));
    } else {
      Preference.Builder preference = spec.getPreferenceBuilder();
      MemberPreference.Builder member =
          preference
              .getMembersOrDefault(nested.group(2), MemberPreference.getDefaultInstance())
              .toBuilder();
      set(member, GroupKey.Section.MEMBER, nested.group(3), value);
      preference.putMembers(nested.group(2), member.build());
    }
  }

  private void readScalar(String key, String value) {
    if (value.isBlank() && (key.equals("members") || key.equals("checks"))) {
      return;
    }
    set(spec, GroupKey.Section.GROUP, key, value);
  }

  /** Sets a field. Blank text, as templates leave it, sets nothing. */
  private void set(Message.Builder message, GroupKey.Section section, String key, String text) {
    WireField field = WireField.named(section, key);
    if (!text.isBlank()) {
      field.read(message, text);
    }
  }

  /** Returns the list that a key belongs to. Its items are numbered, or separated by commas. */
  private List<String> items(String list, String key) {
    if (key.equals(list)) {
      String text = settings.getOrDefault(list, "").strip();
      return text.isEmpty() ? List.of() : List.of(text.split(" *, *", -1));
    }
    Map<String, String> items = new LinkedHashMap<>();
    for (int i = 0; settings.containsKey(list + "." + i); i++) {
      items.put(list + "." + i, settings.get(list + "." + i));
    }
    if (!items.containsKey(key) || settings.containsKey(list)) {
      throw new IllegalArgumentException("number all items of the list, from 0 and without gaps");
    }
    return List.copyOf(items.values());
  }

  private void updateCheck(String name, Consumer<Check.Builder> update) {
    Check.Builder check =
        checks.computeIfAbsent(
            name, first -> spec.getChecksBuilder().addChecksBuilder().setName(name));
    Check.KindCase before = check.getKindCase();
    update.accept(check);
    if (before != Check.KindCase.KIND_NOT_SET && before != check.getKindCase()) {
      throw new IllegalArgumentException(
          "does not apply to a check of kind " + before.name().toLowerCase(Locale.ROOT));
    }
  }

  /** Returns the checks that the settings define. */
  public static List<CheckDefinition> checks(Map<String, String> settings) {
    return encode(settings).getChecks().getChecksList().stream().map(InboundCodec::check).toList();
  }
}
