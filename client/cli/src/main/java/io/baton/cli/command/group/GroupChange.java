package io.baton.cli.command.group;

import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecDiff;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupToApply;
import java.util.ArrayList;
import java.util.List;

/**
 * What a file says of a group, and what the cluster makes of it.
 *
 * @param result as long as it is planned only, what would come of it
 */
record GroupChange(GroupFile file, AppliedGroup result) {
  /** What the groups of a file would change; throws {@link CommandFailure} with every refusal. */
  static List<GroupChange> plan(List<GroupFile> files, GroupStore store, ProgressLine progress) {
    List<GroupChange> planned = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    List<ErrorDetail> details = new ArrayList<>();
    try {
      store.apply(
          files.stream().map(file -> wanted(file, 0)).toList(),
          GroupStore.Mode.TRY,
          (group, result) -> {
            GroupFile file = files.get(planned.size());
            planned.add(new GroupChange(file, result));
            progress.step();
            if (result.hasRefusal()) {
              details.add(result.getRefusal());
              refused.add(file.refused(result.getRefusal()));
            }
          });
    } catch (CommandFailure failure) {
      throw failure.adding("nothing was changed");
    }
    if (!refused.isEmpty()) {
      throw new CommandFailure(GroupStore.code(details.get(0)), refused);
    }
    return planned;
  }

  private static GroupToApply wanted(GroupFile file, long revision) {
    return GroupToApply.newBuilder()
        .setName(file.name())
        .setSpec(file.spec())
        .setIfRevision(revision)
        .build();
  }

  /** As it is asked for, unless somebody has changed the group since that revision. */
  GroupToApply wanted(long revision) {
    return wanted(file, revision);
  }

  /** The same once it is done. */
  GroupChange stored(AppliedGroup done) {
    return new GroupChange(
        file,
        result.toBuilder()
            .setSpecRevision(done.getSpecRevision())
            .clearWarnings()
            .addAllWarnings(done.getWarningsList())
            .build());
  }

  String name() {
    return file.name();
  }

  boolean creates() {
    return !result.hasBefore();
  }

  boolean isEmpty() {
    return result.hasBefore() && result.getBefore().equals(result.getAfter());
  }

  /** In one word: what was done. */
  String word() {
    return creates() ? "created" : isEmpty() ? "unchanged" : "changed";
  }

  /** Lines of a diff; none where nothing changes. */
  List<String> diff() {
    return creates()
        ? SpecDiff.ofNew(name(), file.spec())
        : SpecDiff.between(name(), result.getBefore(), result.getAfter());
  }
}
