package io.revtree.service;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.FoundNode;
import io.revtree.NodeNotFoundException;
import io.revtree.Reference;
import io.revtree.Schema;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The reads from which edits are made: of a commit, or of one with a schema that is not stored yet. Streams must be closed. */
public interface NodeLookup {

    /** Returns the schema. */
    Schema schema();

    /**
     * Returns the place that a path has in the schema, whether or not there is a node.
     *
     * @throws NodeNotFoundException if the schema has no such place
     */
    TypedPath place(String path);

    /**
     * Returns the type of the nodes that a pattern matches.
     *
     * @throws RequestException if they have several
     */
    default Descriptor typeOf(String pattern) {
        List<Descriptor> types = schema().typesOf(pattern);
        if (types.size() != 1) {
            throw RequestException.unfit(pattern + " matches nodes of " + types.size()
                    + " types; give FIELD=VALUE, or a pattern for one type");
        }
        return types.get(0);
    }

    /** Returns whether there is a node at a path. */
    boolean exists(String path);

    /** Returns the number of children in a container. */
    long count(String container);

    /** Returns the keys of a container as paths have them. */
    Stream<String> keys(String container);

    /**
     * Returns the nodes that a search finds, in the order of their paths.
     *
     * @throws RequestException if no type that the pattern can match has the fields, or can have the values
     */
    Stream<FoundNode> find(Search search);

    /** Returns a node with some levels of children, or with all for -1. */
    Message get(String path, int depth);

    /**
     * Reports the references to a place and to the nodes below it, while they are found.
     *
     * @param path the node or the container
     * @param limit the number of references after which the search ends; {@link Integer#MAX_VALUE} for all
     * @param out takes each reference
     */
    void referencesTo(String path, int limit, Consumer<Reference> out);

    /** Returns the greatest number of edits in one write. */
    default int editsMax() {
        return Integer.MAX_VALUE;
    }
}
