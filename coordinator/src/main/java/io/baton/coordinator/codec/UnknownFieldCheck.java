package io.baton.coordinator.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;

/**
 * Refuses what a newer version wrote into a message of a known kind. To drop it would mean to
 * decide without it, and so differently.
 */
final class UnknownFieldCheck {
  private UnknownFieldCheck() {}

  static void refuse(Message message) throws CorruptDataException {
    if (!message.getUnknownFields().asMap().isEmpty()) {
      throw new CorruptDataException(
          "%s has field %d, which this version does not know; a newer one wrote it"
              .formatted(
                  message.getDescriptorForType().getName(),
                  message.getUnknownFields().asMap().keySet().iterator().next()));
    }
    for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
      if (field.getKey().getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        refuseWithin(field.getValue());
      }
    }
  }

  private static void refuseWithin(Object value) throws CorruptDataException {
    if (value instanceof Message one) {
      refuse(one);
    } else {
      for (Object each : (List<?>) value) {
        refuse((Message) each);
      }
    }
  }
}
