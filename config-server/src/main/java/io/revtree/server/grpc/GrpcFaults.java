package io.revtree.server.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.UnknownCommitException;
import io.revtree.server.message.RecordMessages;
import io.revtree.server.message.TreeMessages;
import io.revtree.server.transport.Refusal;
import io.revtree.service.Outcome;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Fault;
import io.revtree.v1.TreeProtos.SchemaChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translation of faults into statuses, each with a {@link Fault} in its details. */
final class GrpcFaults {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcFaults.class);

    // Clients refuse headers of more than 8 KiB, in which the message stands twice and the rest as Base64.
    private static final int TEXT_BYTES_MAX = 500;
    private static final int LIST_BYTES_MAX = 2 << 10;

    private static final int PRESENT_CHANGES_MAX = 100;

    private GrpcFaults() {}

    /** Returns the status for a fault of a method, and logs those that are not the client's. */
    static StatusRuntimeException of(Throwable fault, String method) {
        if (fault instanceof StatusRuntimeException status) {
            return status;
        }
        FaultKind kind = fault instanceof Refusal refusal ? refusal.kind() : RequestException.kindOf(fault);
        Code code = fault instanceof Refusal refusal
                ? code(refusal)
                : RequestException.isForbidden(fault) ? Code.PERMISSION_DENIED : code(kind);
        if (code == Code.INTERNAL || code == Code.DATA_LOSS) {
            LOG.warn("/{} failed", method, fault);
        }
        String message = kind == FaultKind.INTERNAL
                ? "unexpected " + fault.getClass().getSimpleName() + "; the server's log has more"
                : String.valueOf(fault.getMessage());
        return status(code, message, details(fault).setKind(kind.name()));
    }

    /** Returns the status that ends a watch whose branch was deleted. */
    static StatusRuntimeException deleted(String branch) {
        return status(
                Code.NOT_FOUND,
                "branch '" + branch + "' was deleted; watch another one",
                Fault.newBuilder().setKind(FaultKind.NOT_FOUND.name()));
    }

    private static StatusRuntimeException status(Code code, String message, Fault.Builder details) {
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(code.value())
                .setMessage(beginning(message))
                .addDetails(Any.pack(details.build()))
                .build());
    }

    private static String beginning(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, 0, Math.min(bytes.length, TEXT_BYTES_MAX), StandardCharsets.UTF_8);
    }

    private static Code code(Refusal refusal) {
        return switch (refusal.reason()) {
            case UNAUTHENTICATED -> Code.UNAUTHENTICATED;
            case FORBIDDEN -> Code.PERMISSION_DENIED;
            case UNSUPPORTED -> Code.UNIMPLEMENTED;
            case MALFORMED, TOO_SLOW, TOO_LARGE, BUSY -> code(refusal.kind());
        };
    }

    private static Code code(FaultKind kind) {
        return switch (kind) {
            case INVALID -> Code.INVALID_ARGUMENT;
            case NOT_FOUND, GONE -> Code.NOT_FOUND;
            case EXISTS -> Code.ALREADY_EXISTS;
            case CONFLICT -> Code.ABORTED;
            case REFUSED -> Code.FAILED_PRECONDITION;
            case TOO_LARGE -> Code.RESOURCE_EXHAUSTED;
            case TRY_AGAIN -> Code.UNAVAILABLE;
            case OUTCOME_UNKNOWN -> Code.DEADLINE_EXCEEDED;
            case DAMAGED -> Code.DATA_LOSS;
            case STORE, INTERNAL -> Code.INTERNAL;
        };
    }

    private static Fault.Builder details(Throwable fault) {
        Fault.Builder details = Fault.newBuilder();
        if (fault instanceof ConfigException known
                && known.path() != null
                && beginning(known.path()).equals(known.path())) {
            details.setPath(known.path());
        }
        if (fault instanceof UnknownCommitException unknown) {
            details.setTransaction(unknown.transactionId().toString());
        } else if (fault instanceof MergeConflictException conflict) {
            details.addAllConflicts(first(
                    TreeMessages.conflicts(conflict.conflicts()),
                    whole -> whole.toBuilder()
                            .clearBase()
                            .clearOurs()
                            .clearTheirs()
                            .clearBaseValue()
                            .clearOursValue()
                            .clearTheirsValue()
                            .build()));
        } else if (fault instanceof RuleViolationException refused) {
            details.setViolationCount(refused.violationCount())
                    .setRemedy(refused.remedy())
                    .addAllViolations(first(
                            refused.violations().stream().map(TreeMessages::violation),
                            whole -> whole.toBuilder()
                                    .setMessage(beginning(whole.getMessage()))
                                    .clearValue()
                                    .build()));
        } else if (fault instanceof AdviceException stopped) {
            details.addAllAdvice(first(
                    stopped.advice().stream()
                            .map(each -> RecordMessages.filled(TreeProtos.Advice.newBuilder(), each)
                                    .build()),
                    whole -> whole.toBuilder()
                            .setPlace(beginning(whole.getPlace()))
                            .setText(beginning(whole.getText()))
                            .build()));
        } else if (fault instanceof UnexpectedChangeException unexpected) {
            CommitResult present = TreeMessages.result(Outcome.previewed(unexpected.preview(), PRESENT_CHANGES_MAX));
            List<SchemaChange> ofSchema = first(
                    present.getSchemaChangesList().stream(),
                    whole -> whole.toBuilder()
                            .setText(beginning(whole.getText()))
                            .build());
            details.getPresentBuilder()
                    .setOutcome(present.getOutcome())
                    .setChangeId(present.getChangeId())
                    .setChangeCount(present.getChangeCount())
                    .setViolationCount(present.getViolationCount())
                    .addAllSchemaChanges(ofSchema)
                    .addAllChanges(first(
                            present.getChangesList().stream(),
                            whole ->
                                    whole.toBuilder().clearBefore().clearAfter().build(),
                            ofSchema.stream()
                                    .mapToInt(Message::getSerializedSize)
                                    .sum()));
        }
        return details;
    }

    /** Returns the first messages that have room in a status; shortened where the whole would not. */
    private static <M extends Message> List<M> first(Stream<M> all, UnaryOperator<M> shorten) {
        return first(all, shorten, 0);
    }

    private static <M extends Message> List<M> first(Stream<M> all, UnaryOperator<M> shorten, int usedBytes) {
        List<M> first = new ArrayList<>();
        int size = usedBytes;
        for (M whole : (Iterable<M>) all::iterator) {
            M sent = size + whole.getSerializedSize() <= LIST_BYTES_MAX ? whole : shorten.apply(whole);
            size += sent.getSerializedSize();
            if (size > LIST_BYTES_MAX) {
                break;
            }
            first.add(sent);
        }
        return first;
    }
}
