package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.ConfigView;
import io.revtree.SchemaMismatchException;
import io.revtree.SecretException;
import io.revtree.internal.check.secrets.DriverSecrets;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.commit.repository.ProgramFit;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.state.CallNote;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The input of one call: a target at one commit, with its wanted, its applied and its last tried state. It also collects what the driver
 * reads. Thread-safe.
 *
 * <p>Two schemas meet here. The records and their digests use the <em>stored</em> schema of the commit. The driver gets messages and paths in
 * the schema of this <em>program</em>, with which it was compiled, and which may be older or newer.
 */
public final class Assignment {

    /** The size of the largest target, so that its record fits into one node. */
    static final int BYTES_MAX = 24 << 20;

    /**
     * The number of a call, and what is known before it.
     *
     * @param number a number that grows from call to call, so that a device can reject an older one; 0 for a search for drift
     * @param count the number of calls for the present state, with this one; 0 for an observation
     * @param isCertain whether the device is known to have the applied state
     * @param isNative whether the nodes are to be given in the native form, as {@code --native} asks
     */
    public record Attempt(long number, int count, boolean isCertain, boolean isNative) {}

    private final InstanceContext context;
    private final CommitState state;
    private final String path;
    private final TargetState row;
    private final Attempt attempt;
    private final boolean isForAgent;
    private final ByteString digest;
    private final @Nullable ByteString applied;
    private final Map<String, ByteString> reads = new ConcurrentSkipListMap<>();

    private volatile ByteString content = ByteString.EMPTY;
    private volatile boolean isOutdated;
    private volatile @Nullable String leftNote;

    Assignment(
            InstanceContext context,
            CommitState state,
            @Nullable CallResult last,
            TargetState row,
            Attempt attempt,
            boolean isForAgent) {
        this.context = context;
        this.state = state;
        this.path = row.path();
        this.attempt = attempt;
        this.isForAgent = isForAgent;
        this.row = row;
        this.digest = row.move().vacates() ? Read.ABSENT : state.digest(path);
        this.applied = last != null && last.hasApplied() ? last.applied().content() : null;
    }

    public String path() {
        return path;
    }

    public Attempt attempt() {
        return attempt;
    }

    public CommitId commit() {
        return new CommitId(state.commit().id());
    }

    /** Returns whether a read was refused because of this program's schema, so that only another instance can make the call. */
    public boolean isOutdated() {
        return isOutdated;
    }

    public boolean isRemoved() {
        return digest.isEmpty();
    }

    /** Returns the new path of a target that is removed by a move, as the program spells it; otherwise null. */
    public @Nullable String movedTo() {
        return row.move().to().isEmpty() ? null : programPath(row.move().to()).toString();
    }

    /** Returns the old path of a target that is added by a move, as the program spells it; otherwise null. */
    public @Nullable String movedFrom() {
        return isRemoved() || row.move().from().isEmpty()
                ? null
                : programPath(row.move().from()).toString();
    }

    /** Returns whether the driver may report the device as absent. After a call that may have reached it, silence is a failure instead. */
    public boolean mayBeAbsent() {
        return attempt.count() == 1 || row.trouble().isAbsence();
    }

    /** Returns whether an unsuccessful call may have reached the device since the last success. */
    public boolean mayHaveUnfinishedWork() {
        return !(row.note() instanceof CallNote.None);
    }

    /** Returns the note that such a call has left; null for none. */
    public @Nullable String note() {
        return row.note() instanceof CallNote.Text note ? note.text() : null;
    }

    /** Sets the note for the next call, which is recorded unless this call succeeds; null for none. */
    public void leaveNote(@Nullable String text) {
        leftNote = text;
    }

    /** Leaves the note of the earlier calls, for a call that may fail before its program has started. */
    public void passNoteOn() {
        leftNote = mayHaveUnfinishedWork() ? note() : "";
    }

    public @Nullable String leftNote() {
        return leftNote;
    }

