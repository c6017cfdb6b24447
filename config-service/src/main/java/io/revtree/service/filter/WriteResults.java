package io.revtree.service.filter;

import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.ConfigSnapshot;
import io.revtree.Conflict;
import io.revtree.InvalidPathException;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.Region.Extent;
import io.revtree.RejectedChangeException;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.Violation;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.service.request.RequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The {@link ReadFilter} for previews, conflicts, violations and refusals. A conflict or a violation with hidden data still
 * refuses a commit, without its place or value. Thread-safe.
 *
 * @param state the state whose schema spells the paths
 */
public record WriteResults(ReadFilter filter, ConfigSnapshot state) {

    static final String HIDDEN = "a part of the tree that you may not read";
    private static final String REMEDY = "; ask somebody who may read all of it";

    /** The stand-in for all violations at hidden places. */
    private static final Violation HIDDEN_VIOLATION =
            new Violation("/", "", "hidden", "the change breaks a rule in " + HIDDEN + REMEDY);

    /** Runs a write, and filters its refusal. */
    public <T> T of(Supplier<T> write) {
        if (!filter.hides()) {
            return write.get();
        }
        try {
            return write.get();
        } catch (MergeConflictException e) {
            throw new MergeConflictException(conflicts(e.conflicts()));
        } catch (RuleViolationException e) {
            List<Violation> shown = violations(e.violations());
            throw new RuleViolationException(shown, shown.size(), e.remedy());
        } catch (UnexpectedChangeException e) {
            throw e.with(preview(e.preview()));
        } catch (ConfigException e) {
            throw namesHidden(e) ? new RejectedChangeException("/", "the change was refused in " + HIDDEN + REMEDY) : e;
        }
    }

    /** Returns whether a refusal is about a hidden place. The caller's own paths were checked before. */
    private boolean namesHidden(ConfigException fault) {
        String path = fault.path();
        boolean isOfRequest = fault instanceof NodeNotFoundException || fault instanceof InvalidPathException;
        if (path == null || !path.startsWith("/") || isOfRequest || fault instanceof CorruptObjectException) {
            return false;
        }
        Extent extent = filter.extent(state, path);
        return extent == Extent.NONE
                || (extent == Extent.BELOW && fault instanceof RejectedChangeException && !path.equals("/"));
    }

    /**
     * Returns the readable part of a preview.
     *
     * @throws RequestException if a conflict is hidden, so that the caller cannot decide it
     */
    public ConfigPreview preview(ConfigPreview whole) {
        if (!filter.hides()) {
            return whole;
        }
        List<Conflict> conflicts = conflicts(whole.conflicts());
        List<Violation> shown = violations(whole.violations());
        List<ConfigChange> changes = filter.changes(state, whole.changes());
        // A move is recognised by content, so it could tell of hidden nodes.
        boolean showsMoves = changes.size() == whole.changes().size();
        Map<String, String> moves = new HashMap<>(showsMoves ? whole.moves() : Map.of());
        moves.entrySet()
                .removeIf(move -> filter.extent(state, move.getKey()) != Extent.ALL
                        || filter.extent(state, move.getValue()) != Extent.ALL);
        return new ConfigPreview(
                changes, conflicts, shown, shown.size(), whole.changeId(), whole.schemaChanges(), moves);
    }

    /**
     * Returns conflicts as the caller gets them.
     *
     * @throws RequestException if one is hidden
     */
    public List<Conflict> conflicts(List<Conflict> all) {
        if (!all.stream().allMatch(this::isShown)) {
            throw new RequestException(
                    RequestException.Reason.HIDDEN_CONFLICT, "the change conflicts with another in " + HIDDEN + REMEDY);
        }
        return all.stream()
                .map(each -> filter.mayRead(state, each.path()) ? each : withoutOwner(each))
                .toList();
    }

    /** Returns the conflict of a readable container without keys. Its sides are versions of the hidden node that has it. */
    private static Conflict withoutOwner(Conflict conflict) {
        Message side = conflict.ours() == null ? conflict.theirs() : conflict.ours();
        Message empty = side == null ? null : side.getDefaultInstanceForType();
        return new Conflict(
                conflict.path(), conflict.field(), empty, empty, empty, conflict.values(), conflict.reverted());
    }

    /** Returns whether the caller may see and decide a conflict. */
    public boolean isShown(Conflict conflict) {
        return mayRead(conflict.path(), conflict.field());
    }

    /** Returns whether a violation tells of readable places alone. */
    public boolean isShown(Violation violation) {
        return mayRead(violation.path(), violation.field()) && mayReadRelated(violation);
    }

    private boolean mayReadRelated(Violation violation) {
        return violation.related().stream().allMatch(path -> filter.mayRead(state, path));
    }

    /** Returns the violations of a commit as the caller gets them. */
    public List<Violation> violations(List<Violation> all) {
        List<Violation> shown = new ArrayList<>();
        boolean hasHidden = false;
        for (Violation each : all) {
            if (!mayRead(each.path(), each.field())) {
                hasHidden = true;
            } else if (mayReadRelated(each)) {
                shown.add(each);
            } else {
                shown.add(new Violation(
                        each.path(), each.field(), each.rule(), "breaks a rule together with " + HIDDEN + REMEDY));
            }
        }
        if (hasHidden) {
            shown.add(HIDDEN_VIOLATION);
        }
        return shown;
    }

    /** Returns whether a field of a node is readable. It can be one that holds children, as a list without keys does. */
    private boolean mayRead(String path, String field) {
        try {
            Extent node = filter.extent(state, path);
            if (node == Extent.ALL || node == Extent.NONE || field.isEmpty()) {
                return node.hasPlace();
            }
            String children =
                    ConfigPath.parse(path).with(field.split("[.\\[]", 2)[0]).toString();
            return isPlace(children) ? filter.extent(state, children) == Extent.ALL : node.hasPlace();
        } catch (InvalidPathException e) { // a check of the application can name anything
            return false;
        }
    }

    private boolean isPlace(String path) {
        try {
            ConfigPath _ = state.canonicalPath(path);
            return true;
        } catch (NodeNotFoundException e) {
            return false;
        }
    }
}
