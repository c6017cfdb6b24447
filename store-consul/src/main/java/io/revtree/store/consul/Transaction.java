package io.revtree.store.consul;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.Buffer;
import okio.BufferedSink;

/**
 * A transaction, as the body of a request. A transaction that writes is sent once: the HTTP client sends no body again if
 * {@link #isOneShot} returns true.
 */
final class Transaction extends RequestBody {

    /** Consul's limit. */
    static final int OPERATIONS_MAX = 64;

    /** The default of {@code limits.txn_max_req_len}. */
    static final int BYTES_MAX = 512 * 1024;

    /** Most bytes of several operations, which leaves room for the namespace and the partition in each. */
    private static final int SPLIT_BYTES_MAX = BYTES_MAX - OPERATIONS_MAX * 160;

    private static final MediaType JSON = MediaType.get("application/json");

    private final boolean writes;
    private final Buffer json = new Buffer();

    private Transaction(boolean writes, List<ConsulOperation> operations, ConsulUrl.Location place) {
        this.writes = writes;
        json.writeByte('[');
        for (ConsulOperation operation : operations) {
            if (json.size() > 1) {
                json.writeByte(',');
            }
            operation.writeTo(json, place);
        }
        json.writeByte(']');
    }

    static Transaction reading(List<ConsulOperation> operations, ConsulUrl.Location place) {
        return new Transaction(false, operations, place);
    }

    static Transaction writing(List<ConsulOperation> operations, ConsulUrl.Location place) {
        return new Transaction(true, operations, place);
    }

    /**
     * Splits operations into the fewest transactions that keep their order.
     *
     * @param last operations that stay together, in the last transaction
     */
    static List<List<ConsulOperation>> split(List<ConsulOperation> operations, List<ConsulOperation> last) {
        List<List<ConsulOperation>> transactions = new ArrayList<>();
        List<ConsulOperation> current = new ArrayList<>();
        int bytes = 1;
        for (ConsulOperation operation : operations) {
            if (!current.isEmpty()
                    && (current.size() == OPERATIONS_MAX || bytes + operation.bytes() > SPLIT_BYTES_MAX)) {
                transactions.add(current);
                current = new ArrayList<>();
                bytes = 1;
            }
            current.add(operation);
            bytes += operation.bytes();
        }
        int lastBytes = last.stream().mapToInt(ConsulOperation::bytes).sum();
        if (!current.isEmpty()
                && !last.isEmpty()
                && (current.size() + last.size() > OPERATIONS_MAX || bytes + lastBytes > SPLIT_BYTES_MAX)) {
            transactions.add(current);
            current = new ArrayList<>();
        }
        current.addAll(last);
        if (!current.isEmpty()) {
            transactions.add(current);
        }
        return transactions;
    }

    @Override
    public MediaType contentType() {
        return JSON;
    }

    @Override
    public long contentLength() {
        return json.size();
    }

    @Override
    public boolean isOneShot() {
        return writes;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        sink.write(json.copy(), json.size());
    }
}
