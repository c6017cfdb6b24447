package io.revtree.service.access;

import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.service.request.RequestException;
import io.revtree.status.Reconcilers;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rights of one caller at one moment: those of the policy, cut down to the caller's role. Immutable. */
public final class Permit {

    private final Access access;
    private final @Nullable BoundPolicy policy;
    private final Identity caller;
    private final String tokenSeries;
    private final Audit audit;

    /** Null if the role alone decides. */
    private final @Nullable Rights rights;

    private final List<Grant> grants;

    /**
     * Nodes that only a proposal changes.
     *
     * @param region the nodes
     * @param approvals the number of approvers that a change of each needs
     * @param required those who must approve such a change
     */
    public record Protected(Region region, int approvals, List<Who> required) {}

    /** Nodes, and callers whom rules let approve them. */
    public record Approving(Region region, List<Who> callers) {}

    Permit(Access access, @Nullable BoundPolicy policy, Identity caller, String tokenSeries, Audit audit) {
        this.access = access;
        this.policy = policy;
        this.caller = caller;
        this.tokenSeries = tokenSeries;
        this.audit = audit;
        BoundPolicy.Granted granted = policy == null || isAdmin() ? null : policy.granted(caller);
        this.rights = granted == null ? null : granted.rights();
        this.grants = granted == null ? List.of() : granted.grants();
    }

    public Identity caller() {
        return caller;
    }

    /** Returns the series of the token that has proven the caller; empty for other logins. */
    public String tokenSeries() {
        return tokenSeries;
    }

    /** Returns whether the caller has a valid token of a series now. */
    public boolean hasTokenOf(String series) {
        return access.hasToken(caller.name(), series);
    }

    public Audit audit() {
        return audit;
    }

    /** Returns the permit of the same caller under the policy that is in force now. */
    public Permit now() {
        return policy == null ? this : access.permit(caller, tokenSeries, audit);
    }

    /** Returns the permit that an earlier caller, such as an approver, has now; null if its login has been removed. */
    public @Nullable Permit of(Identity earlier) {
        Identity current = access.current(earlier);
        return current == null ? null : new Permit(access, policy, current, "", Audit.NONE);
    }

    public boolean isAdmin() {
        return caller.ceiling().compareTo(Ceiling.ANONYMOUS_ADMIN) >= 0;
    }

    /** Returns whether there is a policy. Its protections also bind admins. */
    public boolean hasPolicy() {
        return policy != null;
    }

    /** Returns whether rules decide for this caller, and not the role alone. */
    public boolean isByRules() {
        return rights != null;
    }

    public Region readable() {
        return rights == null ? Region.ALL : rights.readable;
    }

    /** Returns whether the caller may read the whole tree. */
    public boolean readsAll() {
        return readable() == Region.ALL || readable().extent(access.root().head(), "/") == Region.Extent.ALL;
    }

    /** Returns whether the caller may read the own fields of a node, whose path the schema of a commit spells. */
    public boolean mayRead(CommitId commit, String path) {
        try {
            return readable() == Region.ALL
                    || readable()
                            .extent(access.root().at(commit.toString()), path)
                            .hasPlace();
        } catch (InvalidPathException | NodeNotFoundException e) {
            return true; // the schema alone shows that there is no such node
        }
    }

    /** Returns the nodes that the caller may change on a branch; {@link Region#NONE} if it may not write there. */
    public Region writable(String branch) {
        return caller.ceiling() == Ceiling.READ ? Region.NONE : rights == null ? Region.ALL : rights.writable(branch);
    }

    /** Returns the nodes whose changes the caller may propose for a branch. They include those that it may write there. */
    public Region proposable(String branch) {
        return rights == null || rights.proposable == Region.NONE || caller.ceiling() == Ceiling.READ
                ? writable(branch)
                : rights.proposable.union(writable(branch));
    }

    /** Returns whether the caller may add optional fields to the schema. */
    public boolean mayExtend() {
        return isAdmin() || (caller.ceiling() != Ceiling.READ && grants.stream().anyMatch(Grant::extend));
    }

