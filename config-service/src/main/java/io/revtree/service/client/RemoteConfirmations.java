package io.revtree.service.client;

import com.google.gson.JsonObject;
import io.revtree.CommitId;
import io.revtree.service.json.DeadlineJson;
import io.revtree.status.Confirmations;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The waiting commits of a server's tree, read from the JSON of {@link DeadlineJson}. The caller is the token's owner. Thread-safe. */
record RemoteConfirmations(Connection connection) implements Confirmations {

    @Override
    public List<DeadlineStatus> unconfirmed() {
        return connection.json(
                ApiRequest.get("/v1/unconfirmed"), answer -> Answers.list(answer, "items", RemoteConfirmations::read));
    }

    @Override
    public DeadlineStatus status(@Nullable String revision) {
        return send(ApiRequest.get("/v1/deadline"), revision);
    }

    @Override
    public DeadlineStatus confirm(@Nullable String revision) {
        return send(new ApiRequest("POST", "/v1/confirm"), revision);
    }

    @Override
    public DeadlineStatus extend(@Nullable String revision, Duration more) {
        return send(new ApiRequest("POST", "/v1/extend").with("by", parameter(more)), revision);
    }

    @Override
    public DeadlineStatus rollback(@Nullable String revision) {
        return send(new ApiRequest("POST", "/v1/rollback"), revision);
    }

    /** Leaves the work to the server, which does it all the time. */
    @Override
    public List<DeadlineStatus> settle() {
        return List.of();
    }

    /** Names the server, which keeps the deadlines of all commits that it makes. */
    @Override
    public String keeper() {
        return "the server";
    }

    private DeadlineStatus send(ApiRequest request, @Nullable String revision) {
        return connection.json(request.with("rev", revision), RemoteConfirmations::read);
    }

    /** Adds the parameters of a deadline to a request, unless it is null. */
    static ApiRequest with(ApiRequest request, @Nullable Deadline deadline) {
        return deadline == null
                ? request
                : request.with("confirm_within", parameter(deadline.within()))
                        .with("confirm_when_applied", deadline.reconciler());
    }

    /** Returns a time as the value of a parameter, in whole seconds. */
    private static String parameter(Duration time) {
        return time.toSeconds() + "s";
    }

    static DeadlineStatus read(JsonObject status) {
        return new DeadlineStatus(
                CommitId.parse(Answers.text(status, "commit")),
                Answers.text(status, "branch"),
                Answers.text(status, "author"),
                Answers.text(status, "subject"),
                DeadlineStatus.State.valueOf(Answers.text(status, "state")),
                Instant.parse(Answers.text(status, "deadline")),
                Duration.ofMillis(Math.round(Answers.member(status, "left").getAsDouble() * 1_000)),
                Answers.textOrNull(status, "reconciler"),
                Answers.textOrNull(status, "reason"),
                status.has("result") ? CommitId.parse(Answers.text(status, "result")) : null,
                Answers.textOrNull(status, "problem"));
    }
}
