/** Enqueues and runs the tasks of Spool. Start with {@link dev.spool.client.SpoolClient}. */
@NullMarked
package dev.spool.client;

import org.jspecify.annotations.NullMarked;
