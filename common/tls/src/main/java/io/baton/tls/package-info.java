/** Loads certificates and tokens from files, reloads them while in use, and verifies them. */
@NullMarked
package io.baton.tls;

import org.jspecify.annotations.NullMarked;
