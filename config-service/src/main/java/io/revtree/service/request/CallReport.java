package io.revtree.service.request;

import org.jspecify.annotations.Nullable;

/**
 * The result of one call, as its agent reports it.
 *
 * @param exitCode that of a driver; null if the agent has fallen back
 * @param output the last words of a failed program, which may have secrets
 */
public record CallReport(
        String reconciler,
        String path,
        long number,
        @Nullable Integer exitCode,
        String output) {}
