@org.jspecify.annotations.NullMarked
package io.baton.files;
