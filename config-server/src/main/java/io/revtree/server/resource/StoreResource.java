package io.revtree.server.resource;

import io.revtree.FaultKind;
import io.revtree.server.http.Answer;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.store.KvStore;
import io.revtree.store.http.StoreService;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** The store itself, for command lines on other machines: {@code POST /v1/store/OPERATION}. */
public final class StoreResource implements AutoCloseable {

    public static final String PREFIX = "/v1/store";

    /** Fewer than the calls that are worked on at once, so that some are left for other operations. */
    private static final int WATCHES_MAX = 40;

    private final @Nullable StoreService service;
    private final Semaphore watches = new Semaphore(WATCHES_MAX);

    public StoreResource(@Nullable KvStore store, MemoryBudget budget) {
        service = store == null ? null : new StoreService(store, budget.workBytesMax());
    }

    /** Carries out one operation. That of a watch lasts as long as the client listens. */
    Answer.Direct operate(HttpCall call) {
        return (response, callback) -> answer(call, response, callback);
    }

    private void answer(HttpCall call, Response response, Callback callback) throws IOException {
        if (service == null) {
            throw new HttpFault(404, FaultKind.NOT_FOUND, "this server does not offer its store");
        }
        String operation = call.path().substring(call.path().lastIndexOf('/') + 1);
        boolean isWatch = StoreService.isWatch(operation);
        if (isWatch && !watches.tryAcquire()) {
            throw new HttpFault(503, FaultKind.TRY_AGAIN, "too many clients watch the store; this one has to poll it");
        }
        response.getHeaders().put("Content-Type", "application/octet-stream");
        try {
            // To close the streams after a fault would abort the request, or end the response as if it were whole.
            InputStream in = Request.asInputStream(call.request());
            OutputStream out = Response.asBufferedOutputStream(call.request(), response);
            if (!service.answer(
                    operation, in, call.request().getLength(), call::reserve, out, call.caller()::isLoggedIn)) {
                throw new HttpFault(404, FaultKind.NOT_FOUND, "a store has no operation " + operation);
            }
            in.transferTo(OutputStream.nullOutputStream()); // or Jetty would close the connection unannounced
            out.close();
        } catch (IOException e) {
            if (response.isCommitted()) {
                throw e;
            }
            throw new HttpFault(400, FaultKind.INVALID, "the body is not a whole request to a store: " + e, e);
        } finally {
            if (isWatch) {
                watches.release();
            }
        }
        callback.succeeded();
    }

    @Override
    public void close() {
        if (service != null) {
            service.close();
        }
    }
}
