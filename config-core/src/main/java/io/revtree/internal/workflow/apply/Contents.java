package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.MergeChoice;
import io.revtree.PrunedRevisionException;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Pattern;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.CopySealer;
import io.revtree.internal.check.secrets.FormerTexts;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The translation between the recorded contents of folders and trees, with the types and the sealed texts of one commit. Not thread-safe. */
final class Contents {

    /**
     * The files of a folder at one time.
     *
     * @param tree a hashed tree, of which only the covered nodes count
     * @param formerTexts the encoded {@link FormerTexts} that lead from the texts in those files to the texts in the tree
     */
    record Snapshot(Tree tree, Coverage coverage, ByteString formerTexts) {}

    private final Repository repository;
    private final CommitObject commit;
    private final Tree tree;
    private final @Nullable TreeSecrets secrets;
    private final SecretMerge merger;

    /** @param published the commit itself, or its newest ancestor that is in the store */
    Contents(Repository repository, CommitObject commit, Tree tree, CommitObject published) {
        this.repository = repository;
        this.commit = commit;
        this.tree = tree;
        this.secrets = repository.secrets().of(commit.schema());
        // With a key, drift would tell a writer whether a guess equals a secret.
        this.merger = repository.merger(commit.schema(), CommitKeys.NONE, published);
    }

    /** Returns the translation for a stored commit, with all types of its schema. */
    static Contents at(Repository repository, CommitObject commit) {
        return new Contents(repository, commit, repository.withStoredNames(commit, repository.tree(commit)), commit);
    }

    /** Returns the content of files that equal a commit. */
    static Content of(CommitObject commit, List<Pattern> patterns) {
        return Content.newBuilder()
                .setAnchor(RecordIds.bytes(commit.id()))
                .addAllPatterns(patterns)
                .build();
    }

    static Content of(Application application) {
        return Content.newBuilder()
                .setAnchor(application.getAnchor())
                .addAllPatterns(application.getPatternsList())
                .addAllDifferences(application.getDifferencesList())
                .setFormerTexts(application.getFormerTexts())
                .build();
    }

    static Application.Builder with(Application.Builder application, Content content) {
        return application
                .setAnchor(content.getAnchor())
                .clearPatterns()
                .addAllPatterns(content.getPatternsList())
                .clearDifferences()
                .addAllDifferences(content.getDifferencesList())
                .setFormerTexts(content.getFormerTexts());
    }

    Tree treeOf(CommitObject other) {
        return converted(typed(other), other);
    }

    private Tree typed(CommitObject other) {
        Tree stored = repository.tree(other);
        return repository.conversions().typed(stored, other.schema(), tree.context(), commit.schema(), stored);
    }

    private Tree converted(Tree state, CommitObject of) {
        return repository.conversions().converted(state, of.schema(), tree, commit.schema());
    }

    private CommitObject anchorOf(Content content) {
        CommitObject anchor = repository.commits().find(RecordIds.id(content.getAnchor()));
        if (anchor == null) {
            throw new PrunedRevisionException("the base of the folder was pruned just now; try again");
        }
        return anchor;
    }

    Snapshot read(Content content) {
        CommitObject anchor = anchorOf(content);
        Tree stored = converted(Differences.applied(typed(anchor), content.getDifferencesList()), anchor);
        Tree carried = merger.carried(tree, stored);
        return new Snapshot(
                carried,
                Coverage.of(tree.context().rootType(), content.getPatternsList()),
                new FormerTexts(secrets, content.getFormerTexts())
                        .link(stored, carried)
                        .encoded());
    }

    /** Returns a content with the commit as its anchor, and with secrets sealed by its schema. */
    Content write(Snapshot files) {
        FormerTexts former = new FormerTexts(secrets, files.formerTexts);
        CopySealer sealer = secrets == null
                ? null
                : new CopySealer(
                        secrets,
                        tree.context().rootType(),
                        repository.settings().keyring());
        return of(commit, files.coverage.encoded()).toBuilder()
                .addAllDifferences(Differences.between(tree, files.tree, files.coverage, sealer, former))
                .setFormerTexts(former.encoded())
                .build();
    }

    /** Returns the same content with the commit as its anchor. */
    Content moved(Content content) {
        return write(read(content));
    }

    /** Returns a hashed tree whose secrets have the texts of a snapshot, or else of the commit, where they were only sealed anew. */
    Tree sealedLike(Snapshot model, Tree other) {
        return merger.carried(tree, new FormerTexts(secrets, model.formerTexts).renewed(other, model.tree));
    }

    /** Returns the encoded links between two hashed trees that differ only in their sealing. */
    ByteString links(Tree before, Tree after) {
        return new FormerTexts(secrets, ByteString.EMPTY).link(before, after).encoded();
    }

    /** Returns a snapshot with the changes between two trees, at the places where it agrees with the first. */
    Snapshot patched(Snapshot files, Tree from, Tree to) {
        Tree patched = merger.of(
                        List.of(sealedLike(files, from)),
                        files.tree,
                        sealedLike(files, to),
                        conflict -> MergeChoice.OURS)
                .tree()
                .hash();
        return new Snapshot(patched, files.coverage, files.formerTexts);
    }
}
