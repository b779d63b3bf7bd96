package io.baton.files.internal;

import io.baton.files.internal.fitness.Condition;
import io.baton.proto.v1.ConditionKind;
import io.baton.proto.v1.ConditionSource;
import io.baton.proto.v1.MemberCondition;
import java.util.List;

/** Converts conditions to and from protobuf, whose enums have the same order, and begin at 1. */
public final class ConditionCodec {

  private static final List<Condition.Source> SOURCES = List.of(Condition.Source.values());
  private static final List<Condition.Kind> KINDS = List.of(Condition.Kind.values());

  private ConditionCodec() {}

  public static List<MemberCondition> encode(List<Condition> conditions) {
    return conditions.stream()
        .map(each ->
            MemberCondition.newBuilder()
                .setSource(ConditionSource.valueOf("CONDITION_SOURCE_" + each.source()))
                .setKind(ConditionKind.valueOf("CONDITION_KIND_" + each.kind()))
                .setText(each.text())
                .build())
        .toList();
  }

  /** Returns the conditions, without those that only a later release knows. */
  public static List<Condition> decode(List<MemberCondition> messages) {
    return messages.stream()
        .filter(each -> each.getSourceValue() > 0 && each.getSourceValue() <= SOURCES.size())
        .filter(each -> each.getKindValue() > 0 && each.getKindValue() <= KINDS.size())
        .map(each ->
            new Condition(
                SOURCES.get(each.getSourceValue() - 1),
                KINDS.get(each.getKindValue() - 1),
                each.getText()))
        .toList();
  }
}
