package io.baton.cli.rebalance;

/** A planned handover of one slot. */
public record Move(String group, int slot, String from, String to) {}
