package dev.spool.spring;

import dev.spool.client.Handler;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.invoke.MethodType;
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
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods that a handler calls. It reads the class file, because reflection cannot tell
 * what a lambda or a method reference calls, or what it returns.
 */
final class HandlerCalls {
  /** With {@code isReturned}, the value of the call is the result of the handler. */
  record Call(Class<?> receiver, Method method, boolean isReturned) {}

  private record Target(String owner, String name, String descriptor) {
    static Target of(MemberRefEntry member) {
      return new Target(
          member.owner().asInternalName(),
          member.name().stringValue(),
          member.type().stringValue());
    }
  }

  private final Class<?> source;
  private final String sourceName;
  private final Map<Target, List<Target>> callsByMethod = new HashMap<>();
  private final Map<Target, List<Target>> returnedByMethod = new HashMap<>();
  private final List<Target> lambdas = new ArrayList<>();

  private HandlerCalls(Class<?> source) {
    this.source = source;
    sourceName = source.getName().replace('.', '/');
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
      ClassFile.of().parse(file.readAllBytes()).methods().forEach(this::readMethod);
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
        .filter(method ->
            MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .descriptorString()
                .equals(target.descriptor()))
        .limit(1)
        .map(method -> new Call(receiver, method, isReturned));
  }

  private void readMethod(MethodModel method) {
    var calls = new ArrayList<Target>();
    var returned = new ArrayList<Target>();
    var own =
        new Target(
            sourceName, method.methodName().stringValue(), method.methodType().stringValue());
    callsByMethod.put(own, calls);
    returnedByMethod.put(own, returned);
    // The call whose value is on top of the stack.
    Target latest = null;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      switch (element) {
        case InvokeInstruction call -> {
          latest = Target.of(call.method());
          calls.add(latest);
        }
        case InvokeDynamicInstruction lambda -> {
          latest = null;
          var arguments = lambda.invokedynamic().bootstrap().arguments();
          if (arguments.size() > 1 && arguments.get(1) instanceof MethodHandleEntry body) {
            String created = lambda.typeSymbol().returnType().descriptorString();
            boolean isHandler = created.equals(Handler.class.descriptorString());
            (isHandler ? lambdas : calls).add(Target.of(body.reference()));
          }
        }
        case ReturnInstruction end when end.opcode() == Opcode.ARETURN -> {
          if (latest != null) {
            returned.add(latest);
          }
          latest = null;
        }
        // A cast leaves the value on the stack.
        case Instruction other when other.opcode() != Opcode.CHECKCAST -> latest = null;
        default -> {}
      }
    }
  }
}
