package io.revtree.internal.proto.rewrite;

import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.rewrite.MigrationProtos.Mapping;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells the mappings that replace a value from those that only spell it anew. A doubtful one replaces it, since a needless call is safe. */
public final class MappingKinds {

    private MappingKinds() {}

    /** Returns a rewrite without the mappings that replace values. */
    public static Rewrite onlySpellings(Rewrite rewrite) {
        Rewrite.Builder rest = rewrite.toBuilder();
        rest.getTypesBuilderList().stream()
                .flatMap(type -> type.getStepsBuilderList().stream())
                .forEach(step -> {
                    Step whole = step.build();
                    step.clearMappings();
                    whole.getMappingsList().stream()
                            .filter(mapping -> !replaces(whole, mapping))
                            .forEach(step::addMappings);
                });
        return rest.build();
    }

    static boolean replaces(Step step, Mapping mapping) {
        Place from = step.getFrom();
        Place to = step.getTo();
        if (mapping.getTo().isEmpty() || (isText(from) && isText(to))) {
            return true;
        }
        WireValue old = ValueSpelling.value(from, mapping.getFrom());
        WireValue now = ValueSpelling.value(to, mapping.getTo());
        if (isOther(from, mapping.getTo(), old) || isOther(to, mapping.getFrom(), now)) {
            return true;
        }
        if (from.getValuesCount() > 0 && to.getValuesCount() > 0) {
            return !Objects.equals(old, now); // a renamed enum value keeps its number
        }
        // Of two values that become one, either may be the one that changes.
        return step.getMappingsList().stream()
                .anyMatch(other -> !other.equals(mapping) && other.getTo().equals(mapping.getTo()));
    }

    /** Returns whether a type knows a spelling as that of another value. A text takes any spelling, and so tells nothing. */
    private static boolean isOther(Place place, String spelling, @Nullable WireValue value) {
        WireValue spelled = isText(place) ? null : ValueSpelling.value(place, spelling);
        return spelled != null && !spelled.equals(value);
    }

    private static boolean isText(Place place) {
        return ValueSpelling.wireTypeOf(place) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** Returns whether a step maps a value to a default that is not stored, without saying that it clears the field. */
    static boolean mapsToDefault(Step step) {
        return step.getMappingsList().stream().anyMatch(mapping -> {
            WireValue old = ValueSpelling.value(step.getFrom(), mapping.getFrom());
            WireValue now = mapping.getTo().isEmpty() ? null : ValueSpelling.value(step.getTo(), mapping.getTo());
            return now != null && !Steps.isStored(step.getTo(), now) && (old == null || !old.isZero());
        });
    }
}
