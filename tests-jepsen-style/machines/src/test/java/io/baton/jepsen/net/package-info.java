/** Tests of the proxy behaviour that the trials rely on. */
@NullMarked
package io.baton.jepsen.net;

import org.jspecify.annotations.NullMarked;
