package io.baton.coordinator.state.search;

import io.baton.coordinator.state.model.PendingDelay;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Computes a {@link Fingerprint} from the fields of entities and models. States get the same
 * fingerprint if they differ only in ways that {@link FieldKind} declares irrelevant. Members are
 * not interchangeable, because the smallest ID breaks ties.
 */
final class StateHasher {
  private record HashedField(Field field, FieldKind kind) {}

  private static final ClassValue<List<HashedField>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<HashedField> computeValue(Class<?> type) {
          List<HashedField> fields = new ArrayList<>();
          for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
              if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                field.setAccessible(true);
                fields.add(new HashedField(field, FieldKind.of(field)));
              }
            }
          }
          fields.removeIf(each -> each.kind() == FieldKind.IGNORED);
          return fields;
        }
      };

  private long high = 1;
  private long low = 2;
  private long[] revisions = new long[16];
  private int count;

  /** Returns a hasher to which only the given value has been added. */
  static StateHasher of(Object value) {
    StateHasher hasher = new StateHasher();
    hasher.add(value, FieldKind.EXACT);
    return hasher;
  }

  /** Adds everything that was added to another hasher. */
  void addAll(StateHasher other) {
    mix(other.high);
    mix(other.low);
    for (int i = 0; i < other.count; i++) {
      addNumber(other.revisions[i], FieldKind.ORDERED);
    }
  }

  /** Replaces each revision by its rank, and returns the result. Call this only once. */
  Fingerprint finish() {
    long[] sorted = Arrays.copyOf(revisions, count + 1); // Includes 0, which keeps its rank.
    Arrays.sort(sorted);
    int distinct = 1;
    for (int i = 1; i < sorted.length; i++) {
      if (sorted[i] != sorted[distinct - 1]) {
        sorted[distinct++] = sorted[i];
      }
    }
    for (int i = 0; i < count; i++) {
      mix(Arrays.binarySearch(sorted, 0, distinct, revisions[i]));
    }
    return new Fingerprint(high, low);
  }

  private void add(Object value, FieldKind kind) {
    switch (value) {
      case String text -> addText(text);
      case Enum<?> constant -> addText(constant.name());
      case Number number -> addNumber(number.longValue(), kind);
      case Boolean flag -> mix(flag ? 1 : 0);
      case PendingDelay delay -> {
        boolean numberIsRevision =
            delay.kind() == PendingDelay.Kind.FLAP
                || delay.kind() == PendingDelay.Kind.RETURN
                || delay.kind() == PendingDelay.Kind.RETRY
                || delay.kind() == PendingDelay.Kind.PROOF
                || delay.kind() == PendingDelay.Kind.DRAIN
                || delay.kind() == PendingDelay.Kind.ABSENCE;
        addText(delay.group());
        addText(delay.kind().name());
        addNumber(delay.number(), numberIsRevision ? FieldKind.ORDERED : FieldKind.EXACT);
        mix(delay.millis());
      }
      case Record _, Part _ -> addFields(value);
      case OptionalLong optional -> {
        mix(optional.isPresent() ? 1 : 0);
        addNumber(optional.orElse(0), kind);
      }
      case List<?> list -> {
        mix(list.size());
        for (Object element : list) {
          add(element, kind);
        }
      }
      case Map<?, ?> map -> {
        mix(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          add(entry.getKey(), kind);
          add(entry.getValue(), kind);
        }
      }
      case null -> mix(-1);
      default -> throw new IllegalArgumentException("cannot hash a " + value.getClass().getName());
    }
  }

  private void addFields(Object value) {
    mix(value.getClass().getName().hashCode());
    try {
      for (HashedField each : FIELDS.get(value.getClass())) {
        add(each.field().get(value), each.kind());
      }
    } catch (IllegalAccessException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  private void addNumber(long number, FieldKind kind) {
    if (kind != FieldKind.ORDERED) {
      mix(kind == FieldKind.FLAG ? Long.signum(number) : number);
      return;
    }
    if (count == revisions.length) {
      revisions = Arrays.copyOf(revisions, 2 * count);
    }
    revisions[count++] = number;
  }

  private void addText(String text) {
    mix(text.length());
    for (int i = 0; i < text.length(); i++) {
      mix(text.charAt(i));
    }
  }

  private void mix(long value) {
    high = (high ^ value) * 0x9E3779B97F4A7C15L;
    high ^= high >>> 32;
    low = (low + value + 1) * 0xBF58476D1CE4E5B9L;
    low ^= low >>> 29;
  }
}
