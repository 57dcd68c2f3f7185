/** Enqueues tasks in the transactions of an application's MySQL, MariaDB or PostgreSQL database. */
@NullMarked
package dev.spool.client.outbox;

import org.jspecify.annotations.NullMarked;