    /**
     * Refuses a change of the schema that the caller may not make.
     *
     * @param beyondExtension returns what the change does besides adding optional fields; null if it does nothing else
     */
    public void requireSchemaChange(Supplier<@Nullable String> beyondExtension) {
        if (!isByRules()) {
            requireAdmin("change the schema");
        } else if (!mayExtend()) {
            throw RequestException.forbidden(
                    caller.name() + " may not change the schema; ask an admin for the right extend,"
                            + " which allows new optional fields, or to make this change");
        } else {
            String obstacle = beyondExtension.get();
            if (obstacle != null) {
                throw RequestException.forbidden(
                        "the right extend allows only new optional fields, and this change of the schema " + obstacle
                                + "; ask an admin to make it");
            }
        }
    }

    /** Returns whether the caller may pause a reconciler and steer its roll-outs. */
    public boolean maySteer(String reconciler) {
        return isAdmin() || (caller.ceiling() != Ceiling.READ && steered().contains(reconciler));
    }

    /** Returns the reconcilers that rules let the caller steer. With the role read, it only sees their waves and halts. */
    public Set<String> steered() {
        return grants.stream().flatMap(grant -> grant.steer().stream()).collect(Collectors.toSet());
    }

    /** Returns the whole changes of the commits that can still be rolled back on a branch. */
    public Stream<ConfigDiff> waitingChanges(String branch) {
        return access.root().confirmations().unconfirmed().stream()
                .filter(waiting -> waiting.branch().equals(branch))
                .map(waiting -> access.root()
                        .diff(waiting.commit() + "~1", waiting.commit().toString()));
    }

    /** Returns whether the caller may read all secrets of the tree. */
    public boolean revealsAll() {
        return readsAll() && revealable().extent(access.root().head(), "/") == Region.Extent.ALL;
    }

    /** Returns whether the caller may change anything on any branch. */
    public boolean writesAnywhere() {
        return caller.ceiling() != Ceiling.READ && (rights == null || rights.writesAnywhere);
    }

    /** Returns whether the caller may write or propose anything. */
    public boolean proposesAnywhere() {
        return writesAnywhere() || proposable(servedBranch()) != Region.NONE;
    }

    /** Returns the nodes whose secrets the caller may read plain, where it may read them at all. */
    public Region revealable() {
        return rights != null ? rights.revealable : caller.ceiling() == Ceiling.ADMIN ? Region.ALL : Region.NONE;
    }

    /** Returns options whose commits use the private key only for the secrets that the caller may reveal. */
    public CommitOptions limitingKey(CommitOptions options) {
        return options.keyringWithin(revealable()).keyringWithin(readable());
    }

    public Region approvable() {
        return caller.ceiling() == Ceiling.READ ? Region.NONE : rights == null ? Region.ALL : rights.approvable;
    }

    /**
     * Returns the targets of a reconciler whose calls the caller may fetch and report; {@link Region#NONE} if there are none. Each call
     * compiles a region of some kilobytes, which a waiting request should not keep.
     */
    public Region drivable(String reconciler) {
        return isAdmin() ? Region.ALL : policy == null ? Region.NONE : policy.drivable(drivePatterns(reconciler));
    }

    /** Returns the patterns of the rules behind {@link #drivable}. */
    public List<String> drivePatterns(String reconciler) {
        return grants.stream()
                .flatMap(each -> each.drive().getOrDefault(reconciler, List.of()).stream())
                .toList();
    }

    /** Returns the protections of a branch. */
    public List<Protected> protections(String branch) {
        return policy == null ? List.of() : policy.protections(branch);
    }

    /** Returns the reconcilers with the targets that the caller may read. Their remedies are proposals where the policy asks for one. */
    public Reconcilers reconcilers() {
        return Bridge.CORE.reconcilers(access.root(), readable(), this::hasChangedProtected, steered());
    }

    private boolean hasChangedProtected(String branch, CommitId commit) {
        return protections(branch).stream()
                .map(Protected::region)
                .reduce(Region::union)
                .map(region -> Bridge.CORE
                        .asChange(access.root().diff(commit + "~1", commit.toString()))
                        .firstEffectiveChange(region, Region.NONE))
                .isPresent();
    }

    /** Returns the approvers that the protections of any branch require. */
    public Set<Who> required() {
        return policy == null ? Set.of() : policy.required;
    }

    /** Returns the holders of the right to approve, if the policy {@linkplain ListedPolicy lists} them. */
    public List<Approving> approvers() {
        return policy == null ? List.of() : policy.approvers();
    }

