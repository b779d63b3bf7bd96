package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.LineageHistory;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.replica.Succession;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Creates records with random values, so that a round-trip test finds any field that a codec omits.
 */
final class RandomRecords {
  private static final String ALPHABET = "ab\0\u00e9\u20ac._-";
  private final Random random;

  RandomRecords(long seed) {
    random = new Random(seed);
  }

  /**
   * Returns a random record of the given type. For a sealed interface, picks one of the permitted
   * types at random.
   */
  <T> T of(Class<T> type) {
    if (type == AccessControl.class) {
      Account account = of(Account.class);
      return type.cast(
          new AccessControl(random.nextBoolean(), new TreeMap<>(Map.of(account.name(), account))));
    }
    if (type == OptionalLong.class) {
      return type.cast(
          random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextInt(3)));
    }
    if (type == ReplicatedData.class) {
      return type.cast(replicatedData());
    }
    if (type.isSealed()) {
      Class<?>[] permitted = type.getPermittedSubclasses();
      return type.cast(of(permitted[random.nextInt(permitted.length)]));
    }
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    @Nullable Object[] values = Arrays.stream(components).map(this::value).toArray();
    try {
      Constructor<T> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot instantiate " + type, e);
    }
  }

  private @Nullable Object value(RecordComponent component) {
    boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    if (nullable && random.nextInt(3) == 0) {
      return null;
    }
    if (component.getName().equals("unknownFields")) {
      return bytesAsChars();
    }
    if (component.getName().equals("level") || component.getName().equals("featureLevel")) {
      return FeatureLevel.FIRST + random.nextInt(FeatureLevel.LATEST);
    }
    return value(component.getGenericType());
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      return generic.getRawType() == List.class
          ? list(arguments[0])
          : map(arguments[0], arguments[1]);
    }
    Class<?> plain = (Class<?>) type;
    if (plain == String.class) {
      return text();
    } else if (plain == long.class) {
      return random.nextBoolean() ? random.nextLong() : (long) random.nextInt(3);
    } else if (plain == int.class || plain == Integer.class) {
      return random.nextInt();
    } else if (plain == boolean.class) {
      return random.nextBoolean();
    } else if (plain == BigInteger.class) {
      return new BigInteger(random.nextInt(70), random);
    } else if (plain == UUID.class) {
      return new UUID(random.nextLong(), random.nextLong());
    } else if (plain == Long.class) {
      return random.nextLong();
    } else if (plain.isEnum()) {
      Object[] constants = plain.getEnumConstants();
      return constants[random.nextInt(constants.length)];
    }
    return of(plain);
  }

  private List<Object> list(Type element) {
    List<Object> list = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      list.add(value(element));
    }
    return list;
  }

  private Map<Object, Object> map(Type key, Type element) {
    Map<Object, Object> map = new HashMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      map.put(value(key), value(element));
    }
    return map;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }

  private String bytesAsChars() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      text.append((char) random.nextInt(256));
    }
    return text.toString();
  }

  /** Returns data whose replicas and lease agree with the keys under which they are stored. */
  private ReplicatedData replicatedData() {
    ReplicaRecord replica = of(ReplicaRecord.class);
    Lease lease =
        new Lease(
                text(),
                0,
                text(),
                1,
                2,
                3,
                4,
                true,
                true,
                of(Lease.Revocation.class),
                null,
                false,
                0,
                false)
            .pin(5);
    FinalPosition last =
        random.nextBoolean() ? null : new FinalPosition(lease, of(OptionalLong.class));
    return new ReplicatedData(
        lease.group(),
        Map.of(replica.member(), replica),
        of(LineageHistory.class),
        of(InSyncSet.class),
        of(Succession.class).withFinalPosition(last));
  }
}
