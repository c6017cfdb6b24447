package io.revtree.benchmarks;

import io.revtree.store.BlobId;
import io.revtree.store.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Baseline for the store on Consul, which calls Consul's HTTP interface with the JDK's client. With OkHttp, it could
 * share a stall with the store, and their ratio would hide it.
 *
 * <p>A write is one transaction, which sets the blobs and then the ref, with a check of the ref's index. Blobs beyond
 * 64 operations or 512 KiB are sent before it, in up to 8 parallel transactions.
 */
final class RawConsul implements RawStore {

    private static final int OPERATIONS_MAX = 64;
    private static final int BYTES_MAX = 512 << 10;
    private static final int PARALLEL_MAX = 8;
    private static final String INDEX = "\"ModifyIndex\":";

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();
    private final ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_MAX);
    private final Map<String, Long> indexes = new HashMap<>();
    private final String url;
    private final String tree;

    RawConsul(HostPort server, String tree) {
        this.url = "http://" + server + "/v1/";
        this.tree = tree;
    }

    /** Operation of a transaction: the JSON before the value, and the value. */
    private static final class Operation {

        private static final String BEFORE_VALUE = ",\"Value\":\"";
        private static final String TAIL = "\"}}";

        private final String head;
        private final byte[] value;

        Operation(String head, byte[] value) {
            this.head = head;
            this.value = value;
        }

        int bytes() {
            return head.length() + BEFORE_VALUE.length() + (value.length + 2) / 3 * 4 + TAIL.length() + 1;
        }

        void writeTo(ByteArrayOutputStream json) {
            json.writeBytes((head + BEFORE_VALUE).getBytes(StandardCharsets.UTF_8));
            json.writeBytes(Base64.getEncoder().encode(value));
            json.writeBytes(TAIL.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void write(RecordedWrite write) {
        List<Operation> operations = new ArrayList<>();
        write.blobs()
                .forEach((id, blob) ->
                        operations.add(new Operation("{\"KV\":{\"Verb\":\"set\",\"Key\":\"" + blob(id) + "\"", blob)));
        String ref = write.ref();
        byte[] next = write.next();
        if (ref != null && next != null) {
            long index = write.expected() == null ? 0 : indexes.getOrDefault(ref, 0L);
            operations.add(
                    new Operation("{\"KV\":{\"Verb\":\"cas\",\"Key\":\"" + ref(ref) + "\",\"Index\":" + index, next));
        }
        List<List<Operation>> parts = RawStore.split(operations, OPERATIONS_MAX, BYTES_MAX, Operation::bytes);
        int before = ref == null ? parts.size() : parts.size() - 1;
        CompletableFuture<?>[] sent = parts.subList(0, before).stream()
                .map(part -> CompletableFuture.runAsync(() -> transact(part), threads))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(sent).join();
        if (ref != null) {
            indexes.put(ref, transact(parts.get(before)));
        }
    }

    /** Executes a transaction. Returns the index of the last key that was written. */
    private long transact(List<Operation> operations) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        for (Operation operation : operations) {
            json.write(json.size() == 0 ? '[' : ',');
            operation.writeTo(json);
        }
        json.write(']');
        String answer = call(request("txn").PUT(HttpRequest.BodyPublishers.ofByteArray(json.toByteArray())));
        int begin = answer.lastIndexOf(INDEX) + INDEX.length();
        while (answer.charAt(begin) == ' ') { // a server in development mode indents its JSON
            begin++;
        }
        int end = begin;
        while (Character.isDigit(answer.charAt(end))) {
            end++;
        }
        return Long.parseLong(answer.substring(begin, end));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path));
    }

    /** Sends a request that must succeed, and returns its answer. */
    private String call(HttpRequest.Builder request) {
        HttpResponse<byte[]> response = send(request);
        String text = new String(response.body(), StandardCharsets.UTF_8);
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response.uri() + " answered " + response.statusCode() + ": " + text);
        }
        return text;
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private String blob(BlobId id) {
        String hex = id.toString();
        return tree + "_raw/blobs/" + hex.substring(0, 2) + "/" + hex.substring(2);
    }

    private String ref(String name) {
        return tree + "_raw/refs/" + name;
    }

    @Override
    public Map<BlobId, byte[]> read(Collection<BlobId> ids) {
        Map<BlobId, byte[]> found = new HashMap<>();
        for (BlobId id : ids) {
            byte[] value = get(blob(id));
            if (value != null) {
                found.put(id, value);
            }
        }
        return found;
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return get(ref(name));
    }

    private byte @Nullable [] get(String key) {
        HttpResponse<byte[]> response = send(request("kv/" + key + "?raw&consistent"));
        return response.statusCode() == 200 ? response.body() : null;
    }

    @Override
    public void close() {
        String _ = call(request("kv/" + tree + "?recurse").DELETE());
        threads.shutdown();
    }
}
