package io.revtree.service.bind;

import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.RevisionId;
import io.revtree.TransactionId;
import io.revtree.service.request.TimeText;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A parameter of a request or a member of an answer: a component of its record, or a method with {@link Bind}. Immutable. */
public final class Member {

    private final Method accessor;
    private final List<Adapter> adapters;
    private final String name;
    private final String field;
    private final String otherwise;
    private final @Nullable Method condition;
    final String after;

    Member(Method accessor, @Nullable Bind bind) throws NoSuchMethodException {
        this.accessor = accessor;
        this.adapters = bind == null ? List.of() : List.of(bind.value());
        this.name = bind == null || bind.name().isEmpty() ? snakeCase(accessor.getName()) : bind.name();
        this.field = bind == null ? "" : bind.field();
        this.otherwise = bind == null ? "" : bind.otherwise();
        this.after = bind == null ? "" : bind.after();
        this.condition = bind == null || bind.when().isEmpty()
                ? null
                : accessor.getDeclaringClass().getMethod(bind.when());
    }

    private static String snakeCase(String camelCase) {
        String name = camelCase.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
        return name.startsWith("is_") ? name.substring("is_".length()) : name;
    }

    /** Returns the name in JSON and in a query. */
    public String name() {
        return name;
    }

    /** Returns the name of the protobuf field; null if the members of the value are fields of its owner. */
    public @Nullable String field() {
        return !field.isEmpty() ? field : has(Adapter.INLINE) ? null : name;
    }

    /** Returns the default of a parameter; null for none, which a number reads as zero. */
    public @Nullable String otherwise() {
        return otherwise.isEmpty() ? null : otherwise;
    }

    /** Returns the default of a parameter that is a number. */
    public int defaultNumber() {
        return otherwise.isEmpty() ? 0 : Integer.parseInt(otherwise);
    }

    public Method accessor() {
        return accessor;
    }

    public Type type() {
        return accessor.getGenericReturnType();
    }

    public Class<?> raw() {
        return accessor.getReturnType();
    }

    /** Returns the class of the items of a list, or of the values of a map. */
    public Class<?> itemType() {
        Type[] arguments = ((ParameterizedType) type()).getActualTypeArguments();
        return (Class<?>) arguments[arguments.length - 1];
    }

    public boolean has(Adapter adapter) {
        return adapters.contains(adapter);
    }

    /** Returns whether the value can be null. A server must not ask: on the module path, the annotation may be invisible. */
    public boolean isNullable() {
        return accessor.getAnnotatedReturnType().isAnnotationPresent(Nullable.class);
    }

    /** Returns whether the JSON of an answer can lack the member. */
    public boolean mayBeAbsent() {
        return condition != null || has(Adapter.OMIT_EMPTY) || isNullable();
    }

    /** Returns the value in a record. */
    public @Nullable Object of(Object record) {
        return call(accessor, record);
    }

    /** Returns the value that the JSON of a record has; null if it lacks the member. */
    public @Nullable Object inJsonOf(Object record) {
        if (has(Adapter.NO_JSON) || (condition != null && Objects.equals(call(condition, record), false))) {
            return null;
        }
        Object value = of(record);
        return has(Adapter.OMIT_EMPTY) && (List.of().equals(value) || Map.of().equals(value)) ? null : value;
    }

    private static @Nullable Object call(Method method, Object record) {
        try {
            return method.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw RecordType.unwrapped(e);
        }
    }

    /** Returns a single value as a text of JSON or of a query. */
    public String text(Object value) {
        if (value instanceof Duration time) {
            return TimeText.of(time);
        }
        return has(Adapter.LOWER_CASE) ? value.toString().toLowerCase(Locale.ROOT) : value.toString();
    }

    /**
     * Returns the value of a type that a {@link #text} stands for.
     *
     * @throws IllegalArgumentException if the type has no such value
     */
    public Object parse(Class<?> type, String text) {
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (text(constant).equals(text)) {
                    return constant;
                }
            }
        }
        return switch (type.getSimpleName()) { // by name, which loads no other class
            case "String" -> text;
            case "Instant" -> Instant.parse(text);
            case "Duration" -> TimeText.duration(text);
            case "CommitId" -> CommitId.parse(text);
            case "ChangeId" -> ChangeId.parse(text);
            case "RevisionId" -> RevisionId.parse(text);
            case "TransactionId" -> TransactionId.parse(text);
            default -> throw new IllegalArgumentException(name + " cannot be " + text);
        };
    }
}
