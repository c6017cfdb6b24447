package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.MergeChoice;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Undo;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.FolderReport;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.FileSecrets;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.FolderException;
import io.revtree.internal.fault.ReadOnlyFieldException;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.memory.PagedList;
import io.revtree.internal.workflow.apply.Contents.Snapshot;
import io.revtree.store.BlobId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The merge of a folder's files into one head. With an uncertain base, the files are merged from each candidate, and refused where the
 * outcomes differ. Not thread-safe.
 */
final class FolderMerge {

    private static final int SHOWN_MAX = 10;

    private final Repository repository;
    private final BranchHead head;
    private final Base recorded;
    private final BaseSearch.Found found;
    private final Contents contents;
    private final SecretMerge merger;
    private final Coverage coverage;
    private final List<Snapshot> bases;
    private final Tree files;
    private final ByteString formerTexts;
    private final List<FolderSides> candidates;

    /** The sides with the first candidate. They have the next base, also where the files win everywhere. */
    private final FolderSides fromBase;

    /** The sides that are merged. */
    private final FolderSides sides;

    /** The bases of the other folders; null until a node is to be removed. */
    private @Nullable List<Snapshot> otherFolders;

    /** The tree of the head until {@link #merge} has run. */
    private Tree result;

    FolderMerge(
            Repository repository,
            BranchHead head,
            Base recorded,
            BaseSearch.Found found,
            FileTree given,
            ApplyOptions options,
            CommitKeys keys) {
        Tree tree = head.tree();
        BlobId schema = head.commit().schema();
        this.repository = repository;
        this.head = head;
        this.recorded = recorded;
        this.found = found;
        this.coverage = given.coverage();
        this.result = tree;
        this.merger = repository.merger(schema, keys, recorded.head());
        this.contents = new Contents(repository, head.commit(), tree, recorded.head());
        this.bases = found.candidates().stream().map(contents::read).toList();

        // Files that win everywhere would otherwise replace a secret by another text of its value.
        Tree renewed = options.isExact() ? merger.carried(tree, given.tree()) : given.tree();
        for (Snapshot base : bases) {
            renewed = contents.sealedLike(base, renewed);
        }
        this.files = renewed;
        this.formerTexts = contents.links(given.tree(), files);

        DeepContent content = new DeepContent(repository
                .schemas()
                .read(repository.programSchema().next(schema))
                .deepTypes());
        this.candidates = bases.stream()
                .map(base -> new FolderSides(tree, base, given.with(files), options, content, this::isInOtherFolder))
                .toList();
        this.fromBase = candidates.get(0);
        // The files win everywhere if the tree has no changes against the base.
        this.sides = options.isExact()
                ? new FolderSides(
                        tree,
                        new Snapshot(tree, coverage, ByteString.EMPTY),
                        given.with(files),
                        options,
                        content,
                        place -> false)
                : fromBase;
    }

    /** Returns whether another folder has applied a node, which has a file of its own in one of the two. */
    private boolean isInOtherFolder(LazyPath place) {
        if (otherFolders == null) {
            otherFolders = recorded.ofOtherFolders().stream()
                    .filter(other ->
                            coverage.overlaps(Coverage.of(head.tree().context().rootType(), other.getPatternsList())))
                    .map(other -> contents.read(Contents.of(other)))
                    .toList();
        }
        return otherFolders.stream().anyMatch(other -> {
            Coverage.Position there = other.coverage().at(place);
            return (coverage.at(place).isFile() ? there.isCovered() : there.isFile()) && place.in(other.tree()) != null;
        });
    }

    /** Merges, and returns the hashed result. */
    Tree merge(Function<Conflict, MergeChoice> decide) {
        TreeSecrets secrets = repository
                .secrets()
                .of(repository.programSchema().next(head.commit().schema()));
        if (secrets != null) {
            FileSecrets.refuseRetired(
                    secrets,
                    files,
                    Stream.concat(Stream.of(head.tree()), bases.stream().map(Snapshot::tree))
                            .toList());
        }
        if (sides == fromBase) {
            refuse(ambiguousPlaces());
        }
        result = merged(sides, decide).orThrow().hash();
        return result;
    }

    private Merged merged(FolderSides from, Function<Conflict, MergeChoice> decide) {
        return merger.of(from.bases(), head.tree(), from.files(), decide);
    }

    /** The effect of the files from one base: the merged tree, and the places of conflicts and of removals that are not made. */
    private record Effect(Tree tree, Set<String> open) {}

    private Effect effect(FolderSides from) {
        Merged merged = merged(from, ThreeWayMerge.UNDECIDED);
        Set<String> open = new HashSet<>(from.removals());
        merged.conflicts().forEach(conflict -> open.add((conflict.path() + " " + conflict.field()).strip()));
        return new Effect(merged.tree().hash(), open);
    }

