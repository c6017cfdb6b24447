package io.revtree.service.root;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.bridge.OlderMessages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the commits that cleared a part of a sub-message. A blame lacks them, because it names only parts that are set. */
final class ClearedParts {

    private static final BinaryOperator<Commit> NEWER =
            BinaryOperator.maxBy(Comparator.comparingLong(Commit::sequence));

    private ClearedParts() {}

    /**
     * Returns the blame of a node with an entry for each sub-message that changed after its newest part was set. The
     * entry has the newest such commit in the log.
     */
    static SortedMap<String, Commit> addTo(
            SortedMap<String, Commit> blame, ConfigRoot root, ConfigSnapshot state, String path) {
        Map<String, Commit> open = new HashMap<>();
        blame.forEach((part, commit) -> {
            if (part.contains(".")) {
                open.merge(part.substring(0, part.indexOf('.')), commit, NEWER);
            }
        });
        SortedMap<String, Commit> all = new TreeMap<>(blame);
        try (Stream<Commit> log = state.logOfOwnFields(path)) {
            Iterator<Commit> commits = log.iterator();
            Commit newer = open.isEmpty() || !commits.hasNext() ? state.commit() : commits.next();
            while (!open.isEmpty() && commits.hasNext()) {
                Commit older = commits.next();
                ConfigSnapshot before = root.at(older.id().toString());
                for (Map.Entry<String, Commit> set : Map.copyOf(open).entrySet()) {
                    String name = set.getKey();
                    if (newer.sequence() <= set.getValue().sequence()) {
                        open.remove(name);
                    } else if (differs(before, state, path, name)) {
                        all.put(name, newer);
                        open.remove(name);
                    }
                }
                newer = older;
            }
        }
        return all;
    }

    /** Returns whether a sub-message of a node was another one in an older state, as migrations have converted that. */
    private static boolean differs(ConfigSnapshot older, ConfigSnapshot state, String path, String name) {
        Message now = state.get(path, 0);
        Message then;
        try {
            then = older.get(path, 0);
        } catch (NodeNotFoundException e) {
            return true;
        }
        OlderMessages conversion = OlderMessages.between(older.schema(), state.schema());
        then = conversion == null
                ? then
                : conversion.converted(older.canonicalPath(path), then, now.getDescriptorForType());
        return then == null || !Objects.equals(bytes(then, name), bytes(now, name));
    }

    private static @Nullable ByteString bytes(Message node, String name) {
        FieldDescriptor field = node.getDescriptorForType().findFieldByName(name);
        return field != null && node.getField(field) instanceof Message value ? value.toByteString() : null;
    }
}
