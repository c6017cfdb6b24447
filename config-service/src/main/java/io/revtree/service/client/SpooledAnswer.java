package io.revtree.service.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.revtree.store.StoreException;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JSON answer with a list that may not fit into memory. It is received at once, since a server gives up on a reader
 * who pauses, as one in a pager does. A long one is kept in a temporary file. Not thread-safe.
 */
final class SpooledAnswer implements Closeable {

    private static final int MEMORY_BYTES_MAX = 1 << 20;

    private final byte[] beginning;
    private final @Nullable FileChannel rest;

    /** Receives an answer, and closes it. */
    SpooledAnswer(InputStream answer) throws IOException {
        try (answer) {
            beginning = answer.readNBytes(MEMORY_BYTES_MAX);
            rest = beginning.length < MEMORY_BYTES_MAX ? null : spool(answer);
        }
    }

    private static FileChannel spool(InputStream answer) throws IOException {
        FileChannel file = FileChannel.open(
                Files.createTempFile("revtree-answer", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            answer.transferTo(Channels.newOutputStream(file));
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the members that stand before the list with a name. */
    JsonObject before(String list) throws IOException {
        JsonObject members = new JsonObject();
        JsonReader in = reader();
        for (String name = in.nextName(); !name.equals(list); name = in.nextName()) {
            members.add(name, JsonParser.parseReader(in));
        }
        return members;
    }

    /** Passes on each item of the list with a name. */
    void forEach(String list, Consumer<JsonElement> action) {
        try {
            JsonReader in = reader();
            while (!in.nextName().equals(list)) {
                in.skipValue();
            }
            in.beginArray();
            while (in.hasNext()) {
                action.accept(JsonParser.parseReader(in));
            }
        } catch (IOException | JsonParseException e) {
            throw new StoreException("the answer of the server cannot be read: " + e.getMessage(), e);
        }
    }

    private JsonReader reader() throws IOException {
        InputStream all = new ByteArrayInputStream(beginning);
        if (rest != null) {
            // A SequenceInputStream closes a stream that has ended, which would close the file.
            all = new SequenceInputStream(all, new FilterInputStream(Channels.newInputStream(rest.position(0))) {
                @Override
                public void close() {}
            });
        }
        JsonReader in = new JsonReader(new InputStreamReader(all, StandardCharsets.UTF_8));
        in.beginObject();
        return in;
    }

    @Override
    public void close() throws IOException {
        if (rest != null) {
            rest.close();
        }
    }
}
