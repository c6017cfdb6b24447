package io.revtree.service.access;

import io.revtree.ConfigRoot;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The source of permits for the callers of one tree. Thread-safe. */
public final class Access {

    private final ConfigRoot root;
    private final @Nullable Supplier<AccessPolicy> policies;
    private final Callers current;
    private volatile @Nullable BoundPolicy bound;

    /** The callers who can log in. */
    @FunctionalInterface
    public interface Callers {

        /** Returns an earlier caller with the role that it has now; null if its login has been removed. */
        @Nullable
        Identity now(Identity earlier);
    }

    /**
     * Creates the source.
     *
     * @param policies returns the policy in force, as the same object until that changes; null to go by roles alone
     * @param current tells whether an approver can still log in
     * @throws IllegalStateException if a protection has a wrong pattern
     */
    public Access(ConfigRoot root, @Nullable Supplier<AccessPolicy> policies, Callers current) {
        this.root = root;
        this.policies = policies;
        this.current = current;
        this.bound = policies == null ? null : new BoundPolicy(policies.get(), new Patterns(root));
    }

    /** Returns the source for a tree without a policy, whose callers keep their roles. */
    public static Access byRoles(ConfigRoot root) {
        return new Access(root, null, caller -> caller);
    }

    /** Returns what a caller may do now. The call is cheap enough for each request. */
    public Permit permit(Identity caller, Audit audit) {
        return new Permit(this, policy(), caller, audit);
    }

    private @Nullable BoundPolicy policy() {
        if (policies == null) {
            return null;
        }
        AccessPolicy policy = policies.get();
        BoundPolicy known = bound;
        if (known == null || known.policy != policy) {
            known = new BoundPolicy(policy, new Patterns(root));
            bound = known;
        }
        return known;
    }

    ConfigRoot root() {
        return root;
    }

    @Nullable
    Identity current(Identity earlier) {
        return current.now(earlier);
    }
}
