/**
 * The Linux system calls that supervising a process needs and that the JDK does not offer. Nothing
 * in this package knows about leases.
 */
@NullMarked
package io.baton.run.os;

import org.jspecify.annotations.NullMarked;
