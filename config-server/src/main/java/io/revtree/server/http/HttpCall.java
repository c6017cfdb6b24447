package io.revtree.server.http;

import io.revtree.FaultKind;
import io.revtree.server.login.Admission;
import io.revtree.server.login.Caller;
import io.revtree.server.transport.BodyLimit;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.RequestBody;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.access.Permit;
import io.revtree.service.json.TreeJson;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** A request in the terms of the API. Used by one thread. */
public final class HttpCall {

    private final Request request;
    private final Admission admission;
    private final Parameters parameters;
    private final BodyLimit bodyLimit;
    private final MemoryBudget.Share memory;
    private @Nullable RequestBody body;
    private @Nullable TreeHead head;

    public HttpCall(Request request, Admission admission, BodyLimit bodyLimit, MemoryBudget.Share memory) {
        this.request = request;
        this.admission = admission;
        this.parameters = Parameters.parse(request.getHttpURI().getQuery());
        this.bodyLimit = bodyLimit;
        this.memory = memory;
    }

    public Request request() {
        return request;
    }

    public Admission admission() {
        return admission;
    }

    public Caller caller() {
        return admission.caller();
    }

    /** Returns the caller's rights, which are the same for the whole request. */
    public Permit permit() {
        return admission.permit();
    }

    /** Returns the tree as the caller sees it. */
    public TreeService tree() {
        return admission.tree();
    }

    /** Returns the state that the parameter {@code at} names; by default the newest one. */
    public TreeState state() {
        return tree().at(parameters.text("at"));
    }

    /** Returns a state with its inherited values if the parameter {@code effective} asks for them. */
    public TreeState effectiveIfAsked(TreeState own) {
        return parameters.flag("effective") ? own.effective() : own;
    }

    /** Returns the newest state of the branch that the parameter {@code branch} names. The store is asked once. */
    public TreeHead head() {
        if (head == null) {
            head = tree().head(parameters.text("branch"));
        }
        return head;
    }

    /** Returns a writer for the answer, with nodes in the form that the client wants. */
    public TreeJson json() {
        return ValueForm.of(request).json(tree());
    }

    public Parameters parameters() {
        return parameters;
    }

    public String method() {
        return request.getMethod();
    }

    /** Returns the path as it was sent, with its escapes. */
    public String path() {
        String path = request.getHttpURI().getPath();
        return path == null ? "/" : path;
    }

    /** Returns the name or the revision behind a place in the path, decoded; empty if there is none. */
    public String nameBelow(String place) {
        String rest = path().substring(place.length());
        return rest.isEmpty() ? "" : URLDecoder.decode(rest.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns a URL of this server, which begins with a slash, as the client must write it. */
    public String link(String url) {
        return PathPrefix.of(request) + url;
    }

    public @Nullable String header(String name) {
        return request.getHeaders().get(name);
    }

    /**
     * Receives the body, and then answers.
     *
     * @param answer called once, in this or another thread
     */
    public void receive(Runnable answer) {
        RequestBody.receive(request, bodyLimit, memory, received -> {
            body = received;
            answer.run();
        });
    }

    /** Returns the media type of the body, without its parameters; empty if the request names none. */
    String bodyType() {
        String given = header(HttpHeader.CONTENT_TYPE.asString());
        return given == null ? "" : given.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the body as text.
     *
     * @param type the media type that it must have
     * @throws HttpFault if it has another one, is not UTF-8, or was not received
     */
    String body(String type) {
        byte[] bytes = bytes(type);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new HttpFault(400, FaultKind.INVALID, "the body is not UTF-8", e);
        }
    }

    /**
     * Returns the body as it was sent.
     *
     * @param type the media type that it must have
     * @throws HttpFault if it has another one, or was not received
     */
    public byte[] bytes(String type) {
        String given = header(HttpHeader.CONTENT_TYPE.asString());
        if (!bodyType().equals(type)) {
            throw new HttpFault(
                    415,
                    FaultKind.INVALID,
                    (given == null ? "the request has no Content-Type" : "the body is " + given) + "; send "
                            + "Content-Type: " + type);
        }
        return received();
    }

    /**
     * Returns the body that {@link #receive} has received.
     *
     * @throws HttpFault if that has failed
     */
    byte[] received() {
        return body == null ? new byte[0] : body.bytes();
    }

    /**
     * Waits for memory to work in, instead of that which was reserved before.
     *
     * @throws HttpFault if there can never be that much, or there is not in time
     */
    public void reserve(long bytes) {
        memory.reserve(bytes);
    }

    /** Runs the work of the request within its memory. */
    public void work(Runnable step) {
        memory.work(step);
    }

    /** Gives the reserved memory back. */
    public void endWork() {
        memory.endWork();
    }
}
