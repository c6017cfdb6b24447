package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The notes that an unsuccessful call of a program leaves for the next one. */
@Tag("ci")
class CallNotesTest extends ReconciledLab {

    /** A script that records its input, and runs the next line of the file {@code lines}. */
    private static final String NEXT_LINE =
            "cat >input; n=$(($(wc -l <calls) + 1)); cat input >>calls; eval \"$(sed -n ${n}p lines)\"";

    private static final String REFUSE = "echo 'revtree-note: owed'; exit 65";

    @BeforeEach
    void keepOneSwitch() {
        cli.run("rm", "/switches/b").commit();
        cli.file("calls", "");
    }

    private RunningCommand reconcile(String options, String... lines) {
        cli.file("lines", String.join("\n", lines));
        return start("/switches/*", NEXT_LINE, ("--backoff 1s,1s --absent-exit 69 " + options).split(" "));
    }

    private String status() {
        return cli.run("status", "--pending").out();
    }

    private void awaitRefusal(RunningCommand push) {
        push.await(() -> status().contains("exit code 65"));
    }

    /** Returns the member {@code note} of each call as JSON, or a dash for none. */
    private List<String> notes() {
        return calls().stream().map(CallNotesTest::note).toList();
    }

    private static String note(JsonObject call) {
        return call.has("note") ? call.get("note").toString() : "-";
    }

    @Test
    void eachCallGetsTheLastNoteUntilASuccess() {
        try (RunningCommand push = reconcile(
                "--timeout 5s",
                "echo 'revtree-note: early'; echo 'revtree-note: one'; printf 'revtree-note: cut'; exit 1",
                "echo 'revtree-note: two'; exec sleep 60",
                "echo 'revtree-note:'; exit 1",
                "exit 1",
                "echo 'revtree-note: for the log'")) {
            awaitArrival(push);
            cli.run("retry", "push", "/switches/a");
            push.await(() -> calls().size() == 6);
            assertThat(push.printed()).contains("/switches/a notes: for the log");
        }

        assertThat(notes()).containsExactly("-", "\"one\"", "\"two\"", "\"\"", "null", "-");
    }

    @Test
    void aNoteOutlastsARevertAnAbsenceAndItsInstance() {
        try (RunningCommand push = reconcile("", "", "echo reason; " + REFUSE)) {
            awaitArrival(push);
            cli.run("set", "/switches/a", "profile=guest").commit();
            awaitRefusal(push);
            assertThat(status()).contains("exit code 65: reason").doesNotContain("owed");
        }
        cli.run("revert", "main").commit();
        try (RunningCommand push = reconcile("", "", "", "exit 69")) {
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("-", "-", "\"owed\"", "\"owed\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"correct-horse", "$(seq -s, 1000)"})
    void aNoteWithASecretOrOfGreatLengthIsMissing(String text) {
        cli.run("set", "/switches/a", "password=correct-horse").commit();

        try (RunningCommand push =
                reconcile("--key-file " + key(), "echo revtree-note: a; echo revtree-note: " + text + "; exit 1")) {
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("-", "null");
    }

    @Test
    void aCallThatNeverStartsItsProgramMissesNoNote() {
        cli.run("set", "/switches/a", "password=correct-horse").commit();
        try (RunningCommand push = reconcile("")) {
            push.awaitPrinted("failed");
        }
        cli.run("retry", "push", "--all");

        try (RunningCommand push = reconcile("--key-file " + key())) {
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("\"\"");
    }

    @Test
    void aNewSecretRemovesTheNotes() {
        try (RunningCommand push = reconcile("--key-file " + key(), REFUSE)) {
            awaitRefusal(push);
            String schema = PROTO.replace("vlan = 2;", "vlan = 2; string psk = 3 [(revtree.secret) = true];");
            cli.run("schema", "--schema", cli.file("lab.proto", schema).toString());
            push.await(() -> status().contains("the text was removed"));
            cli.run("retry", "push", "--all");
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("-", "null");
    }

    @Test
    void theNewPathOfAMoveLearnsOfUnfinishedWorkOnly() {
        try (RunningCommand push = reconcile("", REFUSE)) {
            awaitRefusal(push);
            cli.run("mv", "/switches/a", "/switches/c");
            awaitArrival(push);
            cli.run("mv", "/switches/c", "/switches/d");
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("-", "\"owed\"", "null", "-", "-");
    }

    @Test
    void theSuccessorAtADeviceLearnsOfUnfinishedWork() {
        cli.run("branch", "replace");
        try (RunningCommand push = reconcile("--identity profile", REFUSE)) {
            awaitRefusal(push);
            cli.run("add", "/switches", "name=c", "profile=office", "--branch", "replace")
                    .commit();
            cli.run("rm", "/switches/a", "--branch", "replace").commit();
            cli.run("merge", "replace").commit();
            awaitArrival(push);
        }

        assertThat(notes()).containsExactly("-", "\"owed\"", "null");
    }

    @Test
    void aCopyDoesNotTrustItsNotes() {
        try (RunningCommand push = reconcile("", REFUSE)) {
            awaitRefusal(push);
        }
        String copy = "rocksdb:" + folder.resolve("copy");
        assertThat(cli.run("copy", "--from", "memory:" + folder.getFileName(), "--to", copy)
                        .code())
                .isZero();
        assertThat(cli.with("REVTREE_STORE", copy).run("resume", "push").code()).isZero();

        try (RunningCommand push = reconcile("")) {
            push.awaitPrinted("is applied");
        }

        assertThat(notes()).containsExactly("-", "null");
    }
}
