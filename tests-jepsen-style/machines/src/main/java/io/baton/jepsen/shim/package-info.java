/**
 * Injects clock and disk faults into a running process, through a library that is preloaded into
 * it. The library's source is {@code src/main/native/shim.c}.
 */
@NullMarked
package io.baton.jepsen.shim;

import org.jspecify.annotations.NullMarked;
