package io.revtree.service.filter;

import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.FilePatterns;
import io.revtree.Region;
import io.revtree.folder.Folder;
import io.revtree.service.access.Permit;
import io.revtree.service.request.RequestException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rights to plan and apply folders. A folder is compared and recorded as a whole, so they must hold for all that it covers.
 * Thread-safe.
 *
 * @param state the head of the branch
 */
public record FolderRights(ConfigRoot root, Permit permit, ConfigSnapshot state) {

    /** Refuses the plan of a folder that covers nodes which the caller may not read. */
    public void checkPlan(Folder folder) {
        checkCovered(folder, permit.readable(), "read");
    }

    /** Refuses to apply a folder unless the caller may write all that it covers, and all that its base does. */
    public void checkApply(Folder folder, String branch) {
        checkCovered(folder, permit.writable(branch), "write on branch '" + branch + "'");
        checkBase(folder.name(), branch);
    }

    /** Refuses to replace the base of a folder that covers nodes which the caller may not write. */
    public void checkBase(String name, String branch) {
        Region writable = permit.writable(branch);
        if (!permit.writesAnywhere()) {
            throw permit.refusal("keep the base of a folder");
        }
        if (writable == Region.ALL) {
            return;
        }
        if (firstLacking(root.folders().patterns(name, state.commit().id()), writable) != null) {
            throw RequestException.forbidden("a folder named " + name + " was applied to nodes that "
                    + permit.caller().name() + " may not write; give yours another name in revtree.yaml");
        }
    }

    private void checkCovered(Folder folder, Region granted, String right) {
        String lacking = granted == Region.ALL
                ? null
                : firstLacking(
                        FilePatterns.of(state.schema(), folder.patterns()).patterns(), granted);
        if (lacking != null) {
            throw RequestException.forbidden("the folder covers " + lacking + " with all below it, of which "
                    + permit.caller().name() + " may " + right
                    + " only a part at most; narrow its patterns in revtree.yaml, or ask an admin for the right");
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
