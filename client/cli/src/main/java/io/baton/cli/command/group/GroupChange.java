package io.baton.cli.command.group;

import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.Omissions;
import io.baton.cli.spec.SpecDiff;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupToApply;
import java.util.ArrayList;
import java.util.List;

/**
 * A group's definition in a file, with the result of applying it.
 *
 * @param result the actual result, or the predicted result while the change is only planned
 */
record GroupChange(GroupFile file, AppliedGroup result) {
  /**
   * Returns the changes that applying the groups would make. Throws a {@link CommandFailure} that
   * lists every rejection.
   */
  static List<GroupChange> plan(List<GroupFile> files, GroupStore store, ProgressLine progress) {
    List<GroupChange> planned = new ArrayList<>();
    List<String> rejections = new ArrayList<>();
    List<ErrorDetail> details = new ArrayList<>();
    try {
      store.apply(
          files.stream().map(file -> toRequest(file, 0)).toList(),
          GroupStore.Mode.TRY,
          (group, result) -> {
            GroupFile file = files.get(planned.size());
            planned.add(new GroupChange(file, result));
            progress.step();
            if (result.hasRefusal()) {
              details.add(result.getRefusal());
              rejections.add(file.formatRejection(result.getRefusal()));
            }
          });
    } catch (CommandFailure failure) {
      throw failure.withSuffix("nothing was changed");
    }
    if (!rejections.isEmpty()) {
      throw new CommandFailure(GroupStore.exitCode(details.get(0)), rejections);
    }
    return planned;
  }

  private static GroupToApply toRequest(GroupFile file, long revision) {
    return GroupToApply.newBuilder()
        .setName(file.name())
        .setSpec(file.spec())
        .setIfRevision(revision)
        .build();
  }

  /**
   * Returns a request to store the group, which fails if the group's spec no longer has the given
   * revision.
   */
  GroupToApply toRequest(long revision) {
    return toRequest(file, revision);
  }

  /** Returns a copy with the revision and the warnings of the stored group. */
  GroupChange withStoredResult(AppliedGroup done) {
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

  boolean isCreation() {
    return !result.hasBefore();
  }

  boolean isEmpty() {
    return result.hasBefore() && result.getBefore().equals(result.getAfter());
  }

  /** Returns the outcome: {@code created}, {@code changed} or {@code unchanged}. */
  String outcome() {
    return isCreation() ? "created" : isEmpty() ? "unchanged" : "changed";
  }

  /** Returns a message for each setting that the file would weaken by omitting it. */
  List<String> omissions() {
    return isCreation() ? List.of() : Omissions.in(file, result.getBefore(), result.getAfter());
  }

  /** Returns the lines of the diff, or an empty list if nothing changes. */
  List<String> diff() {
    return isCreation()
        ? SpecDiff.ofNew(file.spec())
        : SpecDiff.between(result.getBefore(), result.getAfter());
  }
}
