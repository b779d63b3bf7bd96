package io.baton.jepsen.report;

/** A name and a value in the report's summary, such as {@code seed} and {@code 4711}. */
public record SummaryLine(String name, String value) {}
