/** Spool in a Spring Boot application: a client, annotated handlers and an outbox. */
@NullMarked
package dev.spool.spring;

import org.jspecify.annotations.NullMarked;
