package io.revtree.it.release;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes that linkers accept but programs notice: enum constants and sealed subclasses, which a switch may list,
 * record components, and nullness.
 */
final class ShapeComparison {

    private final List<String> breaks = new ArrayList<>();

    private ShapeComparison() {}

    /** Compares the classes that both jars have. */
    static List<String> breaks(JarClasses older, JarClasses newer) {
        ShapeComparison comparison = new ShapeComparison();
        TreeSet<String> names = new TreeSet<>(older.names());
        names.retainAll(newer.names());
        try {
            for (String name : names) {
                comparison.compare(older.loadClass(name), newer.loadClass(name));
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        return comparison.breaks;
    }

    private void compare(Class<?> older, Class<?> newer) {
        expectSame(older, "the constants", constants(older), constants(newer));
        expectSame(older, "the permitted subclasses", subclasses(older), subclasses(newer));
        List<String> kept = new ArrayList<>(components(newer));
        kept.retainAll(components(older));
        expectSame(older, "the components", components(older), kept);

        Map<String, Executable> after = methods(newer);
        methods(older).forEach((signature, method) -> {
            Executable same = after.get(signature);
            if (same != null) {
                compareNullness(method, same);
            }
        });
    }

    private void expectSame(Class<?> type, String what, List<String> older, List<String> newer) {
        if (!older.equals(newer)) {
            breaks.add(type.getName() + ": " + what + " were " + older + " and are " + newer);
        }
    }

    private static List<String> constants(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(Field::isEnumConstant)
                .map(Field::getName)
                .toList();
    }

    /** Returns the sorted names. Their order in a class file has no meaning, and differs between compilers. */
    private static List<String> subclasses(Class<?> type) {
        Class<?> @Nullable [] permitted = type.getPermittedSubclasses();
        return permitted == null
                ? List.of()
                : Arrays.stream(permitted).map(Class::getName).sorted().toList();
    }

    private static List<String> components(Class<?> type) {
        RecordComponent @Nullable [] components = type.getRecordComponents();
        return components == null
                ? List.of()
                : Arrays.stream(components).map(RecordComponent::getName).toList();
    }

    private static Map<String, Executable> methods(Class<?> type) {
        List<Executable> all = new ArrayList<>(Arrays.asList(type.getDeclaredMethods()));
        all.addAll(Arrays.asList(type.getDeclaredConstructors()));
        Map<String, Executable> methods = new TreeMap<>();
        all.stream().filter(method -> !method.isSynthetic()).forEach(method -> methods.put(method.toString(), method));
        return methods;
    }

    /** Users implement these types, so both parameters and results must keep their nullness. */
    private void compareNullness(Executable older, Executable newer) {
        boolean implemented = older.getDeclaringClass().isInterface();
        boolean returnedNull = isNullable(older.getAnnotatedReturnType());
        boolean returnsNull = isNullable(newer.getAnnotatedReturnType());
        if (returnsNull != returnedNull && (returnsNull || implemented)) {
            breaks.add(older + ": " + (returnsNull ? "may return null now" : "may not return null any more"));
        }
        AnnotatedType[] before = older.getAnnotatedParameterTypes();
        AnnotatedType[] after = newer.getAnnotatedParameterTypes();
        for (int i = 0; i < before.length; i++) {
            boolean tookNull = isNullable(before[i]);
            if (tookNull != isNullable(after[i]) && (tookNull || implemented)) {
                breaks.add(older + ": parameter " + (i + 1)
                        + (tookNull ? " may not be null any more" : " may be null now"));
            }
        }
    }

    private static boolean isNullable(AnnotatedType type) {
        return type.isAnnotationPresent(Nullable.class);
    }
}
