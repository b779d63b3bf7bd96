package io.baton.jepsen.report;

/** A line of the summary, such as {@code seed}, {@code 4711}. */
public record SummaryLine(String name, String value) {}
