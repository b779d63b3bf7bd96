/** Tests of the nemeses, which inject faults. */
@NullMarked
package io.baton.jepsen.nemesis;

import org.jspecify.annotations.NullMarked;
