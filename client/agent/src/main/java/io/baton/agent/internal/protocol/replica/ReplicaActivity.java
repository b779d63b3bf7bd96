package io.baton.agent.internal.protocol.replica;

/**
 * The part of a {@link ReplicaReport} that says what the service is doing.
 *
 * @param progress describes slow work, or is empty. Each new text is evidence of progress
 * @param restarting whether the holder's service is stopped, or is starting again
 * @param preparedRevision the latest request for which the service has prepared its stop, or 0
 */
public record ReplicaActivity(String progress, boolean restarting, long preparedRevision) {}
