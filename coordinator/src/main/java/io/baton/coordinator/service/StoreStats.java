package io.baton.coordinator.service;

/**
 * How a store does at a moment, for people.
 *
 * @param snapshotIndex the last entry in the newest snapshot; -1: there is none
 * @param memoryBytes written, and in no file yet
 * @param unmergedBytes of files that wait to be merged; an estimate, as {@code keys} is
 * @param stalled whether writes are delayed or stopped
 */
public record StoreStats(
    long snapshotIndex,
    long fileBytes,
    long memoryBytes,
    long cacheBytes,
    long unmergedBytes,
    long keys,
    boolean stalled) {}
