/** Certificates and tokens: read from files, renewed while they are in use, and judged. */
@NullMarked
package io.baton.tls;

import org.jspecify.annotations.NullMarked;