    /** Returns the state of the target when the call began. */
    TargetState before() {
        return row;
    }

    /** Returns {@link #movedTo} as it is recorded. */
    String destination() {
        return row.move().to();
    }

    /**
     * Reads the target, and keeps its content for the record of a success.
     *
     * @param revealed gets each plain secret; null to leave them sealed
     * @return the node with everything below it; null for a removed target
     * @throws SecretException if a secret cannot be revealed
     */
    public @Nullable Message readWanted(@Nullable Consumer<ByteString> revealed) {
        if (isRemoved()) {
            return null;
        }
        refuseMisread(() -> Read.content(programPath().toString(), -1));
        Message sealed = state.tree().read(ConfigPath.parse(path), -1);
        if (sealed.getSerializedSize() > BYTES_MAX) {
            throw new LimitExceededException(
                    path, "a target has at most " + BYTES_MAX + " bytes; use a pattern for the nodes below it");
        }
        ReadHooks revealer = revealer(revealed, false);
        Message wanted = revealer == null && programTree() == state.tree()
                ? sealed
                : programTree().read(programPath(), -1, revealer);
        content = sealed.toByteString();
        return wanted;
    }

    /** Returns the applied state, or null. A secret of a lost key stays sealed: otherwise no later state could be applied either. */
    public @Nullable Message readApplied(@Nullable Consumer<ByteString> revealed) {
        return readCopy(applied, revealed);
    }

    /** Returns the last state that was tried without success since, or null. */
    public @Nullable Message readTried(@Nullable Consumer<ByteString> revealed) {
        return readCopy(row.device().tried().isEmpty() ? null : row.device().tried(), revealed);
    }

    private @Nullable Message readCopy(@Nullable ByteString copy, @Nullable Consumer<ByteString> revealed) {
        if (copy == null) {
            return null;
        }
        ByteString known = DetachedNode.narrowed(
                state.converted(path, copy),
                ResolvedPath.of(state.tree().context().rootType(), ConfigPath.parse(path))
                        .type(),
                ResolvedPath.of(programTree().context().rootType(), programPath())
                        .type());
        return new DetachedNode(programTree(), programPath(), known).read(revealer(revealed, true));
    }

    /** Returns the tree at the commit, whose reads the caller has to {@link #record}. */
    public ConfigView view(@Nullable Consumer<ByteString> revealed) {
        return context.views().of(state.commit(), programTree(), revealer(revealed, false));
    }

    /** Returns the path of the target as the program spells it, whose schema may be older or newer than the stored one. */
    public ConfigPath programPath() {
        return programPath(path);
    }

    private ConfigPath programPath(String recorded) {
        ConfigPath stored = ConfigPath.parse(recorded);
        Tree tree = programTree();
        return tree == state.tree()
                ? stored
                : Objects.requireNonNullElse(
                        PathTranslation.translate(
                                stored,
                                state.tree().context().rootType(),
                                tree.context().rootType()),
                        stored);
    }

    /** Returns the fields of the stored schema that the driver cannot see. */
    LackedFields unknownToDriver() {
        return isForAgent ? LackedFields.NONE : state.unknownToProgram();
    }

    /** Returns the tree with the types of this program. A server that lacks some of the fields uses the stored types, so that its agents get all. */
    private Tree programTree() {
        return isForAgent && !state.unknownToProgram().isEmpty()
                ? state.tree()
                : state.treeIn(context.repository().context(state.commit().schema()));
    }

    /** @param isCopy true for the record of an earlier call */
    private @Nullable ReadHooks revealer(@Nullable Consumer<ByteString> revealed, boolean isCopy) {
        Repository repository = context.repository();
        return revealed == null
                ? null
                : new DriverSecrets(
                        repository.secrets().ofAny(state.commit().schema()),
                        programTree().context().rootType(),
                        repository.settings().keyring(),
                        revealed,
                        isCopy);
    }

    /** Returns whether a path names a container, which need not exist. */
    public boolean isContainer(String place) {
        return ResolvedPath.of(programTree().context().rootType(), ConfigPath.parse(place))
                        .container()
                != null;
    }

