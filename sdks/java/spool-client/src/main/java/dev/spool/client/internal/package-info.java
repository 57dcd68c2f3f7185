/** What the packages of this library share. Applications must not use it. */
@NullMarked
package dev.spool.client.internal;

import org.jspecify.annotations.NullMarked;
