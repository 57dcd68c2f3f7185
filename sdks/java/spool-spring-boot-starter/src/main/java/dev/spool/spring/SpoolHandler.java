package dev.spool.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a bean's method the handler of tasks. It takes the payload, a {@link
 * dev.spool.client.Task}, both or neither. Its return value is the task's result, and an exception
 * fails the attempt.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface SpoolHandler {
  /**
   * The queue. It may contain <code>${...}</code> placeholders and <code>#{...}</code> expressions.
   */
  String queue() default "";

  /**
   * The type of task. It may contain placeholders and expressions. By default, the method gets all
   * tasks of the queue that have no other handler.
   */
  String type() default "";

  /**
   * The name of a static field with a {@link dev.spool.client.TaskDefinition}, in the place of a
   * queue and a type. The application starts only if the method accepts the definition's payload,
   * which is always validated as with {@code @Valid}.
   */
  String definition() default "";

  /** The class that has the field of the definition. By default, it is the bean's class. */
  Class<?> definedIn() default void.class;
}
