package io.revtree.internal.commit.repository;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.rewrite.Rewriter;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts the messages of a commit from before a migration to the classes of the program, one by one, as that migration would have. Messages
 * of other commits stay as they are. Thread-safe.
 */
public final class ProgramClasses {

    /** The absence of a conversion. */
    public static final ProgramClasses SAME = new ProgramClasses(null);

    private record Way(ForwardConversion conversion, NodeType stored, NodeType program) {}

    private final @Nullable Way way;

    private ProgramClasses(@Nullable Way way) {
        this.way = way;
    }

    /**
     * Returns the conversion for the messages of a commit.
     *
     * @param stored the type of the root with which they were read
     */
    public static ProgramClasses of(Repository repository, BlobId schema, NodeType stored) {
        BlobId own = repository.programSchema().ofOwnEra();
        ForwardConversion conversion = own != null && repository.conversions().rewrites(schema, own)
                ? repository.conversions().between(schema, own)
                : null;
        return conversion == null
                ? SAME
                : new ProgramClasses(
                        new Way(conversion, stored, repository.context().rootType()));
    }

    /** Returns the type of the root that converted messages belong to, given the one that they have without a conversion. */
    public NodeType types(NodeType stored) {
        return way == null ? stored : way.program;
    }

    /**
     * Converts a node, or a child of a container. It stays as it is if the program lacks its type.
     *
     * @param unfit gets each value that is left out, because it does not fit its new type
     */
    public Message convert(ConfigPath path, Message message, Consumer<Rewriter.Value> unfit) {
        ConfigPath own = way == null ? null : PathTranslation.translate(path, way.stored, way.program);
        if (way == null || own == null) {
            return message;
        }
        ResolvedPath route = ResolvedPath.of(way.program, own);
        if (message.getDescriptorForType().equals(route.contentType().descriptor())) {
            return message;
        }
        Consumer<ForwardConversion.Effect> effects = effect -> {
            if (effect instanceof ForwardConversion.Rewritten each
                    && each.value().problem() != null) {
                unfit.accept(each.value());
            }
        };
        return route.contentType()
                .parse(
                        route.container() == null
                                ? way.conversion.message(way.stored, path, message.toByteArray(), effects)
                                : way.conversion.child(way.stored, path, message.toByteArray(), effects));
    }

    /** Converts both sides of a change, unless a value of one does not fit. */
    public ConfigChange convert(ConfigChange change) {
        if (way == null) {
            return change;
        }
        ConfigPath path = ConfigPath.parse(change.path());
        ConfigPath node = change.kind() == ChangeKind.LIST ? path.above() : path;
        List<Rewriter.Value> unfit = new ArrayList<>();
        Message before = change.before() == null ? null : convert(node, change.before(), unfit::add);
        Message after = change.after() == null ? null : convert(node, change.after(), unfit::add);
        return unfit.isEmpty()
                ? new ConfigChange(change.path(), change.kind(), before, after, change.changedFieldPaths())
                : change;
    }

    /** Converts changes as {@link #convert(ConfigChange)} does. */
    public List<ConfigChange> convert(List<ConfigChange> changes) {
        return way == null ? changes : changes.stream().map(this::convert).toList();
    }
}
