/** Compatibility with earlier releases, and with the libraries of the services that use Baton. */
@NullMarked
package io.baton.jepsen.upgrade;

import org.jspecify.annotations.NullMarked;
