/**
 * Reads, writes and compares group files. Errors include their position, and written files include
 * all defaults.
 */
@NullMarked
package io.baton.cli.spec;

import org.jspecify.annotations.NullMarked;
