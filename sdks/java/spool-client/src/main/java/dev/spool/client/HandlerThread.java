package dev.spool.client;

import java.util.concurrent.ThreadFactory;

/**
 * Notes whether its code has met an interrupt. The flag alone cannot tell a handler that has never
 * looked from one that has read the flag, or has restored it after an InterruptedException.
 */
final class HandlerThread extends Thread {
  private volatile boolean hasMetInterrupt;

  private HandlerThread(Runnable work, String name) {
    super(null, work, name, 0, false);
  }

  static ThreadFactory factory(String name) {
    return Loop.daemons(name, HandlerThread::new);
  }

  /** Interrupts a thread for the worker, which does not count as a look by the handler. */
  static void deliverTo(Thread thread) {
    if (thread instanceof HandlerThread own) {
      own.deliver();
    } else {
      thread.interrupt();
    }
  }

  /**
   * Whether the current thread is known not to have noticed its interrupt. That is never known of a
   * virtual thread, or of a thread from the application's factory.
   */
  static boolean hasMissedInterrupt() {
    return currentThread() instanceof HandlerThread own
        && !own.hasMetInterrupt
        && own.isInterrupted();
  }

  private void deliver() {
    hasMetInterrupt = false;
    super.interrupt();
  }

  @Override
  public void interrupt() {
    hasMetInterrupt = true;
    super.interrupt();
  }

  @Override
  public boolean isInterrupted() {
    boolean isSet = super.isInterrupted();
    if (isSet) {
      hasMetInterrupt = true;
    }
    return isSet;
  }
}
