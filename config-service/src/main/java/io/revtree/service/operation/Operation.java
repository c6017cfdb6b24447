package io.revtree.service.operation;

import io.revtree.CommitId;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import io.revtree.service.access.Permit;
import io.revtree.status.DeadlineStatus;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A request that has plain parameters and one answer. Each operation is a record with {@link Served}, in one of the groups that
 * {@link OperationType#all} lists. Its components are its parameters, and those of its answer are the members, by the rule of
 * {@link io.revtree.service.bind.RecordType}. Besides that record, a new operation needs only its {@code rpc} in {@code tree.proto}.
 *
 * <p>The Javadoc of these records is also their text in {@code openapi.json}. For a parameter, the code after "such as" becomes its example,
 * and a cited constant {@code …_MAX} its greatest length. Without a text, it has that of the document's shared parameter of its name.
 *
 * @param <A> the record of the answer
 */
public interface Operation<A extends Record> {

    /**
     * Carries the request out at a server.
     *
     * @throws IllegalArgumentException if the parameters do not fit together
     */
    A run(Context call);

    /** Returns the commit that an answer has read or made, which HTTP names in a header; null for none. */
    default @Nullable CommitId shown(A answer) {
        return null;
    }

    /** Returns the path of the resource that the operation has created, for the status 201 of HTTP; null for none. */
    default @Nullable String created(A answer) {
        return null;
    }

    /** Returns the number of changes to show, which also holds for the refusal of an unexpected change. */
    default int changes() {
        return FirstChanges.STANDARD_MAX;
    }

    /** Returns whether the JSON of the answer has its nodes, which lack their children, in the native form. */
    default boolean isNative() {
        return false;
    }

    /** The caller of an operation. */
    interface Context {

        /** Returns the tree as the caller sees it. */
        TreeService tree();

        /** Returns the caller's rights. */
        Permit permit();

        /** Returns the test of whether the caller may create and delete the branch of a name. */
        Predicate<String> mayManageBranch();

        /** Returns the test of whether the caller may confirm a waiting commit, or roll it back. */
        Predicate<DeadlineStatus> mayDecide();
    }

    /** The answer without members, which has the status 204 in HTTP. */
    record NoContent() {}
}
