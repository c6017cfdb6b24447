package io.revtree.internal.proto.evolution;

import io.revtree.internal.proto.schema.MigrationLog;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instructions for a migration, besides its schema. They name fields as the stored schema does.
 *
 * @param drops the fields whose values may be lost
 */
public record MigrationRequest(List<String> drops, List<Move> moves, List<Mapping> mappings) {

    public static final MigrationRequest NONE = new MigrationRequest(List.of(), List.of(), List.of());

    boolean hasOnlyDrops() {
        return !drops.isEmpty() && moves.isEmpty() && mappings.isEmpty();
    }

    /** Returns the names of the fields of all steps. */
    Stream<String> fields() {
        return Stream.of(
                        drops.stream(),
                        moves.stream().map(Move::field),
                        mappings.stream().map(Mapping::field))
                .flatMap(names -> names);
    }

    /** Returns the record of this request under a name. It ignores the order of steps, and how fully they name their fields. */
    public MigrationLog.Name recordedAs(String name) {
        String steps = Stream.of(
                        drops.stream().map(MigrationRequest::dropLine),
                        moves.stream().map(move -> "move " + simple(move.field()) + "=" + move.place()),
                        mappings.stream()
                                .map(each -> "map " + simple(each.field()) + ":" + each.from() + "=" + each.to()))
                .flatMap(lines -> lines)
                .sorted()
                .collect(Collectors.joining("\n"));
        return new MigrationLog.Name(name, steps);
    }

    /** Returns whether a named migration in a log was to drop a field with a name. */
    static boolean hasDropped(MigrationLog log, String field) {
        return log.names().stream().flatMap(name -> name.steps().lines()).anyMatch(dropLine(field)::equals);
    }

    private static String dropLine(String field) {
        return "drop " + simple(field);
    }

    private static String simple(String field) {
        return field.substring(field.lastIndexOf('.') + 1);
    }

    /** Another place for the values of a field: a path with dots, from the new version of the message that the field names. */
    public record Move(String field, String place) {}

    /** The new spelling of an old value. */
    public record Mapping(String field, String from, String to) {}
}
