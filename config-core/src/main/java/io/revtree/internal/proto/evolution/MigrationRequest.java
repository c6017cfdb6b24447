package io.revtree.internal.proto.evolution;

import java.util.List;
import java.util.stream.Stream;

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

    /** Another place for the values of a field: a path with dots, from the new version of the message that the field names. */
    public record Move(String field, String place) {}

    /** The new spelling of an old value. */
    public record Mapping(String field, String from, String to) {}
}
