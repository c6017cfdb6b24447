package io.revtree.service.operation;

import io.revtree.service.bind.RecordType;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.Adapter;
import java.lang.reflect.ParameterizedType;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One row of the table of operations.
 *
 * @param request the record that declares the {@link Operation}
 */
public record OperationType(Class<?> request) {

    /** Returns all operations in the order of their paths, and then of their roles. */
    public static List<OperationType> all() {
        return Stream.of(
                        TreeOperations.class,
                        DeadlineOperations.class,
                        ProposalOperations.class,
                        ReconcilerOperations.class,
                        RolloutOperations.class)
                .flatMap(group -> Stream.of(group.getClasses()))
                .filter(Operation.class::isAssignableFrom)
                .map(OperationType::new)
                .sorted(Comparator.comparing(
                                (OperationType type) -> type.served().path())
                        .thenComparing(type -> type.served().role()))
                .toList();
    }

    public Served served() {
        return Objects.requireNonNull(request.getAnnotation(Served.class), request.getName());
    }

    /** Returns the record of the answer. */
    public Class<?> answer() {
        return (Class<?>) ((ParameterizedType) request.getGenericInterfaces()[0]).getActualTypeArguments()[0];
    }

    /** Returns the name of the parameter in the path; empty if there is none. */
    public String pathParameter() {
        String path = served().path();
        return path.contains("{") ? path.substring(path.indexOf('{') + 1, path.indexOf('}')) : "";
    }

/** Returns the name of the parameter in the body; empty if there is none. */
public String bodyParameter() { return RecordType.of(request).members().stream().filter(member -> member.has(Adapter.IN_BODY)).map(Member::name).findAny().orElse(""); }
}