    /** Returns the nodes from which those at a path and below it inherit, each with whether a secret is inherited from it. */
    public Map<String, Boolean> layersWithin(String place) {
        ConfigPath stored = PathTranslation.translate(
                ConfigPath.parse(place),
                programTree().context().rootType(),
                state.tree().context().rootType());
        Map<String, Boolean> layers = new LinkedHashMap<>();
        Stream.ofNullable(stored).flatMap(state::heirsWithin).forEach(heir -> {
            heir.layersOutside(NodeSet.NONE) // all of them
                    .forEach(layer -> layers.putIfAbsent(layer.toString(), false));
            InheritedSecrets.layersOf(
                            context.repository().secrets().of(state.commit().schema()), heir)
                    .values()
                    .forEach(layer -> layers.put(layer.toString(), true));
        });
        return layers;
    }

    /** Records a read. The call must not succeed if this throws. */
    public void record(Read given) {
        Read read = given.canonical(
                programTree().context().rootType(), state.tree().context().rootType());
        if (reads.size() >= ReaderIndex.READS_MAX && !reads.containsKey(read.text())) {
            throw new LimitExceededException(
                    path,
                    "a call makes at most " + ReaderIndex.READS_MAX + " different reads; list their container instead");
        }
        reads.put(read.text(), state.intactDigest(read));
        refuseMisread(() -> given);
    }

    /**
     * Refuses a read if this program has a field there that the stored schema has dropped, or has under another number. The driver would read
     * it as unset, and send that to the device.
     */
    private void refuseMisread(Supplier<Read> read) {
        if (!isForAgent) {
            ProgramFit fit =
                    context.repository().programSchema().fitTo(state.commit().schema());
            refuse(read, fit.dropped(), "a migration has dropped", "without the field");
            refuse(read, fit.renumbered(), "has another number in the stored schema", "with that number");
        }
    }

    private void refuse(Supplier<Read> read, LackedFields misread, String reason, String remedy) {
        Set<String> fields = misread.isEmpty()
                ? Set.of()
                : misread.reachableFrom(
                        read.get().fieldsIn(programTree().context().rootType()));
        if (!fields.isEmpty()) {
            isOutdated = true;
            throw new SchemaMismatchException(
                    "the program that runs this reconciler has " + String.join(", ", fields) + ", which " + reason
                            + ", and its driver would read it as unset; replace that instance by a release " + remedy);
        }
    }

    /** Returns the paths of the nodes that the target refers to, as the program spells them, and records this read. */
    public List<String> references() {
        if (isRemoved()) {
            return List.of();
        }
        List<String> referred = state.referredBy(ConfigPath.parse(path));
        reads.put(Read.references(path).text(), Read.hash(referred.stream()));
        return referred.stream().map(node -> programPath(node).toString()).toList();
    }

    CommitState state() {
        return state;
    }

    /** Returns the digests that the input of this call has at the commit of a call, which may be this one. */
    public List<ByteString> digestsAt(Assignment other) {
        return digestsIn(other.state);
    }

    /** Returns the digests that the target, and what this call has read, have in a state. */
    public List<ByteString> digestsIn(CommitState other) {
        return Stream.concat(
                        Stream.of(other.digest(path)),
                        reads.keySet().stream().map(read -> other.digest(new Read(read))))
                .toList();
    }

    ByteString content() {
        return content;
    }

    /** Returns the wanted, the applied and the tried state, of which a missing one is empty. */
    List<ByteString> states() {
        return List.of(
                content,
                Objects.requireNonNullElse(applied, ByteString.EMPTY),
                row.device().tried());
    }

    /** Returns the digests of all that the call was given and has read. */
    TargetInput input() {
        List<ReadResult> results = new ArrayList<>();
        reads.forEach((read, value) -> results.add(new ReadResult(new Read(read), value)));
        return new TargetInput(digest, results);
    }
}
