package io.revtree.server;

import com.google.gson.JsonObject;
import io.revtree.service.Reveal;
import io.revtree.service.json.AsciiJson;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The record of each read with plain secrets: a line in the log, and a count in the metrics. Thread-safe. */
final class RevealLog implements Consumer<Reveal> {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.server.reveals");

    private final Runnable count;

    RevealLog(@Nullable ServerMetrics metrics) {
        count = metrics == null ? () -> {} : metrics.revealCounter();
    }

    @Override
    public void accept(Reveal reveal) {
        JsonObject line = new JsonObject();
        line.addProperty("caller", reveal.caller());
        line.addProperty("path", reveal.path());
        if (reveal.field() != null) {
            line.addProperty("field", reveal.field().toString());
        } else {
            line.addProperty("depth", reveal.depth());
        }
        line.addProperty("commit", reveal.commit().toString());
        LOG.info("revealed {}", AsciiJson.of(line));
        count.run();
    }
}
