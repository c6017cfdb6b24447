package io.revtree.internal.proto.evolution;

import io.revtree.internal.proto.schema.MigrationLog;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The instructions for a migration, besides its schema. They name fields as the stored schema does.
 *
 * @param drops the fields whose values may be lost
 */
public record MigrationRequest(List<String> drops, List<Move> moves, List<Mapping> mappings) {

    public static final MigrationRequest NONE = new MigrationRequest(List.of(), List.of(), List.of());

    /** Returns the names of the fields of all steps. */
    Stream<String> fields() {
        return Stream.of(
                        drops.stream(),
                        moves.stream().map(Move::field),
                        mappings.stream().map(Mapping::field))
                .flatMap(names -> names);
    }

    /** Returns the record of this request under a name. The checksum ignores the order of steps, and how fully they name their fields. */
    public MigrationLog.Name recordedAs(String name) {
        CRC32 checksum = new CRC32();
        Stream.of(
                        drops.stream().map(field -> "drop " + simple(field)),
                        moves.stream().map(move -> "move " + simple(move.field()) + "=" + move.place()),
                        mappings.stream()
                                .map(each -> "map " + simple(each.field()) + ":" + each.from() + "=" + each.to()))
                .flatMap(lines -> lines)
                .sorted()
                .forEach(line -> checksum.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return new MigrationLog.Name(name, checksum.getValue());
    }

    private static String simple(String field) {
        return field.substring(field.lastIndexOf('.') + 1);
    }

    /** Another place for the values of a field: a path with dots, from the new version of the message that the field names. */
    public record Move(String field, String place) {}

    /** The new spelling of an old value. */
    public record Mapping(String field, String from, String to) {}
}
