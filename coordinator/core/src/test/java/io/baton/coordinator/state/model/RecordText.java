package io.baton.coordinator.state.model;

import io.baton.coordinator.state.SealedRecords;
import io.baton.coordinator.state.job.JobSupervision;
import io.baton.coordinator.state.model.OperatingState.WithheldFailovers;
import io.baton.coordinator.state.replica.CopyEvidence;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.Preference;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to and from one line of text, such as {@code
 * Join(session=3,group=orders,readiness=READY)}.
 *
 * <p>As in protobuf, components with their type's default value (0, false, empty or null) are
 * omitted on writing and restored on reading. A recorded text and its digest therefore stay the
 * same when a record gains a component that they do not use. Lists and maps must not contain empty
 * strings.
 */
public final class RecordText {
  private static final Map<String, String> RECORDED_NAMES =
      Map.ofEntries(
          Map.entry("AccessControl", "Access"),
          Map.entry("CommandRequest", "Request"),
          Map.entry("CoordinatorInfo", "Coordinator"),
          Map.entry("DrainRecord", "Drain"),
          Map.entry("GracefulRelease", "Release"),
          Map.entry("HistoryRetention", "Chronicle"),
          Map.entry("LockClaimState", "Claim"),
          Map.entry("MemberLocation", "Site"),
          Map.entry("OperatingState", "Standing"),
          Map.entry("PauseRecord", "Pause"),
          Map.entry("PeerAgreement", "Agreement"),
          Map.entry("PendingDelay", "Wait"),
          Map.entry("ReplicationProgress", "Progress"),
          Map.entry("StopRecord", "Stop"),
          Map.entry("StoredResponse", "StoredAnswer"),
          Map.entry("WithheldFailovers", "Withheld"),
          Map.entry("operating", "standing"));

  /** The default values of components that are records or enums. */
  private static final Map<Class<?>, Object> DEFAULTS =
      Map.of(
          HistoryLane.class, HistoryLane.GENERAL,
          MemberLocation.class, MemberLocation.UNKNOWN,
          ReplicationProgress.class, ReplicationProgress.NONE,
          FailoverPolicy.class, FailoverPolicy.DEFAULT,
          Preference.class, Preference.NONE,
          MemberRecord.class, MemberRecord.NONE,
          CopyEvidence.class, CopyEvidence.NONE,
          JobSupervision.class, JobSupervision.NONE,
          OperatingState.class, OperatingState.NORMAL,
          WithheldFailovers.class, WithheldFailovers.NONE);

  /** Caches reflection, which would otherwise dominate a replay. */
  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

  private static final Map<Class<?>, List<Class<?>>> SUBTYPES = new ConcurrentHashMap<>();

  private static final Map<Class<?>, Constructor<?>> CONSTRUCTORS = new ConcurrentHashMap<>();

  private final String text;
  private int offset;

  private RecordText(String text) {
    this.text = text;
  }

  // ------------------------------------------------------------------ writing

  public static String write(Record record) {
    StringBuilder components = new StringBuilder();
    for (RecordComponent component : componentsOf(record.getClass())) {
      Object value = valueOf(record, component);
      if (value != null && !isDefault(value)) {
        components
            .append(components.isEmpty() ? "" : ",")
            .append(recordedName(component.getName()))
            .append('=');
        components.append(writeValue(value));
      }
    }
    return recordedName(record.getClass().getSimpleName()) + "(" + components + ")";
  }

  /**
   * Returns the name that a record or component had when the logs were recorded, because the
   * digests depend on names.
   */
  private static String recordedName(String name) {
    return RECORDED_NAMES.getOrDefault(name, name);
  }

  private static RecordComponent[] componentsOf(Class<?> type) {
    return COMPONENTS.computeIfAbsent(
        type,
        key -> {
          RecordComponent[] components = key.getRecordComponents();
          // Saves the access check of every call.
          Arrays.stream(components).forEach(each -> each.getAccessor().setAccessible(true));
          return components;
        });
  }

