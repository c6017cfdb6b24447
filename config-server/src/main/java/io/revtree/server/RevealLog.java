package io.revtree.server;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.server.login.Caller;
import io.revtree.service.access.Audit;
import io.revtree.service.json.AsciiJson;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The record of each read with plain secrets: a line in the log, and a count in the metrics. Thread-safe. */
final class RevealLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.server.reveals");

    private final Runnable count;

    RevealLog(@Nullable ServerMetrics metrics) {
        count = metrics == null ? () -> {} : metrics.revealCounter();
    }

    Audit of(Caller caller) {
        return (event, details) -> {
            JsonObject line = new JsonObject();
            line.addProperty("caller", caller.name());
            details.forEach((name, value) -> line.add(
                    name,
                    value instanceof Number number ? new JsonPrimitive(number) : new JsonPrimitive(value.toString())));
            if (event.equals("reveal")) {
                LOG.info("revealed {}", AsciiJson.of(line));
                count.run();
            }
        };
    }
}
