package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.status.DeadlineStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Details of a tree for the health endpoint. */
final class HealthDetails {

    private static final int OVERDUE_MAX = 20;

    private HealthDetails() {}

    /**
     * Asks the store for the head of the branch; throws if it does not answer. Reconcilers and overdue commits only add details, because
     * a restart of the application mends neither a device nor a deleted branch, and does not lift a veto.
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
        try {
            List<String> overdue = root.confirmations().unconfirmed().stream()
                    .filter(DeadlineStatus::isOverdue)
                    .limit(OVERDUE_MAX)
                    .map(status -> status.commit().toString())
                    .toList();
            if (!overdue.isEmpty()) {
                details.put("overdueCommits", overdue);
            }
        } catch (ConfigException e) {
            details.put("deadlines", "the records cannot be read: " + e.getMessage());
        }
        return details;
    }
}
