package io.baton.jepsen.kubernetes.node;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An unpacked image: a directory with the root file system and the OCI configuration. */
record Image(Path root, JsonObject config) {
  /** Finds REGISTRY/PATH/NAME:TAG in the store as NAME@TAG, or else as NAME. */
  static Image find(Path store, String reference) throws IOException {
    String tagged = reference.replaceAll(".*/|@.*", "").replace(':', '@');
    for (String name : List.of(tagged, tagged.replaceAll("@.*", ""))) {
      if (Files.exists(store.resolve(name))) {
        Path directory = store.resolve(name).toRealPath();
        JsonElement json =
            JsonParser.parseString(Files.readString(directory.resolve("config.json")));
        return new Image(
            directory.resolve("rootfs"), json.getAsJsonObject().getAsJsonObject("config"));
      }
    }
    throw new StartException(
        "ErrImagePull",
        "image " + reference + " not found; add it with 'scripts/kubernetes image'");
  }

  List<String> list(String key) {
    return config.get(key) instanceof JsonArray array
        ? array.asList().stream().map(JsonElement::getAsString).toList()
        : List.of();
  }

  String text(String key, String fallback) {
    String value = config.has(key) ? config.get(key).getAsString() : "";
    return value.isEmpty() ? fallback : value;
  }

  /** Returns the fields of the line in /etc/passwd for the user ID, or a runtime's defaults. */
  List<String> account(String user) throws IOException {
    Path file = root.resolve("etc/passwd");
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return lines.stream()
        .map(line -> List.of(line.split(":", -1)))
        .filter(fields -> fields.size() > 5 && fields.get(2).equals(user))
        .findFirst()
        .orElse(List.of("", "x", user, "0", "", "/"));
  }
}
