/**
 * Floating IP addresses. Each one has a lifetime that ends before the lease does, so the kernel
 * removes it in time even if all of Baton's processes are dead.
 */
@NullMarked
package io.baton.run.address;

import org.jspecify.annotations.NullMarked;
