package dev.spool.guard;

import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT;
import static java.util.stream.Collectors.joining;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AnnotationDefaultAttribute;

/** Prints a line for each change that breaks the sources or the class files of a program. */
public final class Breaks {
  private static final Set<JApiCompatibilityChangeType> BREAK_ONLY_SUBCLASSES =
      Set.of(
          METHOD_ABSTRACT_ADDED_TO_CLASS, METHOD_ABSTRACT_ADDED_IN_SUPERCLASS, METHOD_NOW_ABSTRACT);

  private Breaks() {}

  /** Takes three class paths: the released jars, the current jars, and their dependencies. */
  public static void main(String[] paths) {
    var options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(entries(paths[0], paths[2]));
    options.setNewClassPath(entries(paths[1], paths[2]));
    new JarArchiveComparator(options)
        .compare(archives(paths[0]), archives(paths[1])).stream()
            .filter(type -> type.getOldClass().filter(Breaks::isReachable).isPresent())
            .flatMap(Breaks::ofClass)
            .sorted()
            .forEach(System.out::println);
  }

  private static List<String> entries(String... paths) {
    return Arrays.stream(paths).flatMap(path -> Stream.of(path.split(File.pathSeparator))).toList();
  }

  private static List<JApiCmpArchive> archives(String path) {
    return entries(path).stream().map(jar -> new JApiCmpArchive(new File(jar), "")).toList();
  }

  private static Stream<String> ofClass(JApiClass type) {
    var name = type.getFullyQualifiedName();
    if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
      return lines(type, name, type);
    }
    return Stream.of(
            lines(type, name, type),
            lines(type, name, type.getSuperclass()),
            type.getInterfaces().stream().flatMap(face -> lines(type, name, face)),
            type.getFields().stream()
                .flatMap(field -> lines(type, name + "." + field.getName(), field)),
            type.getConstructors().stream()
                .flatMap(constructor -> lines(type, name + parameters(constructor), constructor)),
            type.getMethods().stream().flatMap(method -> ofMethod(type, method)))
        .flatMap(lines -> lines)
        .distinct();
  }

  private static Stream<String> ofMethod(JApiClass type, JApiMethod method) {
    var name = type.getFullyQualifiedName() + "." + method.getName() + parameters(method);
    return Stream.<JApiCompatibility>concat(
            Stream.of(method, method.getReturnType()), method.getParameters().stream())
        .flatMap(element -> lines(type, name, element));
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(joining(", ", "(", ")"));
  }

  private static Stream<String> lines(JApiClass type, String name, JApiCompatibility element) {
    return element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> change.getType())
        .filter(change -> !BREAK_ONLY_SUBCLASSES.contains(change) || canBeExtended(type))
        .filter(change -> !(isAddition(change) && hasDefaultValue(element)))
        .map(change -> name + " " + change);
  }

  private static boolean isAddition(JApiCompatibilityChangeType change) {
    return change == METHOD_ADDED_TO_INTERFACE || change == METHOD_ABSTRACT_ADDED_TO_CLASS;
  }

  /** japicmp takes an optional element of an annotation for a method that programs must add. */
  private static boolean hasDefaultValue(JApiCompatibility element) {
    return element instanceof JApiMethod method
        && method
            .getNewMethod()
            .map(added -> added.getMethodInfo().getAttribute(AnnotationDefaultAttribute.tag))
            .isPresent();
  }

  /** japicmp does not see that a class such as SpoolClient hides all its constructors. */
  private static boolean canBeExtended(JApiClass type) {
    var released = type.getOldClass().orElseThrow();
    return released.isInterface()
        || Arrays.stream(released.getDeclaredConstructors())
            .anyMatch(constructor -> isVisible(constructor.getModifiers()));
  }

  /** A public class inside a hidden one is hidden too. */
  private static boolean isReachable(CtClass type) {
    try {
      var outer = type.getDeclaringClass();
      return isVisible(type.getModifiers()) && (outer == null || isReachable(outer));
    } catch (NotFoundException error) {
      throw new IllegalStateException(error);
    }
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
