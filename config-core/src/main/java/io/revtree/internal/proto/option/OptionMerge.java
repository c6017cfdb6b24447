package io.revtree.internal.proto.option;

import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Three-way merge of the owner's options. */
public final class OptionMerge {

    private OptionMerge() {}

    /**
     * Takes each value from the side that changed it. All options are in the names of the same types.
     *
     * @param bases the options of the merge bases; where they differ, both sides count as changed
     * @param ourTypes the types that declare our rules, for the message
     * @throws SchemaMismatchException if the sides changed a value differently, with a list of all
     */
    public static OwnerOptions of(
            List<OwnerOptions> bases,
            OwnerOptions ours,
            OwnerOptions theirs,
            SchemaTypes ourTypes,
            SchemaTypes theirTypes) {
        Map<Slot, String> values = new HashMap<>();
        List<String> conflicts = new ArrayList<>();
        for (Slot place : ours.overlaidBy(theirs).stated()) {
            Set<String> base = bases.stream().map(each -> each.get(place)).collect(Collectors.toSet());
            String mine = ours.get(place);
            String their = theirs.get(place);
            if (mine.equals(their) || base.equals(Set.of(their))) {
                values.put(place, mine);
            } else if (base.equals(Set.of(mine))) {
                values.put(place, their);
            } else {
                OwnerOption option = place.option();
                conflicts.add("%s of %s (ours %s, theirs %s)"
                        .formatted(
                                option.label(),
                                place.name(),
                                option.shown(mine, ourTypes),
                                option.shown(their, theirTypes)));
            }
        }
        OwnerOptions merged = new OwnerOptions(values);
        if (conflicts.isEmpty() && !merged.has(OwnerOption.RULES)) {
            merged.set().stated().stream()
                    .filter(place -> place.option().impliesRules())
                    .forEach(place ->
                            conflicts.add("the rules (one side has switched them off, the other has declared %s of %s)"
                                    .formatted(place.option().label(), place.name())));
        }
        if (!conflicts.isEmpty()) {
            throw new SchemaMismatchException("both sides have changed " + SchemaProblems.firstOf(conflicts)
                    + "; give one branch the value of the other first, with revtree schema");
        }
        return merged;
    }
}
