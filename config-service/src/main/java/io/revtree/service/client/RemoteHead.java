package io.revtree.service.client;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.SchemaReport;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Advice;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/** The newest state of a served branch, and the writes to that branch. Thread-safe. */
final class RemoteHead extends RemoteState implements TreeHead {

    private final String branch;
    private final WriteRequests requests;

    /** False for a server of 0.5 or earlier, which refuses the member {@code input}. */
    private final boolean givesAdvice;

    /** @param state an answer of {@code /v1/state} for the branch */
    RemoteHead(Connection connection, Answers answers, JsonObject state, String branch, WriteRequests requests) {
        super(connection, answers, state);
        this.branch = branch;
        this.requests = requests;
        this.givesAdvice = state.has("gives_advice");
    }

    @Override
    public String branch() {
        return branch;
    }

    @Override
    public Outcome write(Write write, WriteOptions options) {
        return connection.json(requests.of(write, sent(options), branch), answer -> outcome(answer, options));
    }

    @Override
    public FolderOutcome apply(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress) {
        return send("apply", folder, how, options);
    }

    @Override
    public FolderOutcome plan(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress) {
        return send("plan", folder, how, options);
    }

    private FolderOutcome send(String route, Folder folder, ApplyOptions how, WriteOptions options) {
        return connection.json(
                requests.of(route, folder, how, sent(options), branch),
                answer -> new FolderOutcome(outcome(answer, options), answers.read(FolderReport.class, answer)));
    }

    @Override
    public SchemaOutcome changeSchema(SchemaWrite write, WriteOptions options, LongConsumer progress) {
        return connection.json(
                requests.of(write, sent(options), branch),
                answer -> new SchemaOutcome(
                        advised(answer, options),
                        answers.schemas().named(answer),
                        answers.read(SchemaReport.class, answer)));
    }

    private WriteOptions sent(WriteOptions options) {
        if (!givesAdvice && !options.failOn().isEmpty()) {
            throw RequestException.unfit(
                    "the server gives no advice to fail on, so nothing was committed; upgrade it to 0.6,"
                            + " or leave out --fail-on and REVTREE_FAIL_ON");
        }
        return givesAdvice ? options : options.readFrom(WriteInput.NONE);
    }

    private Outcome outcome(JsonObject answer, WriteOptions options) {
        return Answers.shortened(advised(answer, options), options.changesMax());
    }

    /** The warnings of an earlier server have no codes. */
    private Outcome advised(JsonObject answer, WriteOptions options) {
        Outcome outcome = answers.read(Outcome.class, answer);
        if (givesAdvice) {
            return outcome;
        }
        List<String> warnings = answer.has("warnings") ? Answers.texts(answer, "warnings") : List.of();
        return Answers.withReliance(outcome)
                .advising(options.input().advice())
                .advising(warnings.stream()
                        .map(text -> new Advice("", "", text, null))
                        .toList());
    }

    @Override
    public String seal(String path, FieldPath field, ByteString plain) {
        return connection.json(
                new ApiRequest("POST", "/v1/seal")
                        .with("path", path)
                        .with("field", field)
                        .with("branch", branch)
                        .harmlessBody(plain),
                answer -> Answers.text(answer, "sealed"));
    }

    @Override
    public int editsMax() {
        return Write.EDITS_MAX;
    }
}