    /** Returns the places at which the files differ from the tree, and no base tells for certain which side has changed. */
    private Set<String> ambiguousPlaces() {
        Set<String> places = new TreeSet<>();
        candidates.forEach(each -> places.addAll(each.unbased()));
        if (found.isCertain()) {
            return places;
        }
        List<Effect> effects = candidates.stream().map(this::effect).toList();
        Effect expected = found.isLost() ? new Effect(head.tree(), Set.of()) : effects.get(0);
        for (Effect effect : effects) {
            TreeDiff.between(
                    expected.tree,
                    effect.tree,
                    change -> places.add(change.path().toString()));
            Stream.concat(expected.open.stream(), effect.open.stream())
                    .filter(place -> expected.open.contains(place) != effect.open.contains(place))
                    .forEach(places::add);
        }
        return places;
    }

    private void refuse(Set<String> places) {
        if (places.isEmpty()) {
            return;
        }
        String shown = String.join(", ", places.stream().limit(SHOWN_MAX).toList())
                + (places.size() > SHOWN_MAX ? " and " + (places.size() - SHOWN_MAX) + " more" : "");
        throw new FolderException(
                FaultKind.CONFLICT,
                null,
                "values differ between the files and the tree (" + shown
                        + "), and no base tells which side changed them: " + found.whyUncertain()
                        + "; let the files win with --exact, or export the folder again with --force and repeat your edits");
    }

    /** Refuses changes of READ_ONLY fields. */
    void checkReadOnly() {
        new NodeWalk(result.context().rootType(), type -> true).between(head.tree(), result, pair -> {
            Node before = pair.before();
            Node after = pair.after();
            List<String> changed = before == null || after == null
                    ? List.of()
                    : Fields.readOnlyChanges(after.type().shape(), before.own(), after.own());
            if (!changed.isEmpty()) {
                throw new ReadOnlyFieldException(
                        pair.place().toString(),
                        "a strict edit cannot change READ_ONLY fields: " + String.join(", ", changed));
            }
        });
    }

    /** Returns whether the record of the base says all that a new one would. */
    boolean keepsBase(Application.Builder next) {
        Application last = recorded.recorded();
        return last != null
                && found.isCertain()
                && !fromBase.changesBase()
                && last.getExported().equals(next.getExported())
                && last.getPatternsList().equals(coverage.encoded());
    }

    /** Returns the files as the next base, with the head or the commit of this merge as their anchor. */
    Content nextBase(BranchHead anchor) {
        Tree next = fromBase.files().in(anchor.tree().context(), head.tree());
        return new Contents(repository, anchor.commit(), anchor.tree(), recorded.head())
                .write(new Snapshot(next, coverage, formerTexts));
    }

    /** Returns the rollback from the next base, for a commit with a deadline. */
    Undo undo(CommitObject commit, Content next) {
        Undo.Builder undo =
                Undo.newBuilder().setTransaction(commit.transaction().toString());
        Snapshot base = bases.get(0);
        if (found.isCertain() && base.coverage().inPresentNames().toList().equals(coverage.patterns())) {
            return undo.setBefore(contents.write(base)).setAfter(next).build();
        }
        boolean overrides =
                !ambiguousPlaces().isEmpty() || !effect(fromBase).tree.id().equals(result.id());
        return undo.setLosesBase(overrides).build();
    }

    /** Returns the findings, given the conflicts that are left, and the commit that has made the change already. */
    FolderReport report(List<Conflict> conflicts, @Nullable CommitId alreadyApplied) {
        Set<String> nodes = new HashSet<>();
        Set<String> subtrees = new HashSet<>(sides.removals());
        subtrees.addAll(sides.handedOver());
        for (Conflict conflict : conflicts) {
            nodes.add(conflict.path());
            boolean isWhole = conflict.ours() == null || conflict.theirs() == null;
            String field = conflict.field().split("[.\\[]", 2)[0];
            subtrees.add(
                    isWhole
                            ? conflict.path()
                            : ConfigPath.parse(conflict.path()).field(field).toString());
        }
        List<ConfigChange> drift = PagedList.filter(
                repository.previewed(head.commit().schema(), sides.files(), result),
                change -> !nodes.contains(change.path()) && isDrift(ConfigPath.parse(change.path()), subtrees));
        return new FolderReport(
                found.origin(),
                found.commit(),
                drift,
                sides.removals(),
                sides.emptyPatterns(),
                alreadyApplied,
                !found.isCertain()
                        || fromBase.changesBase()
                        || !fromBase.removals().isEmpty()
                        || !fromBase.unbased().isEmpty(),
                sides.handedOver());
    }

    private boolean isDrift(ConfigPath path, Set<String> excepted) {
        for (ConfigPath above = path; !above.isRoot(); above = above.above()) {
            if (excepted.contains(above.toString())) {
                return false;
            }
        }
        List<Coverage.Step> steps = coverage.steps(path);
        return steps == null || coverage.at(steps).isCovered();
    }
}
