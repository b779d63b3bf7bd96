/**
 * The connection wrapper that verifies a transaction's grants at its commit. The library and the
 * Spring starter share it. It is not part of the API.
 */
@NullMarked
package io.baton.fence.internal;

import org.jspecify.annotations.NullMarked;
