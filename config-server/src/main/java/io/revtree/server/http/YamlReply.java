package io.revtree.server.http;

import io.revtree.internal.proto.json.JsonSink;
import io.revtree.internal.proto.json.TextParts;
import io.revtree.service.yaml.YamlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Factory of answers in YAML. The beginning of a YAML text is valid YAML, so a client without chunks could take an answer that broke off
 * for a whole one. The text is therefore written twice: first for its {@code Content-Length}.
 */
public final class YamlReply {

    private YamlReply() {}

    /** Returns the answer with a value, which must write the same at each call. */
    public static Reply of(Consumer<JsonSink> value) {
        Reply.Content content = stream -> {
            Writer out = new OutputStreamWriter(stream, StandardCharsets.UTF_8);
            YamlWriter yaml = new YamlWriter(new TextParts(out));
            value.accept(yaml);
            out.write(yaml + "\n");
            out.flush();
        };
        Counter counter = new Counter();
        try {
            content.write(counter);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the counter does not throw
        }
        return new Reply(200, Map.of("Content-Length", Long.toString(counter.count)), Reply.YAML, content);
    }

    private static final class Counter extends OutputStream {

        private long count;

        @Override
        public void write(int value) {
            count++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            count += length;
        }
    }
}
