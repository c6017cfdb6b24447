package io.revtree.service.operation;

import static io.revtree.service.bind.Adapter.CHANGE_LIMIT;
import static io.revtree.service.bind.Adapter.NO_PROTO;

import io.revtree.ChangeId;
import io.revtree.service.bind.Bind;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters that all requests for a commit share, as HTTP and gRPC spell the {@link WriteOptions}. */
public record WriteParameters(
        @Nullable String branch,
        @Nullable String message,
        boolean dryRun,
        @Nullable ChangeId expect,
        List<String> take,
        @Nullable String onto,
        @Bind(NO_PROTO) boolean inAdvance,
        @Bind(CHANGE_LIMIT) int changes,
        @Bind(NO_PROTO) @Nullable String result,
        boolean ignoreRules,
        boolean keepViolations,
        @Nullable Duration confirmWithin,
        @Nullable String confirmWhenApplied,
        boolean propose,
        boolean override,
        List<String> failOn) {

    /** Returns the parameters of a client. They lack the message and the decisions, which can be too long for a URL. */
    public static WriteParameters of(String branch, WriteOptions options, int changes) {
        Choices choices = options.choices();
        Deadline deadline = options.deadline();
        return new WriteParameters(
                branch,
                null,
                options.isDryRun(),
                options.expect(),
                choices.take(),
                choices.onto(),
                choices.isInAdvance(),
                changes,
                options.result(),
                options.ignoresRules(),
                options.keepsViolations(),
                deadline == null ? null : deadline.within(),
                deadline == null ? null : deadline.reconciler(),
                options.passage() == Passage.PROPOSAL,
                options.passage() == Passage.OVERRIDE,
                AdviceCode.names(options.failOn()));
    }

    /**
     * Returns the options of the write.
     *
     * @param bodyMessage the message in the body of the request; null for none
     * @param decisions the decisions in that body
     * @param isPlan whether the write is a dry run, whatever its parameters say
     */
    public WriteOptions options(@Nullable String bodyMessage, List<Choices.Decision> decisions, boolean isPlan) {
        return new WriteOptions(
                bodyMessage == null ? message : bodyMessage,
                dryRun || isPlan,
                expect,
                new Choices(take, decisions, onto, inAdvance),
                changes,
                result,
                ignoreRules,
                keepViolations,
                WriteOptions.deadlineOf(confirmWithin, confirmWhenApplied),
                Passage.of(override, propose),
                AdviceCode.parse(failOn),
                WriteInput.NONE);
    }
}
