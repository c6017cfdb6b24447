package io.revtree.service.access;

import io.revtree.ConfigRoot;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The source of permits for the callers of one tree. Thread-safe. */
public final class Access {

    private static final Logger LOG = LoggerFactory.getLogger(Access.class);

    private final ConfigRoot root;
    private final @Nullable Supplier<AccessPolicy> policies;
    private final Supplier<Patterns> binding;
    private final Callers current;
    private volatile @Nullable BoundPolicy bound;
    private volatile boolean isServed;

    /** The callers who can log in. */
    @FunctionalInterface
    public interface Callers {

        /** Returns an earlier caller with the role that it has now; null if its login has been removed. */
        @Nullable
        Identity now(Identity earlier);

        /** Returns whether a name has a valid token of a series. Without a token file to ask, every token stays valid. */
        default boolean hasToken(String name, String series) {
            return true;
        }
    }

    /**
     * Creates the source.
     *
     * @param policies returns the policy in force, as the same object until that changes; null to go by roles alone
     * @param current tells whether an approver can still log in
     * @throws IllegalStateException if a protection has a wrong pattern
     */
    public Access(ConfigRoot root, @Nullable Supplier<AccessPolicy> policies, Callers current) {
        this(root, policies, () -> new Patterns(root), current);
    }

    private Access(
            ConfigRoot root, @Nullable Supplier<AccessPolicy> policies, Supplier<Patterns> binding, Callers current) {
        this.root = root;
        this.policies = policies;
        this.binding = binding;
        this.current = current;
        this.bound = policies == null ? null : new BoundPolicy(policies.get(), binding.get());
    }

    /** Returns the source for trying one policy without a server, with patterns that are bound already. */
    public static Access trying(AccessPolicy policy, Patterns patterns) {
        return new Access(patterns.root(), () -> policy, () -> patterns, caller -> caller);
    }

    /** Returns the source for a tree without a policy, whose callers keep their roles. */
    public static Access byRoles(ConfigRoot root) {
        return new Access(root, null, caller -> caller);
    }

    /** Returns what a caller may do now. The call is cheap enough for each request. */
    public Permit permit(Identity caller, Audit audit) {
        return permit(caller, "", audit);
    }

    /** Does the same for a caller whom a token of a series has proven; the series is empty for other logins. */
    public Permit permit(Identity caller, String tokenSeries, Audit audit) {
        return new Permit(this, policy(), caller, tokenSeries, audit);
    }

    /** Makes this the source of a server, which logs the warnings of the present policy and of each later one. */
    public Access served() {
        BoundPolicy policy = bound;
        isServed = true;
        if (policy != null) {
            logWarnings(policy);
        }
        return this;
    }

    private void logWarnings(BoundPolicy policy) {
        new RequiredApprovers(this, policy).warnings().forEach(LOG::warn);
    }

    /** Returns a sentence for each required approver who seems unable to approve. */
    public List<String> warnings() {
        BoundPolicy policy = policy();
        return policy == null ? List.of() : new RequiredApprovers(this, policy).warnings();
    }

    @SuppressWarnings("ReferenceEquality") // the same object needs no new binding, and a comparison of rules is slow
    private @Nullable BoundPolicy policy() {
        if (policies == null) {
            return null;
        }
        AccessPolicy policy = policies.get();
        BoundPolicy known = bound;
        if (known == null || known.policy != policy) {
            known = new BoundPolicy(policy, binding.get());
            bound = known;
            if (isServed) {
                logWarnings(known);
            }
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

    boolean hasToken(String name, String series) {
        return current.hasToken(name, series);
    }
}
