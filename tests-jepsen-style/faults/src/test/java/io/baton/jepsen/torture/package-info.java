/** Tests of the torture runner, including complete runs. */
@NullMarked
package io.baton.jepsen.torture;

import org.jspecify.annotations.NullMarked;
