package dev.spool.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a bean's method the handler of tasks. It takes the payload, a {@link
 * dev.spool.client.Task}, both or neither. Its return value is the task's result, and an exception
 * fails the attempt. A {@link dev.spool.client.PauseLimitKeyException} gives the task back instead.
 *
 * <p>Through the {@code Task}, the method can report progress, add follow-ups and learn that its
 * lease is lost. The worker renews the lease for as long as the method runs.
 *
 * <p>With {@code spring-boot-starter-validation}, you can put {@code @Valid} on the payload
 * parameter. A task with an invalid payload dies at once, with the error type {@code
 * INVALID_PAYLOAD}.
 *
 * <p>The method may be {@code @Transactional}. Its transaction commits before the task is
 * completed. Set {@code rollbackFor = Exception.class}, or {@code rollbackOn} in Jakarta's
 * annotation, because Spring otherwise commits after an {@code InterruptedException}. The
 * application does not start if a handler method would commit after an interrupt, unless its {@code
 * noRollbackFor} asks for that. That is the case if the method declares {@code
 * InterruptedException}, {@code IOException} or {@code Exception}, and has no rollback rule for it.
 *
 * <p>The application does not start if two handlers have the same queue and type. Nor does it start
 * if a handler method is static, is {@code @Async}, returns a future or a publisher, or cannot be
 * called through its bean's proxy.
 *
 * <p>The starter finds the handler of a lazy bean by the bean's declared type. If that type does
 * not have the annotation, the handler begins to work when Spring creates the bean, and an invalid
 * handler fails that creation.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface SpoolHandler {
  /**
   * The queue. It may contain <code>${...}</code> placeholders and <code>#{...}</code> expressions.
   * Examples are <code>${shop.queue}</code> and <code>#{&#64;names.orders}</code>.
   */
  String queue() default "";

  /**
   * The type of task. It may contain placeholders and expressions. By default, the method gets all
   * tasks of the queue that have no other handler. {@code task.type()} then returns each task's
   * type as an {@code Optional}.
   */
  String type() default "";

  /**
   * The name of a static field with a {@link dev.spool.client.TaskDefinition}, in the place of a
   * queue and a type. The application starts only if the method accepts the definition's payload,
   * which is always validated as with {@code @Valid}. The application does not start if the field
   * is missing.
   */
  String definition() default "";

  /** The class that has the field of the definition. By default, it is the bean's class. */
  Class<?> definedIn() default void.class;
}
