package io.revtree.service.git;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.folder.TopNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The patterns of the files for each schema of a history. They follow renamed fields, so that a rename loses no older files. Immutable. */
final class SplitPatterns {

    /** A folder has at most 100 patterns, and one is that of the root. */
    private static final int CONTAINERS_MAX = 99;

    private final Schema newest;
    private final List<String> given;

    /**
     * Checks patterns by the newest schema.
     *
     * @param given none for the whole tree, with a file for each child in a container of the root
     */
    SplitPatterns(Schema newest, List<String> given) {
        this.newest = newest;
        this.given = List.copyOf(given);
        if (!given.isEmpty()) {
            FilePatterns _ = FilePatterns.of(newest, TopNames.canonical(newest, given));
        }
    }

    /** Returns the patterns in the names of a schema, without those for which it has no place. */
    List<String> of(Schema schema) {
        if (given.isEmpty()) {
            Stream<String> containers = PathDeclaration.of(schema, ConfigPath.ROOT).children().stream()
                    .filter(child -> !child.keyFields().isEmpty())
                    .limit(CONTAINERS_MAX)
                    .map(child -> "/" + child.name() + "/*");
            return Stream.concat(Stream.of("/"), containers).toList();
        }
        List<String> patterns = new ArrayList<>();
        for (String pattern : given) {
            ConfigPath canonical =
                    ConfigPath.parse(FilePatterns.of(newest, TopNames.canonical(newest, List.of(pattern)))
                            .patterns()
                            .get(0));
            ConfigPath older = samePlace(newest, canonical, schema);
            if (older != null) {
                patterns.add(older.equals(canonical) ? pattern : older.toString());
            }
        }
        return Collections.unmodifiableList(patterns);
    }

    /** Returns a path of one schema in the names of another one, by the numbers of its fields; null if that lacks one of them. */
    static @Nullable ConfigPath samePlace(Schema from, ConfigPath path, Schema to) {
        PathDeclaration source = PathDeclaration.of(from, ConfigPath.ROOT);
        PathDeclaration target = PathDeclaration.of(to, ConfigPath.ROOT);
        ConfigPath place = ConfigPath.ROOT;
        Iterator<String> segments = path.segments().iterator();
        while (segments.hasNext()) {
            String name = segments.next();
            FieldDescriptor field = target.type()
                    .findFieldByNumber(source.type().findFieldByName(name).getNumber());
            // A field that was removed can come back under another number.
            target = target.child(field == null ? name : field.getName());
            source = Objects.requireNonNull(source.child(name));
            if (target == null || target.isContainer() != source.isContainer()) {
                return null;
            }
            place = place.field(target.name());
            place = source.isContainer() ? place.with(segments.next()) : place;
        }
        return place;
    }
}
