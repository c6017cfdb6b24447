package io.revtree.server;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * A gRPC call: its messages in both directions, as the protocol frames them in an HTTP request and its response. Used
 * by one thread.
 */
final class GrpcCall implements AutoCloseable {

    private final Call call;
    private final Response response;
    private final Callback callback;
    private final GrpcFrame.Cost cost;
    private final ReplyStream out;

    GrpcCall(Call call, Response response, Callback callback, Semaphore longReplies, GrpcFrame.Cost cost) {
        this.call = call;
        this.response = response;
        this.callback = callback;
        this.cost = cost;
        this.out = new ReplyStream(call.request(), response, longReplies);
    }

    /** Returns the name of the method, without its service. */
    String method() {
        return call.path().substring(call.path().lastIndexOf('/') + 1);
    }

    /** Answers a call that has one message in each direction, by a method that reads the first one as parameters. */
    void answer(Role role, Parser<? extends Message> parser, Function<Call, ? extends Message> method)
            throws IOException {
        answer(role, parser, (parameters, request) -> method.apply(parameters));
    }

    /** Answers a call that has one message in each direction. */
    <Q extends Message> void answer(Role role, Parser<Q> parser, BiFunction<Call, Q, ? extends Message> method)
            throws IOException {
        call.require(role);
        Q request = request(parser);
        Message answer = method.apply(call.with(Parameters.of(request)), request);
        GrpcReply.begin(response);
        out.write(frame(answer));
        end();
    }

    /** Answers a call that has one message from the client and several from the server. */
    void stream(Role role, Parser<? extends Message> parser, StreamMethod method) throws IOException {
        call.require(role);
        Call parameters = call.with(Parameters.of(request(parser)));
        GrpcReply.begin(response);
        method.answer(parameters, message -> out.write(frame(message)));
        end();
    }

    /** Method that sends one message after the other. */
    @FunctionalInterface
    interface StreamMethod {
        void answer(Call call, MessageWriter out) throws IOException;
    }

    /** Sends one message. */
    @FunctionalInterface
    interface MessageWriter {
        void write(Message message) throws IOException;
    }

    /** Answers a call by a method that keeps the response, and sends messages as long as the client listens. */
    void open(Role role, Parser<? extends Message> parser, OpenMethod method) throws IOException {
        call.require(role);
        method.answer(call.with(Parameters.of(request(parser))), response, callback);
    }

    /** Method whose response stays open. */
    @FunctionalInterface
    interface OpenMethod {
        void answer(Call call, Response response, Callback callback);
    }

    /** Answers each message of the client at once, until the client ends the call. */
    <Q extends Message> void converse(Role role, Parser<Q> parser, Function<Q, ? extends Message> method)
            throws IOException {
        call.require(role);
        GrpcReply.begin(response);
        OutputStream direct = Response.asBufferedOutputStream(call.request(), response);
        DataInputStream in = new DataInputStream(Request.asInputStream(call.request()));
        for (GrpcFrame next = GrpcFrame.next(call, in); next != null; next = GrpcFrame.next(call, in)) {
            byte[] answer = frame(method.apply(next.parse(parser, cost)));
            call.endWork(); // before it waits for the client
            direct.write(answer);
            direct.flush();
        }
        GrpcReply.end(response, GrpcStatus.OK);
        direct.close();
        callback.succeeded();
    }

    private <Q extends Message> Q request(Parser<Q> parser) {
        return GrpcFrame.received(call).parse(parser, cost);
    }

    /** Ends the call, which has succeeded. */
    private void end() throws IOException {
        GrpcReply.end(response, GrpcStatus.OK);
        if (response.isCommitted()) {
            out.end(callback);
        } else {
            // Headers go first, since trailers that are sent together with headers and content can overtake the
            // content.
            response.write(false, ByteBuffer.allocate(0), Callback.from(this::endShort, callback::failed));
        }
    }

    private void endShort() {
        try {
            out.end(callback);
        } catch (IOException e) {
            callback.failed(e);
        }
    }

    @Override
    public void close() {
        out.close();
    }

    /** Returns a message with its header. */
    static byte[] frame(Message message) {
        byte[] frame = new byte[GrpcFrame.HEADER_BYTES + message.getSerializedSize()];
        ByteBuffer.wrap(frame).put((byte) 0).putInt(message.getSerializedSize());
        try {
            CodedOutputStream content =
                    CodedOutputStream.newInstance(frame, GrpcFrame.HEADER_BYTES, frame.length - GrpcFrame.HEADER_BYTES);
            message.writeTo(content);
            content.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new IllegalStateException(e); // the array has the right length
        }
        return frame;
    }
}
