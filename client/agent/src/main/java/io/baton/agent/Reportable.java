package io.baton.agent;

/**
 * Marks an exception whose message the cluster may store, and show to every viewer.
 *
 * <p>If a callback, a task, a job or a check throws any other exception, the cluster gets only its
 * class and its first frames, because messages often have passwords or customers' data. The whole
 * exception goes to this member's log.
 *
 * <p>Throw a {@link ReportableException}, or implement this interface in an exception of your own.
 * The message is also used if the exception is the cause of another one. Never copy another
 * exception's message into it: pass that exception as the cause, which is only logged.
 */
public interface Reportable {}
