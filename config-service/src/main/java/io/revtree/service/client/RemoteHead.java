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
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/** The newest state of a served branch, and the writes to that branch. Thread-safe. */
final class RemoteHead extends RemoteState implements TreeHead {

    private final String branch;
    private final WriteRequests requests;

    /** @param state an answer of {@code /v1/state} for the branch */
    RemoteHead(Connection connection, Answers answers, JsonObject state, String branch, WriteRequests requests) {
        super(connection, answers, state);
        this.branch = branch;
        this.requests = requests;
    }

    @Override
    public String branch() {
        return branch;
    }

    @Override
    public Outcome write(Write write, WriteOptions options) {
        return connection.json(requests.of(write, options, branch), answer -> outcome(answer, options));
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
                requests.of(route, folder, how, options, branch),
                answer -> new FolderOutcome(outcome(answer, options), answers.read(FolderReport.class, answer)));
    }

    @Override
    public SchemaOutcome changeSchema(SchemaWrite write, WriteOptions options, LongConsumer progress) {
        return connection.json(
                requests.of(write, options, branch),
                answer -> new SchemaOutcome(
                        answers.read(Outcome.class, answer),
                        answers.schemas().named(answer),
                        answers.read(SchemaReport.class, answer)));
    }

    private Outcome outcome(JsonObject answer, WriteOptions options) {
        return Answers.shortened(answers.read(Outcome.class, answer), options.changesMax());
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
