package io.baton.coordinator.state.spec;

import static io.baton.files.internal.SettingTree.duration;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.HttpOptions;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.UrlPasswords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Describes a change of a group's settings for the history, in the words of a group file. The
 * details {@code old.KEY} and {@code new.KEY} have the values, and {@code omitted} counts the
 * changes that did not fit.
 */
public final class SpecDifference {
  /** Precedes the key of a setting's earlier value. */
  public static final String OLD = "old.";

  /** Precedes the key of a setting's new value. */
  public static final String NEW = "new.";

  /** The detail with the number of changes that are not listed. */
  public static final String OMITTED = "omitted";

  private static final int MAX_CHARS = 2_048;

  /**
   * The arguments of a command that the history shows: an option's name, a path, a port or a URL.
   * Any other could be a password, and the history outlives the spec and reaches logs and hooks.
   */
  private static final Pattern HARMLESS =
      Pattern.compile("-[A-Za-z]|--[a-z-]+|/[a-z0-9._/-]+|[0-9]{1,5}|https?://\\S+");

  /** These keys follow other settings by themselves, so only a raise of the level changes them. */
  private static final List<String> IMPLIED =
      List.of(GroupKey.DEADLINES.key(), GroupKey.LOCK_DELAY_SCOPE.key());

  private SpecDifference() {}

  /** A value that is compared in full, but shown without its secrets. */
  private record Masked(Object value, String shown) {
    @Override
    public String toString() {
      return shown;
    }
  }

  /** Returns the details of the event. An empty value means that the setting does not exist. */
  public static Map<String, String> details(GroupSpec from, GroupSpec to) {
    Map<String, String> details = new TreeMap<>();
    int chars = 0;
    int omitted = 0;
    for (SettingTree.Change change : SettingTree.diff(tree(from), tree(to))) {
      if (IMPLIED.contains(change.key()) && (change.from().isEmpty() || change.to().isEmpty())) {
        continue;
      }
      String before = shorten(change.from());
      String after = shorten(change.to());
      chars += 2 * change.key().length() + before.length() + after.length();
      if (chars > MAX_CHARS) {
        omitted++;
      } else {
        details.put(OLD + change.key(), before);
        details.put(NEW + change.key(), after);
      }
    }
    details.put(OMITTED, omitted == 0 ? "" : Integer.toString(omitted));
    return details;
  }

  private static String shorten(String value) {
    int limit = StateLimits.MAX_DETAIL_CHARS;
    return value.codePointCount(0, value.length()) <= limit
        ? value
        : value.substring(0, value.offsetByCodePoints(0, limit)) + "...";
  }

  private static Map<String, Object> tree(GroupSpec spec) {
    Map<String, Object> tree = new LinkedHashMap<>();
    GroupKey.in(GroupKey.Section.GROUP).forEach(key -> tree.put(key.key(), value(key, spec)));
    tree.put(
        "zones",
        SettingTree.list(spec.preference().zones().stream().map(SettingTree::quoted).toList()));
    Map<String, Object> checks = new TreeMap<>();
    spec.checks().forEach(check -> checks.put(check.name(), tree(check)));
    tree.put("checks", checks);
    Map<String, Object> members = new TreeMap<>();
    spec.preference()
        .members()
        .forEach((id, member) -> {
          Map<String, Object> values = new TreeMap<>();
          values.put(GroupKey.PRIORITY.key(), member.priority());
          if (member.weight() != 0) {
            values.put(GroupKey.WEIGHT.key(), member.weight());
          }
          members.put(id, values);
        });
    tree.put("members", members);
    return tree;
  }

