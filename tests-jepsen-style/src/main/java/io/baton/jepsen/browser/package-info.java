/** What the status page's test in a browser needs of Java. */
@NullMarked
package io.baton.jepsen.browser;

import org.jspecify.annotations.NullMarked;
