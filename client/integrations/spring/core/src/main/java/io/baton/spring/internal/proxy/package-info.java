/** Finds what a bean's proxy cannot intercept, for guarded methods and for jobs. */
@NullMarked
package io.baton.spring.internal.proxy;

import org.jspecify.annotations.NullMarked;
