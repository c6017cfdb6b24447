package io.revtree.internal.workflow.reconciler.input;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A read of the tree that a driver has made during a call, such as that of a profile. When its result changes, the target is due again. The
 * result depends only on the tree at and below the path, and is compared by its digest.
 *
 * @param text the path, a tab and the kind, as it is recorded
 */
public record Read(String text) {

    public static final String AFTER_PATH = "\t";

    /** The digest of a read that fails because nothing is there. */
    public static final ByteString ABSENT = ByteString.EMPTY;

    /** The digest of a target or a read that needs a damaged object. */
    public static final ByteString DAMAGED = ByteString.copyFromUtf8("!");

    /** The digest of a read whose path the schema does not have, or spells differently. */
    private static final ByteString NOT_IN_SCHEMA = ByteString.copyFromUtf8("?");

    private static final String CONTENT = "content ";
    private static final String KEYS = "keys";
    private static final String COUNT = "count";
    private static final String EXISTS = "exists";
    private static final String FIND = "find ";
    private static final String REFERENCES = "references";

    /** Returns the read of a node or of the children of a container, with some levels below; -1 for all. */
    public static Read content(String path, int depth) {
        return of(ConfigPath.parse(path), CONTENT + Math.max(-1, depth));
    }

    public static Read keys(String container) {
        return of(ConfigPath.parse(container), KEYS);
    }

    public static Read count(String container) {
        return of(ConfigPath.parse(container), COUNT);
    }

    public static Read exists(String path) {
        return of(ConfigPath.parse(path), EXISTS);
    }

    /** Returns a search, whose path is the pattern up to its first wildcard. */
    public static Read find(String pattern) {
        PathPattern parsed = PathPattern.parse(pattern);
        List<String> literal = parsed.segments().stream()
                .takeWhile(segment -> !segment.startsWith(PathPattern.ONE))
                .toList();
        return of(ConfigPath.parse("/" + String.join("/", literal)), FIND + parsed);
    }

    /** Returns the read that lists the nodes which a target refers to. It changes only with the target itself, or with the schema. */
    public static Read references(String target) {
        return of(ConfigPath.parse(target), REFERENCES);
    }

    /** Returns the fields of the nodes at the path whose values can be in the result; none if the schema lacks the path. */
    public List<FieldDescriptor> fieldsIn(NodeType root) {
        if (!kind().startsWith(CONTENT) && !kind().startsWith(FIND)) {
            return List.of();
        }
        try {
            NodeType type = ResolvedPath.of(root, path()).contentType();
            boolean hasChildren = !kind().equals(CONTENT + 0);
            return type.descriptor().getFields().stream()
                    .filter(field -> hasChildren || type.child(field.getNumber()) == null)
                    .toList();
        } catch (NodeNotFoundException | InvalidPathException e) {
            return List.of();
        }
    }

    public boolean isOfReferences() {
        return kind().equals(REFERENCES);
    }

    /** Returns the same kind of read at another path. A search stays where it is, since its kind has the path too. */
    public Read at(ConfigPath other) {
        return kind().startsWith(FIND) ? this : of(other, kind());
    }

    private static Read of(ConfigPath path, String kind) {
        return new Read(path + AFTER_PATH + kind);
    }

    /**
     * Returns this read of a driver as it is recorded: with the names of the stored schema, and widened to a node above if it is too
     * long for a key. A path that the stored schema lacks stays as it is, since a later schema may have it.
     */
    public Read canonical(NodeType program, NodeType stored) {
        ConfigPath path = Objects.requireNonNullElse(PathTranslation.translate(path(), program, stored), path());
        Read read = of(path, kind());
        for (; read.text.length() > TargetKeys.CHARS_MAX; path = path.above()) {
            read = of(path, CONTENT + -1);
        }
        return read;
    }

    public ConfigPath path() {
        return ConfigPath.parse(text.substring(0, text.indexOf(AFTER_PATH)));
    }

    private String kind() {
        return text.substring(text.indexOf(AFTER_PATH) + 1);
    }

    /** Returns the digest of the result in a tree. */
    public ByteString digest(Tree tree) {
        ConfigPath path = path();
        String kind = kind();
        // If a field of the path was renamed, no diff would find later edits under the recorded path. The target must
        // become due now, so that its call records the new path.
        try {
            if (!tree.spelled(path).equals(path)) {
                return NOT_IN_SCHEMA;
            }
        } catch (NodeNotFoundException | InvalidPathException e) {
            return NOT_IN_SCHEMA;
        }
        try {
            if (kind.startsWith(CONTENT)) {
                int depth = Integer.parseInt(kind.substring(CONTENT.length()));
                return hash(Stream.of(tree.contentId(path, depth) + " " + tree.exists(path)));
            }
            if (kind.startsWith(FIND)) {
                return found(tree, PathPattern.parse(kind.substring(FIND.length())));
            }
            return switch (kind) {
                case KEYS -> hash(tree.keys(path));
                case COUNT -> ByteString.copyFromUtf8(Long.toString(tree.count(path)));
                case EXISTS -> tree.exists(path) ? ByteString.copyFromUtf8("1") : ABSENT;
                default -> NOT_IN_SCHEMA;
            };
        } catch (NodeNotFoundException | NotAContainerException e) {
            return ABSENT;
        }
    }

    private ByteString found(Tree tree, PathPattern pattern) {
        try {
            tree.check(pattern);
        } catch (NodeNotFoundException e) {
            return of(path(), CONTENT + -1).digest(tree); // the program has other names than the stored schema
        }
        return hash(tree.find(pattern, null)
                .map(node -> node.path() + " " + tree.contentId(ConfigPath.parse(node.path()), 0)));
    }

    public static ByteString hash(Stream<String> lines) {
        MessageDigest digest = Envelope.newDigest();
        lines.forEach(line -> digest.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return ByteString.copyFrom(digest.digest());
    }
}
