package io.revtree.reconciler.differential;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.CarrierRow;
import io.revtree.ledger.LedgerProtos.ChangeRow;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stored state of the reconcilers' side branches, read without any class of the reconciler. The transcript gets the rows that change. */
final class StoredRows {

    private static final String HEADS = "heads/~reconciler/";

    private final ScriptWorld world;
    private final Map<String, byte[]> refs = new HashMap<>();
    private final Map<String, Set<Object>> rows = new HashMap<>();

    /** The open branches by store and name. Opening one compiles its schema. */
    private final Map<List<Object>, SideBranch<Tree>> branches = new HashMap<>();

    StoredRows(ScriptWorld world) {
        this.world = world;
    }

    void note() {
        SortedMap<String, byte[]> heads = new TreeMap<>(world.store.listRefs(HEADS));
        world.transcript.state("side branches", () -> heads.keySet().toString());
        heads.forEach((ref, value) -> {
            if (!Arrays.equals(value, refs.put(ref, value))) {
                note(ref, HeadRef.parse(ref, value));
            }
        });
    }

    /** Marks the step if {@link HistoryTranscript#NEW_TARGETS} describes the state. */
    void markNewTargets() {
        Tree tree = world.store.listRefs(HEADS).containsKey(HEADS + ScriptWorld.NAME)
                ? sideBranch(ScriptWorld.NAME).read()
                : null;
        Header header = tree == null ? Header.getDefaultInstance() : (Header) tree.read(ConfigPath.parse("/"), -1);
        List<CarrierRow> all = header.getCarriersList();
        List<CarrierRow> added =
                all.stream().filter(row -> has(row, ChangeRow.Kind.ADDITION)).toList();
        // A commit can turn a called move into an addition, which the status shows before the rows have it.
        boolean hasCalledMove =
                all.stream().anyMatch(row -> has(row, ChangeRow.Kind.ARRIVAL) && row.getSentCount() > 0);
        if (added.stream().anyMatch(row -> added.size() < all.size() || row.hasFailure() || hasSeveralCommits(row))
                || (hasCalledMove && hasUnseenCommit(header))) {
            world.transcript.lines().add(HistoryTranscript.NEW_TARGETS);
        }
    }

    private boolean hasUnseenCommit(Header header) {
        String seen = HexFormat.of().formatHex(header.getCursor().getCommit().toByteArray());
        return !world.shell.at(world.branchName).commit().id().toString().equals(seen);
    }

    private static boolean has(CarrierRow row, ChangeRow.Kind kind) {
        return row.getChangesList().stream().anyMatch(change -> change.getKind() == kind);
    }

    private static boolean hasSeveralCommits(CarrierRow row) {
        return row.getChangesList().stream()
                        .map(ChangeRow::getCommit)
                        .distinct()
                        .count()
                > 1;
    }

    private void note(String ref, HeadRef head) {
        Repository repository = RootInternals.repository(world.shell);
        String name = ref.substring(HEADS.length());
        Tree tree = Objects.requireNonNull(sideBranch(name).read());
        Header whole = (Header) tree.read(ConfigPath.parse("/"), -1);
        world.transcript.state("header of " + name, () -> tree.root().message());
        for (FieldDescriptor table : Header.getDescriptor().getFields()) {
            if (table.isRepeated() && table.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                noteTable(name + " " + table.getName(), (List<?>) whole.getField(table));
            }
        }
        // The id of the tree covers each byte, and the sequence shows a transaction that has written without need.
        world.transcript.answer(
                "stored",
                name,
                head.sequence(),
                whole.getAlarmsList().stream().allMatch(ComparedAnswers::isCompared) && whole.getPendingCount() == 0
                        ? tree.id()
                        : "with alarms of halts, or rows that may have notes");
        BlobId schema = repository.commits().read(head.commit()).schema();
        world.transcript.state("features of " + name, () -> features(schema).toString());
    }

    private void noteTable(String table, List<?> stored) {
        Set<Object> present = new LinkedHashSet<>((List<?>) Objects.requireNonNull(ComparedAnswers.of(stored)));
        Set<Object> before = Objects.requireNonNullElse(rows.put(table, present), Set.of());
        present.stream()
                .filter(row -> !before.contains(row))
                .forEach(row -> world.transcript.answer("row of", table, row));
        world.transcript.state("rows of " + table, present::size);
    }

    private List<String> features(BlobId schema) {
        StoredObject object = RootInternals.repository(world.shell).reader().read(schema, ObjectKind.SCHEMA);
        return SchemaBody.parse(Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo()))
                .required();
    }

    private SideBranch<Tree> sideBranch(String name) {
        return branches.computeIfAbsent(
                List.of(world.store, name),
                same -> SideBranch.ofTree(
                        RootInternals.repository(world.shell), "~reconciler/" + name, Header.getDefaultInstance()));
    }
}
