package io.revtree.server;

import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigSnapshot;
import io.revtree.FaultKind;
import io.revtree.PrunedRevisionException;
import io.revtree.RevisionNotFoundException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** Watches: {@code GET /v1/watch?pattern=&from=&branch=}. Thread-safe. */
final class WatchResource implements AutoCloseable {

    static final String PATH = "/v1/watch";

    private static final int STREAMS_MAX = 10_000;

    /** The longest time between two looks at whether the watched branches exist; any process can delete one. */
    private static final long CHECK_MILLIS_MAX = 1_000;

    private final ServedTree tree;
    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final SharedEvents events = new SharedEvents();
    private final EventFormat texts;
    private final EventFormat messages = new GrpcEvents();

    /** A thread of its own, since a slow store must not hold up the server's timers. */
    private final ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "revtree-watched-branches");
        thread.setDaemon(true);
        return thread;
    });

    private volatile boolean isClosed;

    WatchResource(ServedTree tree) {
        this.tree = tree;
        this.texts = new ServerSentEvents(tree.json());
    }

    /** Sends heart-beats from now on, with this time between them. */
    void start(Scheduler scheduler, long millis) {
        long pause = Math.max(1, Math.min(millis, CHECK_MILLIS_MAX));
        var unused = checks.scheduleWithFixedDelay(this::closeDeleted, pause, pause, TimeUnit.MILLISECONDS);
        scheduleBeat(scheduler, millis);
    }

    private void scheduleBeat(Scheduler scheduler, long millis) {
        scheduler.schedule(() -> beat(scheduler, millis), millis, TimeUnit.MILLISECONDS);
    }

    private void beat(Scheduler scheduler, long millis) {
        if (!isClosed) {
            streams.forEach(EventStream::beat);
            scheduleBeat(scheduler, millis);
        }
    }

    /** Ends the streams whose branch was deleted, of which the library tells its listeners nothing. */
    private void closeDeleted() {
        Map<String, Boolean> deleted = new HashMap<>();
        for (EventStream stream : List.copyOf(streams)) {
            if (deleted.computeIfAbsent(stream.branch().name(), name -> isDeleted(stream.branch()))) {
                stream.closeDeleted();
            }
        }
    }

    private static boolean isDeleted(ConfigBranch branch) {
        try {
            var unused = branch.refresh();
            return false;
        } catch (RuntimeException e) { // a watch outlasts other faults, such as a store that is away
            return e instanceof RevisionNotFoundException && !(e instanceof PrunedRevisionException);
        }
    }

    /** Returns the fault for a watch of a branch that was deleted. */
    static HttpFault deleted(String branch) {
        return new HttpFault(404, FaultKind.NOT_FOUND, "branch '" + branch + "' was deleted; watch another one");
    }

    /**
     * Starts a stream of server-sent events. The response stays open when this returns.
     *
     * @throws HttpFault if there are too many
     */
    void open(Call call, Response response, Callback callback) {
        response.setStatus(200);
        response.getHeaders().put("Content-Type", "text/event-stream");
        response.getHeaders().put("Cache-Control", "no-store");
        response.getHeaders().put("X-Accel-Buffering", "no"); // or nginx keeps events back
        open(call, call.header("Last-Event-ID"), texts, response, callback);
    }

    /** Starts the response to the gRPC method {@code Watch}, which stays open when this returns. */
    void openCall(Call call, Response response, Callback callback) {
        GrpcReply.begin(response);
        GrpcReply.end(
                response, GrpcStatus.UNAVAILABLE, "the server ends its watches; watch again from the last position");
        open(call, null, messages, response, callback);
    }

    private void open(Call call, @Nullable String resumed, EventFormat format, Response response, Callback callback) {
        String pattern = call.parameters().required("pattern");
        String name = call.parameters().text("branch");
        String from = call.parameters().text("from");
        call.parameters().refuseOthers();
        ConfigBranch branch = name == null ? tree.root() : tree.root().branch(name);
        if (name != null && isDeleted(branch)) {
            throw deleted(name);
        }
        ConfigSnapshot newest = branch.refresh();
        newest.checkPattern(pattern);
        CommitId start = start(newest, resumed == null || resumed.isEmpty() ? from : resumed);
        if (isClosed || streams.size() >= STREAMS_MAX) {
            throw new HttpFault(503, FaultKind.TRY_AGAIN, "the server takes no more watches for now; try again");
        }
        if (call.method().equals("HEAD")) {
            callback.succeeded();
            return;
        }
        EventStream stream =
                new EventStream(call.caller(), branch, pattern, start, format, events, response, callback, streams);
        stream.start();
        if (isClosed) { // meanwhile, and perhaps without seeing this stream
            stream.close();
        }
    }

    private CommitId start(ConfigSnapshot newest, @Nullable String from) {
        if (from == null || from.isEmpty()) {
            return newest.commit().id();
        }
        try {
            return CommitId.parse(from); // also of a commit that was pruned, whose watch begins with the state
        } catch (IllegalArgumentException e) {
            return tree.root().at(from).commit().id();
        }
    }

    /** Returns how many streams are open. */
    int count() {
        return streams.size();
    }

    /** Ends all streams. Their clients connect again, to another server or later. */
    @Override
    public void close() {
        isClosed = true;
        checks.shutdown();
        List.copyOf(streams).forEach(EventStream::close);
    }
}
