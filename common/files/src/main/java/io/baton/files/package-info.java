/**
 * Parses settings from files, environment variables and flags. Only {@link
 * io.baton.files.InputLimit} performs I/O.
 */
@NullMarked
package io.baton.files;

import org.jspecify.annotations.NullMarked;
