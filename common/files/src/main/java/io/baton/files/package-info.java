/** Parses settings from files, environment variables and flags. Performs no I/O. */
@NullMarked
package io.baton.files;

import org.jspecify.annotations.NullMarked;
