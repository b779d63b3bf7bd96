/** Java support code for the browser test of the status page. */
@NullMarked
package io.baton.jepsen.browser;

import org.jspecify.annotations.NullMarked;
