package io.baton.jepsen.machine;

/**
 * The result of a command that has ended.
 *
 * @param output standard output and standard error, without surrounding white space
 */
public record CommandResult(int exitCode, String output) {}