  private static Object value(GroupKey key, GroupSpec spec) {
    FailoverPolicy failover = spec.failover();
    long lag = spec.preference().maxLag();
    return switch (key) {
      case MODE -> word(spec.mode());
      case SLOTS -> spec.slots();
      case MIN_ACTIVE -> spec.minActive();
      case TTL -> duration(spec.ttlMillis());
      case KEEPALIVE -> duration(spec.keepaliveMillis());
      case PROMOTE_DEADLINE -> duration(spec.promoteMillis());
      case DEMOTE_DEADLINE -> duration(spec.demoteMillis());
      case ON_DEMOTE_DEADLINE -> word(OnDemoteDeadline.of(spec));
      case FAILOVER -> word(failover.kind());
      case DISCONNECT_GRACE -> duration(failover.disconnectGraceMillis());
      case LOCK_DELAY -> duration(failover.lockDelayMillis());
      case LOCK_DELAY_SCOPE -> failover.lockDelayMillis() == 0 ? "" : word(LockDelayScope.of(spec));
      case COOL_DOWN -> duration(failover.coolDownMillis());
      case FLAP_BUDGET -> failover.flapBudget();
      case FLAP_WINDOW -> duration(failover.flapWindowMillis());
      case FAILBACK -> word(failover.failback());
      case ON_COORDINATOR_LOSS -> word(failover.onCoordinatorLoss());
      case MAX_MOVES -> spec.maxMoves();
      case SPREAD -> word(SpreadPolicy.of(spec));
      case REPLICATION -> word(ReplicationMode.of(spec));
      case DEADLINES ->
          ReplicationMode.of(spec) == ReplicationMode.NONE ? "" : word(Deadlines.of(spec));
      case CROSS_ZONE_FAILOVER -> word(CrossZoneFailover.of(spec));
      case MAX_LAG -> lag == Preference.ANY_LAG ? "any" : Long.toString(lag);
      case MIN_IN_SYNC, MAX_IN_SYNC -> setting(key, spec);
      case STALL_TIMEOUT, LAST_STANDBY_TIMEOUT ->
          setting(key, spec) == 0 ? "" : duration(setting(key, spec));
      default -> duration(setting(key, spec));
    };
  }

  private static long setting(GroupKey key, GroupSpec spec) {
    return spec.setting(GroupSetting.valueOf(key.name()));
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Map<String, Object> tree(GroupCheck check) {
    Map<String, Object> tree = new LinkedHashMap<>();
    List<String> target = check.target();
    tree.put(word(check.kind()), text(target.getFirst()));
    switch (check.kind()) {
      case COMMAND -> tree.put(word(check.kind()), command(target));
      case DISK -> tree.put(GroupKey.MIN_FREE.key(), SettingTree.size(check.minFreeBytes()));
      case GRPC ->
          tree.put(GroupKey.SERVICE.key(), text(target.size() < 2 ? "" : target.getLast()));
      case HTTP -> {
        HttpOptions options = HttpOptions.in(target);
        GroupKey.in(GroupKey.Section.CHECK).stream()
            .filter(key -> !options.get(key).isEmpty())
            .forEach(key -> tree.put(key.key(), text(options.get(key))));
      }
      case TCP -> {}
    }
    tree.put(GroupKey.INTERVAL.key(), duration(check.intervalMillis()));
    tree.put(GroupKey.TIMEOUT.key(), duration(check.timeoutMillis()));
    tree.put(GroupKey.RISE.key(), check.rise());
    tree.put(GroupKey.FALL.key(), check.fall());
    if (check.hasHttpOptions() && !HttpOptions.in(target).headers().isEmpty()) {
      Map<String, Object> headers = new TreeMap<>();
      HttpOptions.in(target).headers().forEach((name, value) -> headers.put(name, text(value)));
      tree.put("headers", headers);
    }
    return tree;
  }

  private static Masked text(String value) {
    return new Masked(value, SettingTree.quoted(UrlPasswords.mask(value)));
  }

  /** The mask has no quotes, which is invalid YAML, so it cannot be stored by a careless undo. */
  private static Masked command(List<String> arguments) {
    List<String> shown = new ArrayList<>();
    for (String each : arguments) {
      boolean isShown = shown.isEmpty() ? each.matches("\\S+") : HARMLESS.matcher(each).matches();
      shown.add(isShown ? SettingTree.quotedArgument(UrlPasswords.mask(each)) : "***");
    }
    return new Masked(arguments, SettingTree.list(shown));
  }
}
