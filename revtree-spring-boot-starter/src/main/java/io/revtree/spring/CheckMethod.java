package io.revtree.spring;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.CommitCheck;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigSnapshot;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** A method with {@link ConfigCheck}: the parameters that it may have, and its calls for a commit. Immutable. */
final class CheckMethod {

    private final Method method;
    private final String pattern;
    private final List<Class<?>> parameters;

    /** The type of the nodes that the method takes; null if it takes none. */
    private final @Nullable Descriptor nodeType;

    private CheckMethod(Method method, ConfigCheck annotation) {
        this.method = method;
        this.pattern = annotation.value();
        this.parameters = List.of(method.getParameterTypes());
        Class<?> node = parameters.stream()
                .filter(GeneratedMessages::isGenerated)
                .findFirst()
                .orElse(null);
        Set<Class<?>> allowed = node == null
                ? Set.of(Violations.class, ProposedCommit.class, ConfigChange.class)
                : Set.of(Violations.class, ProposedCommit.class, node, String.class);
        boolean fits = method.getReturnType() == void.class
                && parameters.contains(Violations.class)
                && parameters.size() > 1
                && allowed.containsAll(parameters)
                && Set.copyOf(parameters).size() == parameters.size();
        if (!fits) {
            throw new IllegalStateException(this + " must return void, and take Violations with a generated message"
                    + " and its path as a String, or with a ConfigChange, or with a ProposedCommit");
        }
        this.nodeType =
                node == null ? null : GeneratedMessages.defaultInstance(node).getDescriptorForType();
    }

    /**
     * Returns the methods of a class that have the annotation, by name.
     *
     * @throws IllegalStateException if one has a wrong signature
     */
    static List<CheckMethod> of(@Nullable Class<?> type) {
        if (type == null || !AnnotationUtils.isCandidateClass(type, ConfigCheck.class)) {
            return List.of();
        }
        Map<Method, ConfigCheck> annotated;
        try {
            annotated = MethodIntrospector.selectMethods(type, CheckMethod::annotation);
        } catch (IllegalStateException | LinkageError e) {
            return List.of(); // its methods name missing classes, so it is a lazy bean that is never created
        }
        return annotated.entrySet().stream()
                .map(found -> new CheckMethod(found.getKey(), found.getValue()))
                .sorted(Comparator.comparing(check -> check.method.getName()))
                .toList();
    }

    private static @Nullable ConfigCheck annotation(Method method) {
        return AnnotatedElementUtils.findMergedAnnotation(method, ConfigCheck.class);
    }

    Method method() {
        return method;
    }

    /** Throws if the schema of a tree has no node for which the method could ever be called. */
    void refuseIdleIn(ConfigSnapshot tree) {
        List<String> types;
        try {
            types = tree.typesOf(pattern).stream().map(Descriptor::getFullName).toList();
        } catch (ConfigException e) {
            throw new IllegalStateException(this + " would never be called: " + e.getMessage(), e);
        }
        if (nodeType != null && !types.contains(nodeType.getFullName())) {
            throw new IllegalStateException(this + " would never be called: its pattern matches "
                    + (types.isEmpty() ? "a list" : String.join(", ", types)) + ", not " + nodeType.getFullName());
        }
    }

    /** @param bean returns the bean; it is asked for only if a commit has a matching change */
    CommitCheck on(Supplier<@Nullable Object> bean) {
        return (commit, out) -> {
            List<List<Object>> calls = subjects(commit);
            Object target = calls.isEmpty() ? null : bean.get();
            if (target == null) {
                return;
            }
            Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
            ReflectionUtils.makeAccessible(invocable);
            for (List<Object> subject : calls) {
                ReflectionUtils.invokeMethod(invocable, target, arguments(commit, out, subject));
            }
        };
    }

    /** Returns, for each call, the values that differ between the calls of one commit. */
    private List<List<Object>> subjects(ProposedCommit commit) {
        if (nodeType != null) {
            String wanted = nodeType.getFullName();
            return commit.changed(pattern).stream()
                    .filter(node ->
                            node.message().getDescriptorForType().getFullName().equals(wanted))
                    .map(node -> List.<Object>of(node.message(), node.path()))
                    .toList();
        }
        List<ConfigChange> changes = commit.diff().changes(pattern);
        if (parameters.contains(ConfigChange.class)) {
            return changes.stream().map(List::<Object>of).toList();
        }
        boolean matches = !changes.isEmpty()
                || (commit.isFirst() && !commit.changed(pattern).isEmpty());
        return matches ? List.of(List.of()) : List.of();
    }

    private Object[] arguments(ProposedCommit commit, Violations out, List<Object> subject) {
        return parameters.stream()
                .map(type -> Stream.concat(Stream.of(commit, out), subject.stream())
                        .filter(type::isInstance)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(
                                this + " needs a root that was opened with generated classes")))
                .toArray();
    }

    @Override
    public String toString() {
        return "@ConfigCheck(\"" + pattern + "\") on " + method;
    }
}
