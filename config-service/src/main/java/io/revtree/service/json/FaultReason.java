package io.revtree.service.json;

import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigException;
import io.revtree.ContentionException;
import io.revtree.DeadlineException;
import io.revtree.DuplicateKeyException;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.RejectedChangeException;
import io.revtree.RevisionNotFoundException;
import io.revtree.RuleViolationException;
import io.revtree.SchemaMismatchException;
import io.revtree.ShiftedElementException;
import io.revtree.TypeMismatchException;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.fault.KeyChangeException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.fault.ReadOnlyFieldException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The member {@code reason} of a fault's JSON. It is finer than the {@link FaultKind}, so that a client can throw the
 * exception that the service has thrown.
 */
public enum FaultReason {
    MALFORMED(RequestException.Reason.MALFORMED),
    UNFIT(RequestException.Reason.UNFIT),
    CONDITION_FAILED(RequestException.Reason.CONDITION_FAILED),
    NOTHING_TO_UNDO(RequestException.Reason.NOTHING_TO_UNDO),
    FORBIDDEN(RequestException.Reason.FORBIDDEN),
    PROTECTED(RequestException.Reason.PROTECTED),
    HIDDEN_CONFLICT(RequestException.Reason.HIDDEN_CONFLICT),

    PROPOSAL_CONFLICT(RequestException.Reason.PROPOSAL_CONFLICT),
    NO_SUCH_NODE(NodeNotFoundException.class, NodeNotFoundException::new),
    NOT_A_CONTAINER(NotAContainerException.class, NotAContainerException::new),
    TYPE_MISMATCH(TypeMismatchException.class, TypeMismatchException::new),
    INVALID_PATH(InvalidPathException.class, InvalidPathException::new),
    DUPLICATE_KEY(DuplicateKeyException.class, DuplicateKeyException::new),
    KEY_CHANGED(KeyChangeException.class, KeyChangeException::new),
    READ_ONLY(ReadOnlyFieldException.class, ReadOnlyFieldException::new),
    REJECTED(RejectedChangeException.class, RejectedChangeException::new),
    LIMIT_EXCEEDED(LimitExceededException.class, LimitExceededException::new),

    NO_SUCH_REVISION(RevisionNotFoundException.class, (path, problem) -> new RevisionNotFoundException(problem)),
    PRUNED(PrunedRevisionException.class, (path, problem) -> new PrunedRevisionException(problem)),
    NO_COMMON_ANCESTOR(NoCommonAncestorException.class, (path, problem) -> new NoCommonAncestorException(problem)),
    INVALID_NAME(InvalidNameException.class, (path, problem) -> new InvalidNameException(problem)),
    SCHEMA_MISMATCH(SchemaMismatchException.class, (path, problem) -> new SchemaMismatchException(problem)),
    CONTENTION(ContentionException.class, (path, problem) -> new ContentionException(problem)),
    WITHDRAWN(CommitWithdrawnException.class, (path, problem) -> new CommitWithdrawnException(problem)),
    UNREADABLE(UnreadableTreeException.class, (path, problem) -> new UnreadableTreeException(problem)),
    DAMAGED(
            CorruptObjectException.class,
            (path, problem) -> path.isEmpty()
                    ? new CorruptObjectException(problem)
                    : new CorruptObjectException(path, new CorruptObjectException(problem))),

    NO_SUCH_RECONCILER_OR_TARGET(ReconcilerException.class, FaultKind.NOT_FOUND, ReconcilerException::new),
    RECONCILER_CONFLICT(ReconcilerException.class, FaultKind.CONFLICT, ReconcilerException::new),
    NO_DEADLINE(DeadlineException.class, FaultKind.NOT_FOUND, DeadlineException::new),
    DEADLINE_CONFLICT(DeadlineException.class, FaultKind.CONFLICT, DeadlineException::new),
    INVALID_DEADLINE(DeadlineException.class, FaultKind.INVALID, DeadlineException::new),

    // These have further members.
    CONFLICTS(MergeConflictException.class),
    SHIFTED_ELEMENT(ShiftedElementException.class),
    VIOLATIONS(RuleViolationException.class),
    ADVICE(AdviceException.class),
    UNEXPECTED_CHANGE(UnexpectedChangeException.class);

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Predicate<Throwable> test;

    @SuppressWarnings("ImmutableEnumChecker")
    private final BiFunction<String, String, ConfigException> create;

    FaultReason(RequestException.Reason reason) {
        this.test = fault -> fault instanceof RequestException refused && refused.reason() == reason;
        this.create = (path, problem) -> new RequestException(reason, problem);
    }

    FaultReason(
            Class<? extends ConfigException> type,
            FaultKind kind,
            BiFunction<FaultKind, String, ConfigException> create) {
        this.test = fault -> type.isInstance(fault) && FaultKind.of(fault) == kind;
        this.create = (path, problem) -> create.apply(kind, problem);
    }

    FaultReason(Class<? extends ConfigException> type, BiFunction<String, String, ConfigException> create) {
        this.test = fault -> fault.getClass() == type;
        this.create = create;
    }

    FaultReason(Class<? extends ConfigException> type) {
        this(type, (path, problem) -> RequestException.unfit(path.isEmpty() ? problem : path + ": " + problem));
    }

    /** Returns the reason of a fault; null if its kind says all. */
    public static @Nullable FaultReason of(Throwable fault) {
        return Arrays.stream(values())
                .filter(reason -> reason.test.test(fault))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the exception with this reason. One that needs further members becomes a {@link RequestException}.
     *
     * @param path the {@link ConfigException#path() path} of the exception; null if it has none
     * @param message its whole message
     */
    public ConfigException exception(@Nullable String path, String message) {
        return create.apply(path == null ? "" : path, RequestException.problemIn(message, path));
    }
}
