package io.revtree.internal.commit.repository;

import io.revtree.ConfigPath;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ConvertedChange;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.store.BlobId;
import java.lang.ref.SoftReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link ForwardConversion conversions} between the schemas that commits link. Thread-safe. */
public final class Conversions {

    private record Converted(List<Object> arguments, Tree tree) {}

    private final Schemas schemas;
    private final Commits commits;

    /** A conversion across a rewrite reads the whole tree, and one commit or one review asks for it several times. */
    private volatile SoftReference<@Nullable Converted> last = new SoftReference<>(null);

    Conversions(Schemas schemas, Commits commits) {
        this.schemas = schemas;
        this.commits = commits;
    }

    /** Returns whether the second schema is of a later era than the first. */
    public boolean rewrites(BlobId from, BlobId to) {
        return !from.equals(to) && schemas.eraOf(to) > 0 && schemas.eraOf(from) < schemas.eraOf(to);
    }

    /**
     * Returns the conversion that a state with one schema needs to meet one with another; null if it needs none.
     *
     * @throws SchemaMismatchException if the first has a rewrite, and the second other migrations
     */
    public @Nullable ForwardConversion between(BlobId from, BlobId to) {
        if (!schemas.bringsMigration(from, to)) {
            return null;
        }
        if (!hasRewritesOf(from, to)) {
            SchemaMigration.checkIncludes(schemas.read(to), schemas.read(from));
        }
        return new ForwardConversion(schemas.read(to), schemas.eraOf(from));
    }

    /** Returns whether the second schema has all rewrites of the first. */
    private boolean hasRewritesOf(BlobId from, BlobId to) {
        int era = schemas.eraOf(from);
        return era == 0
                || schemas.read(to).migrations().rewrites().stream()
                        .limit(era)
                        .toList()
                        .equals(schemas.read(from).migrations().rewrites());
    }

    /**
     * Returns a state with one schema in the context for another, as a conversion takes it.
     *
     * @param stored a similar tree that is in the store
     */
    public Tree typed(Tree state, BlobId from, TreeContext context, BlobId to, Tree stored) {
        return rewrites(from, to) ? state.across(context, stored) : state.in(context, stored);
    }

    /**
     * Converts a hashed state with one schema for another, and leaves out the values that do not fit. The memory follows its differences
     * from a state with that other schema, and without a rewrite so does the time.
     *
     * @param like that state, hashed and with the same context
     */
    public Tree converted(Tree state, BlobId from, Tree like, BlobId to) {
        ForwardConversion conversion = between(from, to);
        if (conversion == null) {
            return state;
        }
        if (!rewrites(from, to)) { // where the two are equal, there is nothing to convert
            return new ConvertedChange(conversion, effect -> {}, effect -> {}, effect -> {})
                    .of(List.of(like, state), like)
                    .get(1);
        }
        List<Object> arguments = List.of(state.id(), from, like.id(), to, like.context());
        Converted known = last.get();
        if (known == null || !known.arguments.equals(arguments)) {
            known = new Converted(
                    arguments,
                    like.withRoot(conversion
                            .at(state, ConfigPath.ROOT, like, effect -> {})
                            .root()));
            last = new SoftReference<>(known);
        }
        return known.tree;
    }

    /**
     * Checks that a branch can take values from a commit. A rewrite knows only the fields that its own branch has had.
     *
     * @param head a commit of the branch that is in the store
     * @throws SchemaMismatchException if the commit is of a later era, or of an earlier one and has a schema of its own
     */
    public void checkSource(CommitObject source, CommitObject head) {
        if (!hasRewritesOf(source.schema(), head.schema())) {
            throw new SchemaMismatchException(
                    "commit " + source.id()
                            + " has values that a migration has converted, and this branch lacks that migration; merge it first");
        }
        if (rewrites(source.schema(), head.schema())
                && !commits.isFirstParentAncestor(source, head)
                && new MergeBases(commits)
                        .of(head, source).stream()
                                .noneMatch(base -> base.schema().equals(source.schema()))) {
            throw new SchemaMismatchException(
                    "commit " + source.id() + " has a schema that this branch never had, so a migration of"
                            + " this branch cannot convert its values; set them by hand");
        }
    }
}
