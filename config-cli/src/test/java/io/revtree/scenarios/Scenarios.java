package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Ref.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ListAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The words in which scenarios are written. Each runs at every {@link Door}, as anna, on a new copy of the tree in {@code start.yaml}. */
abstract class Scenarios {

    static final String API = "/services/api";
    static final String DB = "/services/db";
    static final String WEB = "/services/web";

    static final String NO_CHECKS = "the shell opens the store itself, without the checks of a program";

    @RegisterExtension
    static final Stages STAGES = new Stages();

    Stage stage;
    Door door;

    @BeforeEach
    void enter(Door.Kind kind) {
        stage = STAGES.next(UnaryOperator.identity());
        door = stage.door(kind, "anna");
    }

    Door as(String caller) {
        return stage.door(door.kind(), caller);
    }

    /** Makes a commit, and returns its id. */
    String commit(Write write) {
        Outcome outcome = door.write(write);
        assertThat(outcome.kind()).as("%s", write).isEqualTo(Outcome.Kind.COMMITTED);
        assertThat(outcome.id()).matches("[0-9a-f]{64}");
        return outcome.id();
    }

    String changeId(Write write) {
        return door.write(write.dryRun()).id();
    }

    List<String> find(String... values) {
        return door.find("/services/*", "main", values);
    }

    JsonElement field(String path, String name) {
        return door.get(path).getAsJsonObject().get(name);
    }

    List<String> lastChanges() {
        return door.diff("main~1", "main", "/");
    }

    void assertNothingIsCommitted() {
        assertThat(door.refs(BRANCH)).containsEntry("main", "admin: start");
    }

    /** Makes a dry run, and returns an assertion about its lines. */
    ListAssert<String> assertPreview(Write write) {
        Outcome outcome = door.write(write.dryRun());
        assertThat(outcome.kind()).isEqualTo(Outcome.Kind.PREVIEWED);
        return assertThat(outcome.lines());
    }

    ListAssert<String> assertRefused(Fault fault, Write write, String... words) {
        return assertRefused(fault, () -> door.write(write), words);
    }

    /** Checks the signal of a fault and some words of its message, and returns an assertion about its lines. */
    ListAssert<String> assertRefused(Fault fault, ThrowingCallable request, String... words) {
        Refusal refusal = catchThrowableOfType(Refusal.class, request);
        assertThat(refusal).as("%s with %s", fault, List.of(words)).isNotNull();
        assertThat(refusal.signal).as(refusal.getMessage()).isEqualTo(fault.signalAt(door.kind()));
        List.of(words).forEach(word -> assertThat(refusal.getMessage()).contains(word));
        return assertThat(refusal.lines);
    }

    static JsonElement json(String text) {
        return JsonParser.parseString(text);
    }

    static <T> CompletableFuture<T> inBackground(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, work -> new Thread(work).start());
    }
}
