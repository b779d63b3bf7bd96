package io.baton.jepsen.replication;

/**
 * An acknowledged write.
 *
 * @param streak identifies a series of writes that one connection had acknowledged, with no error
 *     or rejection between them. The node was a primary during all of that time.
 */
record Commit(long number, String node, long streak, long sentNanos, long acknowledgedNanos) {}
