package io.baton.files;

/**
 * A value and its origin: a file position such as {@code baton.yaml:7:3}, an environment variable
 * or a flag.
 */
public record Located(String value, String origin) {}
