/** A servlet filter that fences an HTTP service. */
@NullMarked
package io.baton.fence.servlet;

import org.jspecify.annotations.NullMarked;
