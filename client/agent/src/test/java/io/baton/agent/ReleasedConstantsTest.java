package io.baton.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that released public constants keep their values. Services rely on these values, and the
 * compiler inlines some of them. japicmp checks the rest of the released API.
 */
class ReleasedConstantsTest {
  private static final Path CLASSES = Path.of("target/classes");
  private static final Path RELEASED = Path.of("../../proto/src/recorded/released/constants.txt");
  private static final Path CURRENT = Path.of("target/released/constants.txt");

  private final Set<String> constants = new TreeSet<>();

  @Test
  void releasedConstantsStillExistWithTheSameValues() throws Exception {
    for (String folder : List.of("", "health", "lock", "watch")) {
      for (Class<?> type : publicTypes(CLASSES.resolve("io/baton/agent").resolve(folder))) {
        for (Field field : type.getFields()) {
          if (Modifier.isStatic(field.getModifiers()) && !field.isEnumConstant()) {
            constants.add(type.getName() + "." + field.getName() + " = " + field.get(null));
          }
        }
      }
    }
    Files.createDirectories(CURRENT.getParent());
    Files.write(CURRENT, constants);

    assertThat(Files.readAllLines(RELEASED))
        .filteredOn(line -> !constants.contains(line.substring(line.indexOf(' ') + 1)))
        .as("released constants that were removed or changed, each with its first release")
        .isEmpty();
  }

  private static List<Class<?>> publicTypes(Path folder)
      throws IOException, ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(file -> file.toString().endsWith(".class")).toList()) {
        String path = CLASSES.relativize(file).toString();
        Class<?> type = Class.forName(path.replace(".class", "").replace('/', '.'));
        if (Modifier.isPublic(type.getModifiers())) {
          types.add(type);
        }
      }
    }
    return types;
  }
}
