package io.baton.cli.spec;

import static io.baton.cli.spec.CheckReader.CHECKS;
import static io.baton.cli.spec.PreferenceReader.MEMBERS;
import static io.baton.cli.spec.PreferenceReader.ZONES;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How a stored group differs from the settings that a file states. Omitted keys are not compared,
 * because only the cluster knows their defaults, and only an operator may ask it for them.
 *
 * @param differences one phrase for each key. A check's values are left out, as they may be secret.
 * @param checksNotRun the paths of the file's checks that the group lacks, or has with another
 *     target
 */
public record SpecDrift(List<String> differences, List<String> checksNotRun) {
  public SpecDrift {
    differences = List.copyOf(differences);
    checksNotRun = List.copyOf(checksNotRun);
  }

  public static SpecDrift of(GroupFile file, GroupSpec stored) {
    Map<String, Object> stated = SpecText.tree(file.spec());
    Map<String, Object> actual = SpecText.tree(stored);
    List<String> keys = new ArrayList<>();
    for (GroupKey key : GroupKey.in(GroupKey.Section.GROUP)) {
      WireField field = WireField.of(key);
      if (field.isSetIn(file.spec())
          && !field.isZeroTimeout(file.spec())
          && field.numberIn(file.spec()) != field.numberIn(stored)) {
        keys.add(key.key());
      }
    }
    for (String key : List.of(ZONES, MEMBERS)) {
      if (file.origins().containsKey(PreferenceReader.FIELD + key)) {
        keys.add(key);
      }
    }
    Map<String, Object> statedChecks = SpecText.child(stated, CHECKS);
    Map<String, Object> actualChecks = SpecText.child(actual, CHECKS);
    stated.keySet().retainAll(keys);
    actual.keySet().retainAll(keys);
    List<String> differences = new ArrayList<>();
    SettingTree.diff(stated, actual).forEach(change -> differences.add(describe(change)));

    List<String> notRun = new ArrayList<>();
    for (Check check : file.spec().getChecks().getChecksList()) {
      String path = CHECKS + "." + check.getName();
      Map<String, Object> own = SpecText.child(statedChecks, check.getName());
      Map<String, Object> other = SpecText.child(actualChecks, check.getName());
      List<String> differing =
          own.keySet().stream()
              .filter(key -> !Objects.equals(own.get(key), other.get(key)))
              .toList();
      if (other.isEmpty()) {
        differences.add(path + " is missing");
      } else {
        differing.forEach(key -> differences.add(path + "." + key + " differs"));
      }
      if (differing.contains(CheckKey.kindOf(check))) {
        notRun.add(path);
      }
    }
    if (file.spec().hasChecks()) {
      actualChecks.keySet().stream()
          .filter(name -> !statedChecks.containsKey(name))
          .forEach(name -> differences.add(CHECKS + "." + name + " is not in the file"));
    }
    return new SpecDrift(differences, notRun);
  }

  private static String describe(SettingTree.Change change) {
    if (change.to().isEmpty()) {
      return change.key() + " is missing";
    }
    return change.from().isEmpty()
        ? change.key() + " is not in the file"
        : change.key() + " is " + change.to() + " instead of " + change.from();
  }
}
