package dev.spool.spring;

import dev.spool.client.Handler;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods that a handler calls. It reads the class file, because reflection cannot tell
 * what a lambda or a method reference calls, or what it returns.
 */
final class HandlerCalls extends ClassVisitor {
  /** With {@code isReturned}, the value of the call is the result of the handler. */
  record Call(Class<?> receiver, Method method, boolean isReturned) {}

  private record Target(String owner, String name, String descriptor) {}

  private final Class<?> source;
  private final String sourceName;
  private final Map<Target, List<Target>> callsByMethod = new HashMap<>();
  private final Map<Target, List<Target>> returnedByMethod = new HashMap<>();
  private final List<Target> lambdas = new ArrayList<>();

  private HandlerCalls(Class<?> source) {
    super(SpringAsmInfo.ASM_VERSION);
    this.source = source;
    sourceName = Type.getInternalName(source);
  }

  /** The lambdas of a class cannot be told apart, so one stands for all its handlers. */
  static List<Call> of(Class<?> handler) {
    try {
      var calls = new HandlerCalls(ClassUtils.forName(sourceOf(handler), handler.getClassLoader()));
      calls.read();
      List<Target> roots =
          handler.isSynthetic()
              ? calls.lambdas
              : calls.callsByMethod.keySet().stream()
                  .filter(own -> own.name().equals("handle"))
                  .toList();
      Set<Target> returned = reachable(roots, calls.returnedByMethod);
      // A method of the same class can be a helper, or be called through an injected proxy.
      return reachable(roots, calls.callsByMethod).stream()
          .filter(target -> !target.owner().matches("java/.*|\\[.*"))
          .flatMap(target -> calls.resolve(target, returned.contains(target)))
          .toList();
    } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
      // A native image has no class files, and a method can name a class that is absent.
      LogFactory.getLog(HandlerCalls.class).debug("Cannot see what " + handler + " calls.", e);
      return List.of();
    }
  }

  /** The name of the class that has the code of a handler. */
  static String sourceOf(Class<?> handler) {
    return handler.getName().replaceFirst("\\$\\$Lambda.*", "");
  }

  private void read() throws IOException {
    try (InputStream file = source.getResourceAsStream("/" + sourceName + ".class")) {
      new ClassReader(file).accept(this, ClassReader.SKIP_DEBUG);
    }
  }

  private static Set<Target> reachable(List<Target> roots, Map<Target, List<Target>> edges) {
    var seen = new LinkedHashSet<Target>();
    for (var open = new ArrayDeque<>(roots); !open.isEmpty(); ) {
      Target next = open.remove();
      if (seen.add(next)) {
        open.addAll(edges.getOrDefault(next, List.of()));
      }
    }
    return seen;
  }

  private Stream<Call> resolve(Target target, boolean isReturned) {
    Class<?> receiver =
        ClassUtils.resolveClassName(target.owner().replace('/', '.'), source.getClassLoader());
    return Stream.concat(
            Arrays.stream(ReflectionUtils.getAllDeclaredMethods(receiver)),
            Arrays.stream(receiver.getMethods()))
        .filter(method -> method.getName().equals(target.name()))
        .filter(method -> Type.getMethodDescriptor(method).equals(target.descriptor()))
        .limit(1)
        .map(method -> new Call(receiver, method, isReturned));
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    var calls = new ArrayList<Target>();
    var returned = new ArrayList<Target>();
    callsByMethod.put(new Target(sourceName, name, descriptor), calls);
    returnedByMethod.put(new Target(sourceName, name, descriptor), returned);
    return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
      // The call whose value is on top of the stack.
      private @Nullable Target latest;

      @Override
      public void visitInsn(int opcode) {
        if (opcode == Opcodes.ARETURN && latest != null) {
          returned.add(latest);
        }
        latest = null;
      }

      @Override
      public void visitVarInsn(int opcode, int variable) {
        latest = null;
      }

      @Override
      public void visitFieldInsn(int opcode, String owner, String field, String type) {
        latest = null;
      }

      @Override
      public void visitJumpInsn(int opcode, Label label) {
        latest = null;
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String types, boolean isInterface) {
        latest = new Target(owner, called, types);
        calls.add(latest);
      }

      @Override
      public void visitInvokeDynamicInsn(
          String called, String types, Handle bootstrap, Object... arguments) {
        latest = null;
        if (arguments.length > 1 && arguments[1] instanceof Handle body) {
          boolean isHandler = Type.getReturnType(types).equals(Type.getType(Handler.class));
          (isHandler ? lambdas : calls)
              .add(new Target(body.getOwner(), body.getName(), body.getDesc()));
        }
      }
    };
  }
}
