package io.baton.run.os;

/**
 * A network interface.
 *
 * @param up whether it is enabled and has a carrier
 * @param mac its Ethernet address in hexadecimal, or empty if it is not an Ethernet interface
 */
public record Link(String name, int index, boolean up, String mac) {}
