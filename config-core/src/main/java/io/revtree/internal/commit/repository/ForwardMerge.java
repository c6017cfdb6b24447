package io.revtree.internal.commit.repository;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.MergeChoice;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ConvertedChange;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.ForwardConversion.Loss;
import io.revtree.internal.tree.walk.ForwardConversion.Rewritten;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.UnfitValues;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge of commits, which converts those from before a migration first. A value that the older side has given to a removed field
 * is a conflict. Either decision drops the value, since it has no place.
 *
 * @param schema the schema of the result; one side has all its migrations
 */
public record ForwardMerge(Repository repository, BlobId schema, SecretMerge merger) {

    private static final int CONFLICT_BYTES = 2_000;

    /** A hashed tree with the types of the result, and the schema that its commit links. */
    public record Side(Tree tree, BlobId schema) {}

    /** Merges as {@link SecretMerge#of(List, Tree, Tree, Function)} does. */
    public Merged of(List<Side> bases, Side ours, Side theirs, Function<Conflict, MergeChoice> decide) {
        Conversions conversions = repository.conversions();
        boolean isOursOlder = conversions.between(ours.schema, schema) != null;
        Side olderSide = isOursOlder ? ours : theirs;
        Tree newer = isOursOlder ? theirs.tree : ours.tree;
        // A base of an earlier era than both sides first catches up with the older side.
        List<Tree> states = new ArrayList<>();
        for (Side base : bases) {
            boolean isEarlier = conversions.rewrites(base.schema, olderSide.schema);
            states.add(
                    isEarlier
                            ? conversions.converted(base.tree, base.schema, olderSide.tree, olderSide.schema)
                            : base.tree);
        }
        if (Stream.concat(bases.stream(), Stream.of(olderSide))
                .allMatch(side -> conversions.between(side.schema, schema) == null)) {
            return merger.of(states, ours.tree, theirs.tree, decide);
        }

        // 1. Convert the change of the older side.
        states.add(olderSide.tree);
        Map<List<Object>, Loss> edits = new LinkedHashMap<>();
        UnfitValues unfit = new UnfitValues();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        Consumer<Effect> set = unfit.andThen(effect -> {
            if (effect instanceof Loss loss) {
                memory.add(CONFLICT_BYTES);
                edits.putIfAbsent(List.of(loss.place(), loss.value().path()), loss);
            }
        });
        SortedMap<ConfigPath, List<Rewritten>> leftOut = new TreeMap<>();
        Consumer<Effect> noteUnfit = effect -> {
            if (effect instanceof Rewritten each && each.value().problem() != null) {
                memory.add(CONFLICT_BYTES);
                leftOut.computeIfAbsent(ConfigPath.parse(each.place().toString()), place -> new ArrayList<>())
                        .add(each);
            }
        };
        Schemas schemas = repository.schemas();
        ForwardConversion conversion = new ForwardConversion(schemas.read(schema), schemas.eraOf(olderSide.schema));
        List<Tree> converted = new ConvertedChange(conversion, set, effect -> {}, noteUnfit).of(states, newer);
        unfit.refuseAny(UnfitValues.OF_HISTORY);
        Tree older = converted.get(bases.size());

        // 2. Decide its edits of removed fields.
        TreeSchema olderSchema = schemas.read(olderSide.schema);
        List<Conflict> left = new ArrayList<>();
        for (Loss edit : edits.values()) {
            ConfigPath path = ConfigPath.parse(edit.place().toString());
            Conflict conflict = new Conflict(
                    path.toString(),
                    edit.value().path(),
                    node(converted.get(0), path),
                    node(isOursOlder ? older : ours.tree, path),
                    node(isOursOlder ? theirs.tree : older, path),
                    Conflict.Values.of(value(bases.get(0), edit), value(ours, edit), value(theirs, edit)),
                    null);
            MergeChoice choice = decide.apply(conflict);
            if (choice == MergeChoice.LEAVE) {
                left.add(conflict);
            } else if (choice == (isOursOlder ? MergeChoice.THEIRS : MergeChoice.OURS)) {
                refuseIfInOneof(edit, olderSchema);
            }
        }

        // 3. Merge the rest.
        Merged merged = merger.of(
                converted.subList(0, bases.size()),
                isOursOlder ? older : ours.tree,
                isOursOlder ? theirs.tree : older,
                conflict -> {
                    MergeChoice choice = decide.apply(conflict);
                    if (choice == (isOursOlder ? MergeChoice.OURS : MergeChoice.THEIRS)) {
                        refuseLeftOut(conflict, leftOut);
                    }
                    return choice;
                });
        left.addAll(merged.conflicts());
        return new Merged(merged.tree(), ThreeWayMerge.inPathOrder(left, merged.tree()), merged.overlaps());
    }

    /** Refuses to take the older side of a conflict if that has a value which does not fit, even one that the base has too. */
    private static void refuseLeftOut(Conflict conflict, SortedMap<ConfigPath, List<Rewritten>> leftOut) {
        ConfigPath path = ConfigPath.parse(conflict.path());
        UnfitValues unfit = new UnfitValues();
        // The nodes below a path follow it in this order.
        for (var node : leftOut.tailMap(path).entrySet()) {
            boolean isOwn = node.getKey().equals(path);
            if (!isOwn && !(conflict.field().isEmpty() && node.getKey().startsWith(path))) {
                break;
            }
            node.getValue().stream()
                    .filter(each -> !isOwn || each.value().isNear(conflict.field()))
                    .forEach(unfit);
        }
        unfit.refuseAny(UnfitValues.OF_HISTORY);
    }

    /** The edit of a member of a oneof may have cleared another one, and a decision against it must not leave the oneof empty. */
    private void refuseIfInOneof(Loss edit, TreeSchema older) {
        RemovedField removed = edit.value().field();
        for (Descriptor type : repository
                .schemas()
                .read(schema)
                .types
                .successorsIn(older.types)
                .getOrDefault(removed.message(), Set.of())) {
            FieldDescriptor field = type.findFieldByNumber(removed.number());
            OneofDescriptor oneof = field == null ? null : field.getRealContainingOneof();
            if (oneof != null && oneof.getFieldCount() > 1) {
                throw new SchemaMismatchException(
                        edit.place() + " " + edit.value().path()
                                + ": the older side has set this removed member of the oneof " + oneof.getName()
                                + ", and so has cleared the others; undo that edit on its branch, or decide for it and set the"
                                + " oneof afterwards");
            }
        }
    }

    private @Nullable Message node(Tree tree, ConfigPath path) {
        return repository.secrets().nodeWithoutPlain(schema, tree, path);
    }

    /** Returns the value of a removed field by the schema of a side; null if it is unset, may be a secret, or is within a list. */
    private Conflict.@Nullable Value value(Side side, Loss edit) {
        TreeSchema types = repository.schemas().read(side.schema);
        LazyPath place = edit.place().typedBy(types.root());
        Node node = edit.place().in(side.tree);
        if (place == null || node == null || edit.value().field().isSecret()) {
            return null;
        }
        try {
            NestedValue value = NestedValue.of(
                            ValueTypes.of(types), place.type().parse(node.own()))
                    .at(FieldPath.parse(edit.value().path()));
            return value.value() == null || value.holdsChildren()
                    ? null
                    : new Conflict.Value(value.path().toString(), value.pointer(), 0, value.json());
        } catch (InvalidPathException e) {
            return null;
        }
    }
}
