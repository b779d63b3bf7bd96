/** Tests the ways of routing one stable address to the active member, under request load. */
@NullMarked
package io.baton.jepsen.addresses;

import org.jspecify.annotations.NullMarked;
