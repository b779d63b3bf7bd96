package io.baton.run.stuck;

import io.baton.files.internal.fitness.Condition;
import java.util.Optional;

/**
 * What the latest sample shows about a program.
 *
 * @param condition its text stays the same while it lasts
 * @param progress whether the program is starting, and computes, reads, or has asked for more time
 * @param checked whether the program is starting, and itself listens where a check has passed
 * @param unkillable whether the program has outlived SIGKILL for several seconds
 */
public record Findings(
    Optional<Condition> condition, boolean progress, boolean checked, boolean unkillable) {}
