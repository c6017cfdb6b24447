package io.revtree.server;

import com.google.protobuf.Any;
import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.UnknownCommitException;
import io.revtree.server.http.Problem;
import io.revtree.server.wire.StatusProtos;
import io.revtree.v1.TreeProtos;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of HTTP responses in which gRPC says how a call ended: headers, and trailers with the status. */
final class GrpcReply {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcReply.class);

    // Clients refuse headers of more than 8 KiB, in which the message stands twice and the rest as Base64.
    private static final int MESSAGE_CHARS_MAX = 500;
    private static final int CONFLICT_BYTES_MAX = 2 << 10;

    /** Attribute of a request that failed, with the {@link GrpcStatus}. The status of HTTP is 200 all the same. */
    static final String FAILED = GrpcStatus.class.getName();

    private GrpcReply() {}

    /** Returns whether a request is a gRPC call with protobuf messages. */
    static boolean isFor(Request request) {
        String type = request.getHeaders().get("Content-Type");
        String bare = type == null ? "" : type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        return bare.equals("application/grpc") || bare.equals("application/grpc+proto");
    }

    /** Sets the headers of a response. */
    static void begin(Response response) {
        response.setStatus(200);
        response.getHeaders().put("Content-Type", "application/grpc");
        response.getHeaders().put("grpc-accept-encoding", "identity,gzip");
        if (response.getTrailersSupplier() == null) {
            HttpFields.Mutable trailers = HttpFields.build();
            response.setTrailersSupplier(() -> trailers);
        }
    }

    /** Sets the status that the client gets when the response ends. */
    static void end(Response response, GrpcStatus status) {
        trailers(response).put("grpc-status", String.valueOf(status.code()));
    }

    /** Sets a status with an explanation. */
    static void end(Response response, GrpcStatus status, String message) {
        end(response, status);
        trailers(response).put("grpc-message", encode(message));
    }

    private static HttpFields.Mutable trailers(Response response) {
        if (response.getTrailersSupplier().get() instanceof HttpFields.Mutable trailers) {
            return trailers;
        }
        throw new IllegalStateException("the response has not begun");
    }

    /** Ends a call with a fault, whether or not messages were sent before. */
    static void fail(Throwable fault, Request request, Response response, Callback callback) {
        GrpcStatus status = GrpcStatus.of(fault);
        request.setAttribute(FAILED, status);
        if (status == GrpcStatus.INTERNAL || status == GrpcStatus.DATA_LOSS) {
            LOG.warn("{} failed", request.getHttpURI().getPath(), fault);
        }
        if (!response.isCommitted()) {
            begin(response);
        }
        FaultKind kind = fault instanceof HttpFault refused ? refused.kind() : FaultKind.of(fault);
        String whole = Problem.detail(kind, fault);
        String message = whole.substring(0, Math.min(whole.length(), MESSAGE_CHARS_MAX));
        end(response, status, message);
        byte[] details = StatusProtos.Status.newBuilder()
                .setCode(status.code())
                .setMessage(message)
                .addDetails(Any.pack(details(fault, kind)))
                .build()
                .toByteArray();
        trailers(response)
                .put(
                        "grpc-status-details-bin",
                        Base64.getEncoder().withoutPadding().encodeToString(details));
        response.write(true, ByteBuffer.allocate(0), callback);
    }

    private static TreeProtos.Fault details(Throwable fault, FaultKind kind) {
        TreeProtos.Fault.Builder details = TreeProtos.Fault.newBuilder().setKind(kind.name());
        if (fault instanceof ConfigException known && known.path() != null) {
            details.setPath(known.path());
        }
        if (fault instanceof UnknownCommitException unknown) {
            details.setTransaction(unknown.transactionId().toString());
        }
        List<Conflict> conflicts = fault instanceof MergeConflictException conflict ? conflict.conflicts() : List.of();
        int size = 0;
        for (Conflict conflict : conflicts) {
            TreeProtos.Conflict whole = TreeMessages.conflict(conflict);
            TreeProtos.Conflict sent = size + whole.getSerializedSize() <= CONFLICT_BYTES_MAX
                    ? whole
                    : whole.toBuilder().clearBase().clearOurs().clearTheirs().build();
            size += sent.getSerializedSize();
            if (size > CONFLICT_BYTES_MAX) {
                break;
            }
            details.addConflicts(sent);
        }
        return details.build();
    }

    /** Escapes what a header cannot have. */
    private static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '%') {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return encoded.toString();
    }
}
