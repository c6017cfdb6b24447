package io.revtree.service.summary;

import io.revtree.ConfigChange;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.HeirChanges;
import io.revtree.service.HeirChanges.HeirGroup;
import io.revtree.store.BlobId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The division of heirs' effective changes into groups. It keeps one change for each listed group, and only counts the others. Used once. */
public final class HeirGrouping {

    /** The size of the kept nodes at which no further group is listed, so that an answer fits into one gRPC message. */
    private static final int BYTES_MAX = 1 << 20;

    private final Function<ConfigChange, List<ChangedLeaf>> leaves;
    private final Map<BlobId, HeirGroup> groups = new LinkedHashMap<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();
    private int count;
    private long bytes;

    public HeirGrouping(Function<ConfigChange, List<ChangedLeaf>> leaves) {
        this.leaves = leaves;
    }

    /** Adds the effective update of an heir, unless one of some own changes tells the same. */
    public void add(ConfigChange effective, List<ConfigChange> own) {
        BlobId edit = editOf(effective);
        if (own.stream()
                .anyMatch(each ->
                        each.path().equals(effective.path()) && editOf(each).equals(edit))) {
            return;
        }
        count++;
        HeirGroup group = groups.get(edit);
        if (group != null) {
            List<String> paths = Stream.concat(group.paths().stream(), Stream.of(effective.path()))
                    .limit(HeirChanges.PATHS_MAX)
                    .toList();
            groups.put(edit, new HeirGroup(group.count() + 1, paths, group.change()));
        } else if (groups.size() < HeirChanges.GROUPS_MAX && bytes < BYTES_MAX) {
            bytes += Objects.requireNonNull(effective.before()).getSerializedSize()
                    + Objects.requireNonNull(effective.after()).getSerializedSize();
            memory.add(Grouping.heapOf(effective.before()) + Grouping.heapOf(effective.after()));
            groups.put(edit, new HeirGroup(1, List.of(effective.path()), effective));
        }
    }

    private BlobId editOf(ConfigChange change) {
        return Grouping.editOf(change, leaves.apply(change));
    }

    /** Returns the groups; null if there is nothing to tell. */
    public @Nullable HeirChanges result(boolean isPartial) {
        List<HeirGroup> sorted = groups.values().stream()
                .sorted(Comparator.comparingInt(HeirGroup::count).reversed())
                .toList();
        return count == 0 && !isPartial ? null : new HeirChanges(count, sorted, isPartial);
    }
}
