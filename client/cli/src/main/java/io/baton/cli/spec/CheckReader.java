package io.baton.cli.spec;

import io.baton.files.Placeholders;
import io.baton.files.YamlFile;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CommandCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@code checks} section of a group file, which maps names to health checks. */
record CheckReader(FieldReader reader) {
  static final String CHECKS = "checks";
  static final String FIELD = SpecKey.SPEC + CHECKS;
  static final String COMMAND = "command";
  static final String HEADERS = "headers";

  /** The keys that determine a check's kind. A check has exactly one of them. */
  static final List<String> KINDS = List.of("http", "tcp", "grpc", "disk", COMMAND);

  /** Returns the checks, or empty if the file has no {@code checks} key. */
  Optional<CheckList> read(YamlFile.@Nullable Entry entry) {
    if (entry == null) {
      return Optional.empty();
    }
    reader.recordOrigin(FIELD, entry.node());
    CheckList.Builder checks = CheckList.newBuilder();
    reader
        .yaml()
        .entries(CHECKS, entry.node())
        .forEach((name, settings) -> check(name, settings).ifPresent(checks::addChecks));
    return Optional.of(checks.build());
  }

  private Optional<Check> check(String name, YamlFile.Entry entry) {
    String checkPath = CHECKS + "." + name;
    if (reader.readNone(SpecKey.SPEC + checkPath, entry)) {
      return Optional.empty();
    }
    String path = checkPath + ".";
    Map<String, YamlFile.Entry> settings =
        reader.yaml().settings(checkPath, entry.node(), path, CheckKey.names());
    List<String> kinds = KINDS.stream().filter(settings::containsKey).toList();
    if (kinds.size() != 1) {
      reader.addError(
          entry.keyOrigin(),
          checkPath
              + ": needs exactly one of "
              + String.join(", ", KINDS)
              + (kinds.isEmpty() ? "" : ", but has " + String.join(" and ", kinds)));
      return Optional.empty();
    }
    String kind = kinds.get(0);
    Check.Builder check = Check.newBuilder().setName(name);
    for (CheckKey key : CheckKey.ALL) {
      YamlFile.Entry value = settings.get(key.name());
      if (value == null && key.isRequiredBy(kind)) {
        reader.addError(
            entry.keyOrigin(), path + key.name() + ": is required for a check of kind " + kind);
      } else if (value != null && !key.appliesTo(kind)) {
        reader.addError(
            value.keyOrigin(), path + key.name() + ": does not apply to a check of kind " + kind);
      } else if (value != null) {
        String field = SpecKey.SPEC + path + key.field();
        reader.read(path + key.name(), field, value, key.wire(), check);
      }
    }
    command(path + COMMAND, settings.get(COMMAND), check);
    YamlFile.Entry headers = settings.get(HEADERS);
    if (headers != null && !kind.equals("http")) {
      reader.addError(
          headers.keyOrigin(), path + HEADERS + ": does not apply to a check of kind " + kind);
    } else if (headers != null) {
      reader
          .yaml()
          .entries(path + HEADERS, headers.node())
          .forEach((header, value) -> header(path + HEADERS + "." + header, header, value, check));
    }
    return Optional.of(check.build());
  }

  private void header(String path, String name, YamlFile.Entry entry, Check.Builder check) {
    reader.recordOrigin(SpecKey.SPEC + path, entry.node());
    reader
        .yaml()
        .scalar(path, entry.node())
        .ifPresent(text -> check.getHttpBuilder().putHeaders(name, text.value()));
  }

  private void command(String path, YamlFile.@Nullable Entry entry, Check.Builder check) {
    if (entry == null) {
      return;
    }
    reader.recordOrigin(SpecKey.SPEC + path, entry.node());
    CommandCheck.Builder command = check.getCommandBuilder();
    reader
        .yaml()
        .values(path, entry.node(), Placeholders.IN_COMMAND)
        .forEach(argument -> command.addArgv(argument.value()));
  }
}
