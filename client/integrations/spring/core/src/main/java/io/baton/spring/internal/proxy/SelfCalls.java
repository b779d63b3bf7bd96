package io.baton.spring.internal.proxy;

import io.baton.spring.internal.proxy.SelfCall.Timing;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.ClassUtils;

/**
 * The calls that a bean makes on {@code this}, which no proxy sees. They are read from the class
 * files of its class and supertypes. A class whose file is missing, as in a native image, is left
 * out. So is a call by code to which the bean has passed {@code this}.
 */
public final class SelfCalls {
  private final Class<?> bean;

  /** The bean's methods and constructors with their calls, those of subclasses first. */
  private final Map<Executable, Set<SelfCall>> code = new LinkedHashMap<>();

  private final Map<String, List<Executable>> bySignature = new HashMap<>();

  /** Reads the bean's class. */
  public SelfCalls(Class<?> bean) {
    this.bean = bean;
    ProxyObstacles.hierarchy(bean).forEach(this::read);
    ClassUtils.getAllInterfacesForClassAsSet(bean).forEach(this::readInterface);
    for (Executable each : code.keySet()) {
      bySignature.computeIfAbsent(signatureOf(each), any -> new ArrayList<>()).add(each);
    }
  }

  /** Returns the names of the bean's other methods that lead to a call of the job. */
  public static Set<String> callersOf(Method job, Class<?> bean) {
    return new SelfCalls(bean).unguardedCallersOf(job, method -> false, false);
  }

  /**
   * Returns the names of the methods that can reach the target without passing a guard.
   *
   * @param guarded whether a method runs under the target's guard if it is called from outside
   * @param guardsRegisteredTasks whether the tasks of a {@code ScheduledTaskRegistrar} do
   */
  public Set<String> unguardedCallersOf(
      Method target, Predicate<Method> guarded, boolean guardsRegisteredTasks) {
    Set<String> callers = new TreeSet<>();
    code.forEach((caller, calls) -> {
      for (SelfCall call : calls) {
        boolean escapes =
            call.timing() == Timing.LATER
                || (call.timing() == Timing.REGISTERED && !guardsRegisteredTasks);
        if ((escapes || call.timing() == Timing.NOW)
            && reaches(call, target, new HashSet<>())
            && (escapes || isUnguardedEntry(caller, target, guarded))) {
          callers.add(nameOf(caller));
        }
      }
    });
    return callers;
  }

  private boolean reaches(SelfCall call, Method target, Set<SelfCall> visited) {
    if (!visited.add(call)) {
      return false;
    }
    Optional<Executable> callee = resolve(call);
    if (callee.filter(target::equals).isPresent()) {
      return true;
    }
    // An inner class is not among the bean's methods, so its calls of any timing count here.
    boolean inner = call.signature().equals(SelfCall.INNER_CLASS);
    Set<SelfCall> next =
        inner ? readInnerClass(call.owner()) : callee.map(code::get).orElse(Set.of());
    return next.stream()
        .filter(each -> inner ? each.timing() != Timing.UNDER_LEASE : each.timing() == Timing.NOW)
        .anyMatch(each -> reaches(each, target, visited));
  }

  private boolean isUnguardedEntry(Executable caller, Method target, Predicate<Method> guarded) {
    if (!(caller instanceof Method method)) {
      return true;
    }
    Method own = BridgeMethodResolver.findBridgedMethod(method);
    return isEntry(method) && !signatureOf(own).equals(signatureOf(target)) && !guarded.test(own);
  }

  /**
   * Returns whether other code may call the method. A framework may call any method that has an
   * annotation. A protected method that the bean calls is taken to be a step of a template method.
   */
  private boolean isEntry(Method method) {
    int modifiers = method.getModifiers();
    if (Modifier.isStatic(modifiers) || (method.isSynthetic() && !method.isBridge())) {
      return false;
    }
    if (!resolve(callOf(method)).equals(Optional.of(method))) {
      return false; // overridden
    }
    if (method.getAnnotations().length > 0) {
      return true;
    }
    return Modifier.isProtected(modifiers)
        ? code.values().stream()
            .flatMap(Set::stream)
            .noneMatch(call -> call.virtual() && call.signature().equals(signatureOf(method)))
        : !Modifier.isPrivate(modifiers);
  }

  private Optional<Executable> resolve(SelfCall call) {
    List<Executable> candidates = bySignature.getOrDefault(call.signature(), List.of());
    Optional<Executable> named =
        candidates.stream()
            .filter(each -> Type.getInternalName(each.getDeclaringClass()).equals(call.owner()))
            .findFirst();
    if (named
        .filter(each -> !call.virtual() || Modifier.isPrivate(each.getModifiers()))
        .isPresent()) {
      return named;
    }
    return candidates.stream()
        .filter(each -> (each.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
        .filter(each -> call.virtual() || isInheritedBy(call.owner(), each))
        .findFirst();
  }

  private boolean isInheritedBy(String owner, Executable method) {
    return method instanceof Method
        && ProxyObstacles.hierarchy(bean)
            .anyMatch(type ->
                Type.getInternalName(type).equals(owner)
                    && method.getDeclaringClass().isAssignableFrom(type));
  }

  private void readInterface(Class<?> type) {
    read(type);
    Stream.of(type.getInterfaces()).forEach(this::readInterface);
  }

  private void read(Class<?> type) {
    Map<String, Executable> members = new HashMap<>();
    Stream.<Executable[]>of(type.getDeclaredMethods(), type.getDeclaredConstructors())
        .flatMap(Stream::of)
        .forEach(each -> members.put(signatureOf(each), each));
    visitMethods(
        Type.getInternalName(type),
        signature -> {
          Executable member = members.get(signature);
          if (member == null || Modifier.isAbstract(member.getModifiers())) {
            return null;
          }
          // Kotlin compiles lambdas and default arguments to static methods that take the bean.
          boolean startsWithBean =
              !Modifier.isStatic(member.getModifiers())
                  || List.of(member.getParameterTypes()).indexOf(type) == 0;
          return new SelfCallReader(
              bean, startsWithBean, code.computeIfAbsent(member, any -> new HashSet<>()));
        });
  }

  private Set<SelfCall> readInnerClass(String name) {
    Set<SelfCall> calls = new HashSet<>();
    visitMethods(name, signature -> new SelfCallReader(bean, false, calls));
    return calls;
  }

  private void visitMethods(String type, Function<String, @Nullable MethodVisitor> visitors) {
    ClassVisitor methods =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return visitors.apply(name + descriptor);
          }
        };
    try (InputStream file = bean.getResourceAsStream("/" + type + ".class")) {
      if (file != null) {
        new ClassReader(file).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      // The JVM has accepted the class, so a file that ASM cannot parse must not fail startup.
    }
  }

  private static SelfCall callOf(Method method) {
    return new SelfCall(
        Type.getInternalName(method.getDeclaringClass()), signatureOf(method), true, Timing.NOW);
  }

  private static String signatureOf(Executable member) {
    return member instanceof Method method
        ? method.getName() + Type.getMethodDescriptor(method)
        : "<init>" + Type.getConstructorDescriptor((Constructor<?>) member);
  }

  private static String nameOf(Executable caller) {
    return caller instanceof Method
        ? caller.getName().replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1")
        : "the constructor";
  }
}
