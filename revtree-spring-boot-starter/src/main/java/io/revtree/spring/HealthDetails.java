package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Details of a tree for the health endpoint. */
final class HealthDetails {

    private static final int OVERDUE_MAX = 20;

    /** Two default poll intervals. */
    private static final Duration HEAD_AGE_MAX = Duration.ofSeconds(1);

    private HealthDetails() {}

    /**
     * Throws if the store has not confirmed the head of the branch lately, and does not answer now. Reconcilers and overdue commits only add details, because
     * a restart of the application mends neither a device nor a deleted branch, and does not lift a veto.
     */
    static Map<String, Object> of(ConfigRoot root, @Nullable ReconcilerLifecycle reconcilers) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("branch", root.name());
        ConfigSnapshot head = root.statistics().headAge().compareTo(HEAD_AGE_MAX) <= 0 ? root.head() : root.refresh();
        details.put("commit", head.commit().id().toString());
        details.put("headAge", root.statistics().headAge());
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
