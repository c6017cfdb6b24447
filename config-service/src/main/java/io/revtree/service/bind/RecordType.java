package io.revtree.service.bind;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The members of a record that is a request or an answer. Each component is a member, named in snake case and without a leading
 * {@code is}: {@code isOnBranch} is {@code on_branch} in a query, in JSON and in protobuf. Null is an absent member, and ids, times and
 * constants are texts. {@link Bind} declares the exceptions.
 *
 * <p>A record is examined at its first use, so a command pays only for the answers that it gets. Immutable.
 */
public final class RecordType {

    private static final Map<Class<?>, RecordType> KNOWN = new ConcurrentHashMap<>();

    private final Constructor<?> constructor;
    private final List<Member> components = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    private RecordType(Class<?> type) {
        Map<String, Bind> binds = new TreeMap<>();
        for (Method method : CoreSpellings.of(type).getDeclaredMethods()) {
            if (method.isAnnotationPresent(Bind.class)) {
                binds.put(method.getName(), method.getAnnotation(Bind.class));
            }
        }
        try {
            List<Class<?>> types = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                components.add(new Member(component.getAccessor(), binds.remove(component.getName())));
                types.add(component.getType());
            }
            constructor = type.getConstructor(types.toArray(new Class<?>[0]));
            List<Member> all = new ArrayList<>(components);
            for (Map.Entry<String, Bind> derived : binds.entrySet()) {
                all.add(new Member(type.getMethod(derived.getKey()), derived.getValue()));
            }
            addFollowers("", all);
            if (members.size() != all.size()) {
                throw new IllegalStateException("a member of " + type + " follows one that does not exist");
            }
        } catch (NoSuchMethodException e) {
            throw unwrapped(e);
        }
    }

    private void addFollowers(String name, List<Member> all) {
        for (Member member : all) {
            if (member.after.equals(name)) {
                members.add(member);
                addFollowers(member.name(), all);
            }
        }
    }

    /** Returns the type of a public record. */
    public static RecordType of(Class<?> type) {
        return KNOWN.computeIfAbsent(type, RecordType::new);
    }

    /** Returns whether the values of a class have members. Ids are records too, but are written as texts. */
    public static boolean hasMembers(Class<?> type) {
        return type.getSuperclass() == Record.class && !type.getName().endsWith("Id");
    }

    /** Returns the members in the order of JSON. */
    public List<Member> members() {
        return Collections.unmodifiableList(members);
    }

    /** The source of the components of a new record. */
    @FunctionalInterface
    public interface Source {
        @Nullable
        Object of(Member component);
    }

    /** Creates a record from the value of each component. */
    public static <R> R create(Class<R> type, Source values) {
        RecordType known = of(type);
        List<@Nullable Object> arguments = new ArrayList<>();
        for (Member component : known.components) {
            arguments.add(values.of(component));
        }
        try {
            return type.cast(known.constructor.newInstance(arguments.toArray()));
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    /** Returns the values of each parameter of a request. An unset one has none. */
    public static Map<String, List<String>> parameters(Object request) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        for (Member member : of(request.getClass()).members) {
            Object value = member.of(request);
            List<?> values = value instanceof List<?> list
                    ? list
                    : value == null || isUnset(member, value) ? List.of() : List.of(value);
            parameters.put(member.name(), values.stream().map(member::text).toList());
        }
        return parameters;
    }

    private static boolean isUnset(Member member, Object value) {
        boolean isAlwaysSent = member.has(Adapter.REQUIRED) || member.has(Adapter.CHANGE_LIMIT);
        return value instanceof Number number
                ? !isAlwaysSent && number.longValue() == member.defaultNumber()
                : value.equals(false);
    }

    static RuntimeException unwrapped(ReflectiveOperationException fault) {
        if (fault.getCause() instanceof Error error) {
            throw error;
        }
        return fault.getCause() instanceof RuntimeException own ? own : new IllegalStateException(fault);
    }
}
