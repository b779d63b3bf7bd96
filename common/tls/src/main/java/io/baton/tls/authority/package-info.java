/** A private certificate authority to start with; only this package needs Bouncy Castle. */
@NullMarked
package io.baton.tls.authority;

import org.jspecify.annotations.NullMarked;
