package io.revtree.service.access;

import java.util.List;
import java.util.Set;

/**
 * The rights of all callers of a server. Anything that it does not grant is refused, except to admins. Must be thread-safe.
 *
 * <pre>{@code
 * AccessPolicy policy = caller -> List.of(Grant.writing("/sites/" + ConfigPath.encode(caller.name()) + "/**"));
 * }</pre>
 */
@FunctionalInterface
public interface AccessPolicy {

    /**
     * Returns the rights of a caller. It is called for each request and each event of a watch, so it must be quick. Equal
     * results share the work of compiling their patterns, and the same list as last time is not even compared.
     *
     * @param caller the caller, who is not an admin
     * @return the rights, which must not be changed later; empty for none
     */
    List<Grant> grants(Identity caller);

    /**
     * Returns the nodes that only approved proposals change. It is called once.
     *
     * @return the protections; none by default
     */
    default List<Protection> protections() {
        return List.of();
    }

    /**
     * Returns the branches that the rules of any caller name without a {@code *}. Only admins create and delete these, the served
     * one, and those that a protection or a reconciler names. It is called once.
     *
     * @return the names; none by default
     */
    default Set<String> namedBranches() {
        return Set.of();
    }

    /**
     * Returns the {@linkplain Grant#branches branches} in the rules of any caller, such as {@code team/*}. A tag whose name matches one,
     * other than {@code *} alone, needs the right to create a branch with that name. It is called once.
     *
     * @return the patterns; none by default
     */
    default Set<String> branchPatterns() {
        return Set.of();
    }
}
