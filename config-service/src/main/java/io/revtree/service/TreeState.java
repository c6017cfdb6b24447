package io.revtree.service;

import io.revtree.Commit;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.PageRequest;
import io.revtree.Reference;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.Violations;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.Condition;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.TextSearch;
import io.revtree.service.value.NodeValues;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One commit of a tree, read by the schema that is stored with it. A depth is a number of levels of children, or -1 for all.
 * Streams read while they are consumed, and must be closed. Thread-safe.
 */
public interface TreeState extends NodeReader, NodeLookup {

    /** Returns the commit. */
    Commit commit();

    /**
     * Returns a schema that knows the secrets of this state. A root with a schema of its own gives each message that of its own
     * branch, whose marks can differ.
     *
     * @param ofMessage the result of {@link TreeService#schemaOf}
     */
    default Schema withOwnSecrets(Schema ofMessage) {
        Schema stored = schema();
        return ofMessage.secretFields().containsAll(stored.secretFields()) ? ofMessage : stored;
    }

    @Override
    default NestedValue get(String path, FieldPath field) {
        return NodeValues.present(path, NodeValues.of(schema(), get(path, 0)), field);
    }

    /**
     * Returns a reader of this state with plain secrets. A server logs each of its reads.
     *
     * @param unrevealed takes each value that is read and stays sealed
     * @throws SecretException if there is no private key, or a wrong one; at a server, the first read throws
     */
    NodeReader revealing(Unrevealed unrevealed);

    /**
     * Returns this state with inherited values in its nodes, searches, logs, blames and tags. A read that covers a node with a hidden layer is
     * refused before its first result. A log, and a search that continues after a path, are refused when they meet that node.
     */
    TreeState effective();

    /** Returns the layers of a node, with the values that they offer; null unless it exists and its type has layers. */
    @Nullable
    Heritage heritage(String path);

    /** Returns the nodes that inherit from a node; null if the caller sees none. */
    @Nullable
    Heirs heirs(String path);

    /** Returns the entity tag of a node or a container, which a {@link Condition} can require. */
    ContentTag tag(String path, int depth);

    /** Returns the containers and single children that the schema gives a node. All are empty if the node is absent. */
    List<ChildSummary> children(String node);

    /** Returns one page of the keys of a container. */
    Page<String> keys(String container, PageRequest page);

    /**
     * Returns one part of a search for a text in keys and values. The work of a call is bounded.
     *
     * @param limit the greatest number of matches
     */
    TextMatches search(TextSearch search, int limit);

    /**
     * Reports all violations of the tree's rules in this state, while they are found. A tree without rules or inheritance has none.
     *
     * @param out takes each violation
     */
    void checkRules(Violations out);

    /**
     * Returns the references that the own fields of a node make.
     *
     * @param path the node
     * @return the references; none if there is no node at the path
     */
    List<Reference> referencesFrom(String path);

    /**
     * Returns the containers to which a node can refer.
     *
     * @param path the node, which need not exist; or a container, for a new child of it
     * @return the path of each container by the full name of the field that refers to it
     */
    Map<String, String> referredContainers(String path);

    /** Returns the commits that a query selects among this one and its first parents, newest first. */
    Stream<Commit> log(LogQuery query);

    /** Returns the first page of {@link #log(LogQuery)}. */
    LogPage log(LogQuery query, int limit);

    /**
     * Returns the commit that set each field of a node.
     *
     * @param isFirstParent whether a merge stands for the commits that it brought
     * @param hasCleared whether a sub-message that lost a part has an entry with the commit that cleared it
     */
    SortedMap<String, Commit> blame(String path, boolean isFirstParent, boolean hasCleared);

    /**
     * Returns the commit that set each leaf at or below a field path, in the order of the node's JSON.
     *
     * @param isFirstParent whether a merge stands for the commits that it brought
     */
    List<LeafOrigin> blame(String path, FieldPath field, boolean isFirstParent);

    /**
     * Returns whether a commit that a blame or a path's log of this state has returned stands for pruned commits too.
     *
     * @param isFirstParent as for the blame; true for a log
     */
    boolean isInexact(Commit origin, boolean isFirstParent);

    /** Returns whether a server has sent a commit to a reader of a part of the tree, who gets no hash of the content. */
    static boolean isPartial(Commit commit) {
        return commit.equals(commit.withoutRevision(commit.message()));
    }
}
