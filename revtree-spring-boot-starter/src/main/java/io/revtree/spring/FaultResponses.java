package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.SchemaMismatchException;
import io.revtree.UnexpectedChangeException;
import io.revtree.UnknownCommitException;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.WebRequest;

/**
 * Exception handler that turns Revtree's exceptions into HTTP problem details (RFC 9457). The status follows from the
 * {@link FaultKind}. Faults of the store are logged, and clients do not see their messages.
 *
 * <p>It has no order, so that it comes after the advices of the application.
 */
@RestControllerAdvice
class FaultResponses {

    private static final Logger LOG = LoggerFactory.getLogger(FaultResponses.class);
    private static final int SERVER_ERROR = 500;

    /** Exceptions that mean nothing but their cause. */
    private static final List<Class<? extends Exception>> CARRIERS =
            List.of(HttpMessageNotReadableException.class, CompletionException.class, ExecutionException.class);

    /** Empty in a test of controllers that has no tree. */
    private final ObjectProvider<SchemaReadiness> readiness;

    FaultResponses(ObjectProvider<SchemaReadiness> readiness) {
        this.readiness = readiness;
    }

    @ExceptionHandler(ConfigException.class)
    ResponseEntity<ProblemDetail> answer(ConfigException fault, Exception thrown, WebRequest request) throws Exception {
        return reply(fault, thrown, request);
    }

    @ExceptionHandler(StoreException.class)
    ResponseEntity<ProblemDetail> answer(StoreException fault, Exception thrown, WebRequest request) throws Exception {
        return reply(fault, thrown, request);
    }

    /**
     * Answers with the first exception of Revtree among a thrown one and its causes. An exception of the application is thrown
     * again, and Spring goes on as if this class did not exist.
     */
    @SuppressWarnings("ReferenceEquality") // the fault is the thrown exception itself, or one of its causes
    private ResponseEntity<ProblemDetail> reply(RuntimeException fault, Exception thrown, WebRequest request)
            throws Exception {
        if (thrown != fault && CARRIERS.stream().noneMatch(carrier -> carrier.isInstance(thrown))) {
            throw thrown;
        }
        FaultKind kind = kind(fault);
        int status = status(kind, request.getHeader(HttpHeaders.IF_MATCH) != null);
        ProblemDetail problem = ProblemDetail.forStatus(status);
        problem.setProperty("kind", kind.name());
        if (status < SERVER_ERROR) {
            problem.setDetail(fault.getMessage());
        } else {
            LOG.warn("{} {}", status, request.getDescription(false), fault);
        }
        if (fault instanceof ConfigException known && known.path() != null) {
            problem.setProperty("path", known.path());
        }
        if (fault instanceof MergeConflictException conflict) {
            problem.setProperty("conflicts", conflict.conflicts());
        }
        if (fault instanceof RuleViolationException refusal) {
            problem.setProperty("violations", refusal.violations());
            problem.setProperty("violationCount", refusal.violationCount());
        }
        if (fault instanceof UnexpectedChangeException unexpected) {
            problem.setProperty("preview", unexpected.preview());
        }
        if (fault instanceof UnknownCommitException unknown) {
            problem.setProperty("transaction", unknown.transactionId().toString());
        }
        ResponseEntity.BodyBuilder answer =
                ResponseEntity.status(HttpStatusCode.valueOf(status)).contentType(MediaType.APPLICATION_PROBLEM_JSON);
        if (kind == FaultKind.TRY_AGAIN) {
            answer.header(HttpHeaders.RETRY_AFTER, "1");
        }
        return answer.body(problem);
    }

    /** A request to an outdated instance is not invalid: it can succeed at another instance. */
    private FaultKind kind(RuntimeException fault) {
        boolean isOutdated = fault instanceof SchemaMismatchException
                && readiness.stream().anyMatch(SchemaReadiness::refuseTrafficIfOutdated);
        return isOutdated ? FaultKind.TRY_AGAIN : FaultKind.of(fault);
    }

    private static int status(FaultKind kind, boolean conditional) {
        return switch (kind) {
            case INVALID -> 400;
            case NOT_FOUND -> 404;
            case EXISTS -> 409;
            case CONFLICT -> conditional ? 412 : 409;
            case GONE -> 410;
            case TOO_LARGE -> 413;
            case REFUSED -> 422;
            case TRY_AGAIN -> 503;
            case OUTCOME_UNKNOWN -> 504;
            default -> SERVER_ERROR;
        };
    }
}
