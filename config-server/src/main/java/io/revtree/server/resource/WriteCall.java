package io.revtree.server.resource;

import io.revtree.Commit;
import io.revtree.MergeChoice;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Problem;
import io.revtree.server.http.Reply;
import io.revtree.service.EmptyLists;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.bind.RecordType;
import io.revtree.service.json.InputJson;
import io.revtree.service.operation.WriteParameters;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.summary.Summary;
import io.revtree.service.value.SourceMap;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A request for one commit: the parameters that all writes share, and their answer. Used by one thread. */
final class WriteCall {

    private final HttpCall call;
    private @Nullable String message;
    private List<Choices.Decision> decisions = List.of();
    private boolean isAlwaysDryRun;
    private WriteInput input = WriteInput.NONE;

    WriteCall(HttpCall call) {
        this.call = call;
        this.message = call.parameters().text("message");
    }

    /**
     * Reads how the caller decides conflicts, for writes that can have some.
     *
     * @param body has the members {@code message}, {@code decisions} and {@code input}, which can be too long for a URL
     */
    WriteCall deciding(@Nullable JsonPart body) {
        JsonPart text = body == null ? null : body.member("message");
        if (text != null) {
            if (message != null && !message.equals(text.text())) {
                throw text.refusal("the parameter message has another text; give one of them");
            }
            message = text.text();
        }
        input = body == null ? input : InputJson.read(body);
        JsonPart decided = body == null ? null : body.member("decisions");
        if (decided != null) {
            decisions = decided.items().stream().map(WriteCall::decision).toList();
        }
        return this;
    }

    private static Choices.Decision decision(JsonPart decision) {
        decision.refuseOthers("path", "field", "side");
        JsonPart field = decision.member("field");
        JsonPart side = decision.required("side");
        return new Choices.Decision(
                decision.required("path").text(),
                field == null ? "" : field.text(),
                switch (side.text()) {
                    case "ours" -> MergeChoice.OURS;
                    case "theirs" -> MergeChoice.THEIRS;
                    default -> throw side.refusal("write ours for the branch, or theirs for the request");
                });
    }

    /** Takes the texts from which the nodes of the write were read. */
    WriteCall readFrom(List<SourceMap> texts) {
        input = input.with(EmptyLists.inTexts(texts.stream(), call.head().schema()));
        return this;
    }

    /** Makes the write a dry run, whatever its parameters say. */
    WriteCall previewing() {
        isAlwaysDryRun = true;
        return this;
    }

    /** Makes the commit, and answers with its outcome. */
    Reply reply(Write write) {
        return reply(write, (outcome, reply) -> reply);
    }

    /**
     * Makes the commit, and answers with its outcome.
     *
     * @param committed completes the answer if the branch has moved. It reads nothing from the store, which could fail
     */
    Reply reply(Write write, BiFunction<Outcome, Reply, Reply> committed) {
        boolean isSummarized = call.parameters().flag("summary");
        return answer((head, options) -> {
            if (isSummarized) {
                return summarized(head, write, options);
            }
            Outcome outcome = head.write(write, options);
            Reply reply = Reply.object(out -> call.json().members(out, outcome));
            Commit commit = outcome.commit();
            // A proposal has created nothing on the branch yet.
            return commit == null || outcome.proposal() != null
                    ? reply
                    : committed.apply(outcome, reply.showing(commit));
        });
    }

    private Reply summarized(TreeHead head, Write write, WriteOptions options) {
        if (!options.isDryRun()) {
            throw HttpFault.badRequest("summary describes a change before it is made; give dry_run too");
        }
        Outcome outcome = head.write(write, options.showing(Math.max(options.changesMax(), ChangeSummary.CHANGES_MAX)));
        FirstChanges changes = outcome.changes();
        ChangeSummary summary = ChangeSummary.of(call.tree(), changes);
        return Reply.object(out -> {
            call.json().members(out, outcome.showing(changes.page(0, options.changesMax())));
            if (summary != null) {
                call.json().member(out, "summary", Summary.of(summary, 0));
            }
        });
    }

    /** Reads and checks the options, and passes them to a function that writes and answers. */
    Reply answer(BiFunction<TreeHead, WriteOptions, Reply> write) {
        Parameters parameters = call.parameters();
        WriteOptions options = RecordType.create(WriteParameters.class, parameters::value)
                .options(message, decisions, isAlwaysDryRun)
                .readFrom(input);
        call.caller().requireRoleFor(options);
        TreeHead head = call.head();
        parameters.refuseOthers();
        try {
            return write.apply(head, options);
        } catch (UnexpectedChangeException e) {
            return Problem.of(e, call.json(), options.changesMax());
        }
    }
}
