package io.revtree.service.request;

import java.time.Duration;

/**
 * The request of an agent for its next call.
 *
 * @param path a target, or a pattern of targets
 * @param fallBack the time after which the agent falls back, which the time-out of the call includes; zero for never
 * @param isLost whether the agent has lost the state of its single target, and needs a call even if that is applied
 * @param isWantedOnly whether the agent uses only {@code wanted}, and so must not serve a reconciler with reads
 */
public record CallRequest(String reconciler, String path, Duration fallBack, boolean isLost, boolean isWantedOnly) {

    /** Checks the time, for which a lost call keeps its slot. */
    public CallRequest {
        if (fallBack.isNegative() || fallBack.compareTo(Duration.ofHours(1)) > 0) {
            throw RequestException.malformed("the time to fall back must be at most 1h");
        }
    }
}
