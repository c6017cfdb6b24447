package io.revtree.spring;

import io.revtree.ConfigRoot;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Details of a tree for the health endpoint. */
final class HealthDetails {

    private HealthDetails() {}

    /**
     * Asks the store for the head of the branch; throws if it does not answer. Reconcilers only add details, because a restart of the
     * application mends neither a device nor a deleted branch.
     */
    static Map<String, Object> of(ConfigRoot root, @Nullable ReconcilerLifecycle reconcilers) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("branch", root.name());
        details.put("commit", root.refresh().commit().id().toString());
        details.put("commitsBehind", root.statistics().commitsBehind());
        Map<String, Map<String, String>> states = reconcilers == null ? Map.of() : reconcilers.states();
        if (!states.isEmpty()) {
            details.put("reconcilers", states);
        }
        return details;
    }
}
