package io.revtree.service.filter;

import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.service.access.Permit;
import io.revtree.service.request.RequestException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rights to plan, apply and export folders. A folder is compared and recorded as a whole, so they must hold for all that it covers.
 * Thread-safe.
 *
 * @param state the head of the branch
 */
public record FolderRights(ConfigRoot root, Permit permit, ConfigSnapshot state) {

    /** Refuses patterns that cover nodes which the caller may not read. */
    public void checkRead(List<String> patterns) {
        checkCovered(patterns, permit.readable(), "read", "");
    }

    /**
     * Refuses to record a folder unless the caller may change all that its patterns cover, and all that its present records do.
     *
     * @param writable the nodes that the caller may write or, for a proposal, propose
     */
    public void checkWrite(String name, List<String> patterns, String branch, Region writable) {
        checkCovered(patterns, writable, "write", " on branch '" + branch + "'");
        if (writable != Region.ALL
                && firstLacking(root.folders().patterns(name, state.commit().id()), writable) != null) {
            throw RequestException.forbidden("the name " + name + " belongs to a folder with nodes that "
                    + permit.caller().name() + " may not write; give yours another name in revtree.yaml");
        }
    }

    /**
     * Refuses an export that would take over the name of another folder: one with other patterns, none of which the exported folder
     * had before.
     */
    public void checkExport(String name, ConfigSnapshot exported, List<String> patterns, List<String> previous) {
        if (permit.isByRules()) {
            checkWrite(name, patterns, root.name(), permit.writable(root.name()));
        }
        Set<String> known =
                Set.copyOf(root.folders().patterns(name, exported.commit().id()));
        if (!known.isEmpty()
                && !known.equals(
                        Set.copyOf(FilePatterns.of(exported.schema(), patterns).patterns()))
                && previous.stream().noneMatch(known::contains)) {
            throw RequestException.conditionFailed(
                    "the name " + name + " belongs to a folder with other patterns; give this one"
                            + " another with --name, or drop the old one with revtree folders --forget " + name);
        }
    }

    private void checkCovered(List<String> patterns, Region granted, String right, String where) {
        String lacking = granted == Region.ALL
                ? null
                : firstLacking(FilePatterns.of(state.schema(), patterns).patterns(), granted);
        if (lacking != null) {
            throw RequestException.forbidden(permit.caller().name() + " may not " + right
                    + " everything that the folder's pattern " + lacking + " covers" + where
                    + "; narrow its patterns in revtree.yaml, or ask an admin for the right " + right);
        }
    }

    private @Nullable String firstLacking(List<String> patterns, Region granted) {
        return patterns.stream()
                .filter(pattern ->
                        !granted.includes(state, state.region(List.of((pattern.equals("/") ? "" : pattern) + "/**"))))
                .findFirst()
                .orElse(null);
    }
}
