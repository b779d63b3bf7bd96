/** Tests of the shim that injects clock and disk faults. */
@NullMarked
package io.baton.jepsen.shim;

import org.jspecify.annotations.NullMarked;
