package io.revtree.server.grpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.Status;
import io.revtree.server.transport.SlicedWrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.util.Callback;

/**
 * A method of the tree with one answer. Its call has been received and admitted without grpc-java, whose servlet would take several
 * times as long as a read. So only a call that fails goes there, for its status.
 *
 * @param name the full name
 */
record UnaryMethod<Q extends Message>(String name, Parser<Q> parser, BiFunction<Exchange, Q, Message> translation) {
    private static final HttpFields HEADERS = HttpFields.from(
            new HttpField(HttpHeader.CONTENT_TYPE, "application/grpc"), new HttpField("grpc-accept-encoding", "gzip"));
    private static final HttpFields TRAILERS = HttpFields.from(new HttpField("grpc-status", "0"));

    /** Answers a call and ends it. If this throws, nothing was sent. */
    void answer(Exchange exchange, ReceivedMessage message) {
        GrpcOutcome.note(exchange.request(), name, Status.Code.CANCELLED); // until the answer is sent
        exchange.work(() -> {
            Message answer = translation.apply(exchange, message.parse(parser));
            exchange.makeRoom(answer.getSerializedSize());
            send(exchange, framed(answer));
        });
        exchange.endWork();
    }

    private static byte[] framed(Message message) {
        int size = message.getSerializedSize();
        byte[] bytes = ByteBuffer.allocate(ReceivedMessage.PREFIX_BYTES + size)
                .putInt(1, size)
                .array();
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, ReceivedMessage.PREFIX_BYTES, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    private void send(Exchange exchange, byte[] framed) {
        CountedResponse response = exchange.response();
        response.getHeaders().add(HEADERS);
        response.setTrailersSupplier(() -> TRAILERS);
        response.queue(framed.length - ReceivedMessage.PREFIX_BYTES);
        Callback sent = Callback.from(
                () -> {
                    GrpcOutcome.note(exchange.request(), name, Status.Code.OK);
                    exchange.ended().complete(null);
                },
                exchange::reset);
        // One write would be faster, but Jetty would add a Content-Length, which gRPC does not have.
        SlicedWrite.start(response, framed, sent);
    }
}
