package io.baton.agent.internal.protocol.health;

import io.baton.files.internal.fitness.TrackRecord;

/**
 * What a supervisor needs to know to decide about a restart.
 *
 * @param launching whether {@code onActive} is running, so that no start can have succeeded yet
 * @param succeeded whether the member holds a lease whose latest start has succeeded
 * @param record the member's failures since its work last proved itself
 * @param onTrial whether the member has a lease for a planned move or a first trial, which can
 *     still return
 */
public record WorkState(
    boolean launching, boolean succeeded, TrackRecord record, boolean paused, boolean onTrial) {}
