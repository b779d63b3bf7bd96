package io.baton.files.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GroupKeyTest {
  @Test
  void everySingleValuedFieldOfTheApiHasOneKey() {
    assertCovers(GroupKey.Section.GROUP, GroupSpec.getDescriptor());
    assertCovers(GroupKey.Section.MEMBER, MemberPreference.getDescriptor());
    assertCovers(GroupKey.Section.CHECK, Check.getDescriptor());
  }

  private static void assertCovers(GroupKey.Section section, Descriptor message) {
    assertThat(GroupKey.in(section))
        .map(GroupKey::field)
        .containsExactlyInAnyOrderElementsOf(
            paths(message)
                .filter(path -> !path.equals("name"))
                // The same keys fill this field, which members of 0.6.0 do not know.
                .map(path -> path.replace("http_with_options.", "http."))
                .distinct()
                .toList());
  }

  private static Stream<String> paths(Descriptor message) {
    return message.getFields().stream()
        .filter(field -> !field.isRepeated())
        .flatMap(field ->
            field.getJavaType() == JavaType.MESSAGE
                ? paths(field.getMessageType()).map(path -> field.getName() + "." + path)
                : Stream.of(field.getName()));
  }
}