  private static String writeValue(Object value) {
    if (value instanceof Record record) {
      return write(record);
    }
    if (value instanceof List<?> list) {
      return "[" + String.join(",", list.stream().map(RecordText::writeValue).toList()) + "]";
    }
    if (value instanceof Map<?, ?> map) {
      TreeMap<String, String> sorted = new TreeMap<>();
      map.forEach((k, v) -> sorted.put(writeValue(k), writeValue(v)));
      List<String> entries =
          sorted.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).toList();
      return "{" + String.join(",", entries) + "}";
    }
    return value instanceof Enum<?> constant
        ? constant.name()
        : URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
  }

  private static boolean isDefault(Object value) {
    return value.equals(0L)
        || value.equals(0)
        || value.equals(false)
        || value.equals("")
        || value.equals(List.of())
        || value.equals(Map.of())
        || value.equals(DEFAULTS.get(value.getClass()));
  }

  private static @Nullable Object valueOf(Record record, RecordComponent component) {
    try {
      return component.getAccessor().invoke(record);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(e);
    }
  }

  // ------------------------------------------------------------------ reading

  /** Reads a record of this type, or of one that the sealed type permits. */
  public static <T> T read(Class<T> type, String text) {
    RecordText reader = new RecordText(text);
    T value = type.cast(reader.record(type));
    if (reader.offset != text.length()) {
      throw reader.unexpected();
    }
    return value;
  }

  private Object record(Class<?> declared) {
    Class<?> type = findRecordType(declared, token());
    Map<String, RecordComponent> components = new LinkedHashMap<>();
    for (RecordComponent component : componentsOf(type)) {
      components.put(component.getName(), component);
    }
    Map<String, Object> values = new LinkedHashMap<>();
    expect('(');
    while (!consume(')')) {
      String name = token();
      RecordComponent component = components.get(name);
      if (component == null) {
        throw new IllegalArgumentException(type.getSimpleName() + " has no component " + name);
      }
      expect('=');
      values.put(name, value(component.getGenericType()));
      consume(',');
    }
    return construct(type, components, values);
  }

  private static Class<?> findRecordType(Class<?> declared, String name) {
    return SUBTYPES.computeIfAbsent(declared, type -> List.copyOf(SealedRecords.of(type))).stream()
        .filter(c -> recordedName(c.getSimpleName()).equals(name))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException(name + " is not a " + declared.getSimpleName()));
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      return generic.getRawType() == List.class
          ? list(arguments[0])
          : map((Class<?>) arguments[0], arguments[1]);
    }
    Class<?> plain = (Class<?>) type;
    return plain.isRecord() || plain.isInterface() ? record(plain) : scalar(plain, token());
  }

  private List<Object> list(Type element) {
    List<Object> values = new ArrayList<>();
    expect('[');
    while (!consume(']')) {
      values.add(value(element));
      consume(',');
    }
    return values;
  }

  private Map<Object, Object> map(Class<?> keyType, Type element) {
    Map<Object, Object> values = new LinkedHashMap<>();
    expect('{');
    while (!consume('}')) {
      Object key = scalar(keyType, token());
      expect('=');
      values.put(key, value(element));
      consume(',');
    }
    return values;
  }

  private static Object scalar(Class<?> type, String token) {
    if (type == long.class || type == Long.class) {
      return Long.valueOf(token);
    }
    if (type == OptionalLong.class) {
      String number = token.replaceAll("[^-0-9]", "");
      return number.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(number));
    }
    if (type == int.class) {
      return Integer.valueOf(token);
    }
    if (type == boolean.class) {
      return Boolean.valueOf(token);
    }
    if (type.isEnum()) {
      return Arrays.stream(type.getEnumConstants())
          .filter(c -> c.toString().equals(token))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException(token + " is not a constant of " + type));
    }
    return token;
  }

  private static Object construct(
      Class<?> type, Map<String, RecordComponent> components, Map<String, Object> values) {
    Class<?>[] types =
        components.values().stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    @Nullable Object[] arguments = new @Nullable Object[types.length];
    int i = 0;
    for (String name : components.keySet()) {
      arguments[i] = values.containsKey(name) ? values.get(name) : defaultOf(types[i]);
      i++;
    }
    try {
      Constructor<?> constructor = CONSTRUCTORS.get(type);
      if (constructor == null) {
        constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        CONSTRUCTORS.put(type, constructor);
      }
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(type.getSimpleName() + values, e);
    }
  }

  private static @Nullable Object defaultOf(Class<?> type) {
    if (type == List.class) {
      return List.of();
    }
    if (type == Map.class) {
      return Map.of();
    }
    if (type == String.class) {
      return "";
    }
    if (type == boolean.class) {
      return false;
    }
    if (type == long.class || type == Long.class) {
      return 0L;
    }
    return type == int.class ? 0 : DEFAULTS.get(type);
  }

  // ------------------------------------------------------------------ tokens

  private String token() {
    int start = offset;
    while (offset < text.length() && "()[]{}=,".indexOf(text.charAt(offset)) < 0) {
      offset++;
    }
    return URLDecoder.decode(text.substring(start, offset), StandardCharsets.UTF_8);
  }

  private boolean consume(char c) {
    if (offset >= text.length()) {
      throw unexpected();
    }
    boolean here = text.charAt(offset) == c;
    offset += here ? 1 : 0;
    return here;
  }

  private void expect(char c) {
    if (!consume(c)) {
      throw unexpected();
    }
  }

  private IllegalArgumentException unexpected() {
    return new IllegalArgumentException("unexpected input at offset " + offset + " of: " + text);
  }
}