    /** Returns whether a rule or a protection names a branch without a wildcard. */
    public boolean isNamed(String branch) {
        return policy != null && policy.names(branch);
    }

    /** Returns whether a rule sets a name aside for branches, by a pattern other than {@code *}. */
    public boolean isForBranches(String name) {
        return policy != null && policy.matches(name);
    }

    public String servedBranch() {
        return access.root().name();
    }

    /** Returns whether a branch is served, or followed by a reconciler. */
    public boolean isLive(String branch) {
        return branch.equals(servedBranch())
                || access.root().reconcilers().list().stream()
                        .anyMatch(each -> each.branch().equals(branch));
    }

    /**
     * Returns the rights at one place. They follow from the policy and the schema, never from the content of the tree.
     *
     * @throws io.revtree.ConfigException if the schema has no such place
     */
    public Allowed allowed(String branch, String path) {
        return allowed(branch, List.of(path)).get(0);
    }

    /** Returns the rights at several places, in their order, for one look at the store. */
    public List<Allowed> allowed(String branch, List<String> paths) {
        ConfigRoot root = access.root();
        ConfigSnapshot state = root.findBranch(branch) == null
                ? root.head()
                : root.branch(branch).head();
        String judgedAs = judgedAs(branch);
        List<Protected> protections = judgedAs.equals(branch) ? protections(branch) : List.of();
        Region writable = writable(judgedAs);
        Region proposable = proposable(judgedAs);
        return paths.stream()
                .map(path -> allowed(state, writable, proposable, protections, path))
                .toList();
    }

    /** Returns the branch whose rights hold on another: the target, for one that was made for a proposal; otherwise itself. */
    public String judgedAs(String branch) {
        return Objects.requireNonNullElse(
                policy == null
                        ? null
                        : Bridge.CORE.proposalRecords(access.root()).targetOf(branch),
                branch);
    }

    private Allowed allowed(
            ConfigSnapshot state, Region writable, Region proposable, List<Protected> protections, String path) {
        Region.Extent protect = Region.Extent.NONE;
        for (Protected each : protections) {
            Region.Extent own = each.region.extent(state, path);
            if (!own.hasPlace() && each.region.isChangedAt(state, path)) {
                own = Region.Extent.ALL; // a container without keys changes as a whole
            }
            protect = own.compareTo(protect) > 0 ? own : protect;
        }
        return new Allowed(
                readable().extent(state, path),
                writable.extent(state, path),
                revealable().extent(state, path),
                approvable().extent(state, path),
                protect,
                proposable.extent(state, path));
    }

    /** Returns the reason for which the login may give the caller too few rights, with the remedy; null if none is known. */
    public @Nullable String warning() {
        boolean areLeftOut = caller.claims().containsKey("_claim_names.groups")
                || caller.claims().containsKey("hasgroups");
        return areLeftOut && caller.groups().isEmpty()
                ? "the issuer " + caller.issuer()
                        + " has left the groups out of the token, because the user has too many;"
                        + " let it send only the groups that are assigned to the application"
                : null;
    }

    /** Returns whether the caller has anything to read or to steer. A valid login alone grants nothing. */
    public boolean hasAnyRight() {
        return readable() != Region.NONE || !steered().isEmpty();
    }

    /** Refuses a caller without {@linkplain #hasAnyRight any right}. */
    public void requireAnyRight() {
        if (!hasAnyRight()) {
            boolean drives = grants.stream().anyMatch(grant -> !grant.drive().isEmpty());
            throw RequestException.forbidden("no rule grants " + caller.name()
                    + (drives ? " the right to read, which drive does not include; " : " anything; ")
                    + Objects.requireNonNullElse(warning(), "ask an admin for one"));
        }
    }

    /** Refuses a caller who is not an admin. */
    public void requireAdmin(String action) {
        if (!isAdmin()) {
            throw RequestException.forbidden("only admins may " + action + ", and " + caller.name() + " is not one");
        }
    }

    /** Returns the refusal of an action for which the caller has no rule. */
    public RequestException refusal(String action) {
        return refusal(action, "");
    }

    /** Does the same for an action that does not tell which right it needs. */
    public RequestException refusal(String action, String right) {
        return RequestException.forbidden(caller.name() + " may not " + action + "; "
                + Objects.requireNonNullElse(warning(), ("ask an admin for the right " + right).strip()));
    }
}
