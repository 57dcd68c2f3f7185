package dev.spool.spring;

import dev.spool.client.Handler;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods that a handler calls. It reads the class file, because reflection cannot tell
 * what a lambda or a method reference calls.
 */
final class HandlerCalls extends ClassVisitor {
  record Call(Class<?> receiver, Method method) {}

  private record Target(String owner, String name, String descriptor) {}

  private final Class<?> source;
  private final String sourceName;
  private final Map<Target, List<Target>> callsByMethod = new HashMap<>();
  private final List<Target> lambdas = new ArrayList<>();

  private HandlerCalls(Class<?> source) {
    super(SpringAsmInfo.ASM_VERSION);
    this.source = source;
    sourceName = Type.getInternalName(source);
  }

  /** The lambdas of a class cannot be told apart, so one stands for all its handlers. */
  static List<Call> of(Class<?> handler) {
    try {
      String name = handler.getName().replaceFirst("\\$\\$Lambda.*", "");
      var calls = new HandlerCalls(ClassUtils.forName(name, handler.getClassLoader()));
      calls.read();
      Stream<Target> roots =
          handler.isSynthetic()
              ? calls.lambdas.stream()
              : calls.callsByMethod.keySet().stream().filter(own -> own.name().equals("handle"));
      Set<Target> seen = new HashSet<>();
      return roots.flatMap(root -> calls.follow(root, seen)).toList();
    } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
      // A native image has no class files, and a method can name a class that is absent.
      LogFactory.getLog(HandlerCalls.class).debug("Cannot see what " + handler + " calls.", e);
      return List.of();
    }
  }

  private void read() throws IOException {
    try (InputStream file = source.getResourceAsStream("/" + sourceName + ".class")) {
      new ClassReader(file).accept(this, ClassReader.SKIP_DEBUG);
    }
  }

  private Stream<Call> follow(Target target, Set<Target> seen) {
    if (!seen.add(target) || target.owner().matches("java/.*|\\[.*")) {
      return Stream.empty();
    }
    // A method of the same class can be a helper, or be called through an injected proxy.
    return Stream.concat(
        resolve(target),
        callsByMethod.getOrDefault(target, List.of()).stream().flatMap(next -> follow(next, seen)));
  }

  private Stream<Call> resolve(Target target) {
    Class<?> receiver =
        ClassUtils.resolveClassName(target.owner().replace('/', '.'), source.getClassLoader());
    return Stream.concat(
            Arrays.stream(ReflectionUtils.getAllDeclaredMethods(receiver)),
            Arrays.stream(receiver.getMethods()))
        .filter(method -> !Modifier.isPrivate(method.getModifiers()))
        .filter(method -> method.getName().equals(target.name()))
        .filter(method -> Type.getMethodDescriptor(method).equals(target.descriptor()))
        .limit(1)
        .map(method -> new Call(receiver, method));
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    var calls = new ArrayList<Target>();
    callsByMethod.put(new Target(sourceName, name, descriptor), calls);
    return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String types, boolean isInterface) {
        calls.add(new Target(owner, called, types));
      }

      @Override
      public void visitInvokeDynamicInsn(
          String called, String types, Handle bootstrap, Object... arguments) {
        if (arguments.length > 1 && arguments[1] instanceof Handle body) {
          boolean isHandler = Type.getReturnType(types).equals(Type.getType(Handler.class));
          (isHandler ? lambdas : calls)
              .add(new Target(body.getOwner(), body.getName(), body.getDesc()));
        }
      }
    };
  }
}
