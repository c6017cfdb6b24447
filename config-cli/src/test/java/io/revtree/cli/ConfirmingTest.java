package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.confirm.ConfirmedCommit;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests commits with a deadline in the shell, on a store that several commands can write at once. */
@Tag("ci")
class ConfirmingTest {

    private static final String GUIDE = "guides/confirming.md";
    private static final String OLT = "/devices/olt-1";
    private static final String QUESTION = " to confirm, ";

    /** The commands with a dry run that make no commit on a branch, create the tree, or change its schema. */
    private static final Set<String> WITHOUT_DEADLINE =
            Set.of("init", "schema", "migrate", "rekey", "prune", "gc", "verify", "upgrade");

    @TempDir
    private Path folder;

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).with("REVTREE_STORE", url).initSmall();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private AskingCommand setVlan(boolean hasTerminal) throws IOException {
        return new AskingCommand(url, hasTerminal, "set", OLT, "vlan=7", "--confirm-within", "10m");
    }

    private String vlan() {
        return JsonParser.parseString(revtree.run("get", OLT).out())
                .getAsJsonObject()
                .get("vlan")
                .toString();
    }

    /** Removes a node with ten minutes to confirm, in a process that ends at once. */
    private String removed(String path, Duration ago) {
        try (ConfigRoot root = ConfigRoot.builder(store)
                .author("tester")
                .clock(Clock.offset(Clock.systemUTC(), ago.negated()))
                .load()) {
            root.with(CommitOptions.standard().confirmWithin(Duration.ofMinutes(10)))
                    .remove(path);
            return root.head().commit().id().toString();
        }
    }

    private String waiting(String path) {
        return removed(path, Duration.ZERO);
    }

    private String overdue(String path) {
        return removed(path, Duration.ofHours(1));
    }

    private boolean exists(String path) {
        return revtree.run("get", path).code() == 0;
    }

    private static Result ended(Result result, int code, String... told) {
        assertThat(result.code()).as("%s", result).isEqualTo(code);
        assertThat(result.err()).contains(told);
        return result;
    }

    private static String shortId(String id) {
        return id.substring(0, 12);
    }

    @Test
    void everyCommandThatCommitsTakesADeadline() {
        Set<String> uses = CommandModel.options();
        List<String> commands = uses.stream()
                .filter(use -> use.endsWith(" --dry-run") || use.endsWith(" -m"))
                .map(use -> use.substring(0, use.indexOf(' ')))
                .filter(command -> !List.of("plan", "reject").contains(command))
                .distinct()
                .toList();
        assertThat(commands).contains("set", "edit", "merge", "init").allSatisfy(command -> {
            for (String option : List.of("--confirm-within", "--confirm-when-applied", "--detach")) {
                assertThat(uses.contains(command + " " + option))
                        .as("%s %s", command, option)
                        .isEqualTo(!WITHOUT_DEADLINE.contains(command));
            }
        });
    }

    @Test
    void wrongOptionsCommitNothing() {
        revtree.run("set", OLT, "vlan=7", "--detach").fails(2, "--detach needs", "--confirm-within");
        revtree.run("edit", OLT, "--confirm-when-applied", "push").fails(2, "--confirm-when-applied needs");
        for (String time : List.of("10", "0s", "-1m", "25h", "", "999999999999999999d")) {
            revtree.run("set", OLT, "vlan=7", "--confirm-within=" + time).fails(2, "such as 10m, from 1s to 24h");
        }
        revtree.run("set", OLT, "vlan=7", "--confirm-within", "1m", "--confirm-when-applied", "push")
                .fails(1, "push");
        revtree.run("confirm", "--extend", "0s").fails(2, "from 1s to 24h");
        revtree.run("unconfirmed", "--wait").fails(2, "needs the id");
        assertThat(vlan()).isEqualTo("5");
    }

    @Test
    void nothingWaitsIfNothingChanged() {
        revtree.run("set", OLT, "vlan=5", "--confirm-within", "10m").isNote("nothing changed");
        assertThat(revtree.run("set", OLT, "vlan=7", "--confirm-within", "10m", "--dry-run")
                        .code())
                .isZero();
        revtree.run("unconfirmed").isNote("no commit waits for a confirmation");
    }

    @Test
    void onlyTheDigitsOfItsIdConfirmACommit() throws IOException {
        try (AskingCommand set = setVlan(true)) {
            set.type("\ny\nyes\nconfirm\nrevtree confirm");
            String id = set.commit();
            set.type(id.substring(0, 5));
            set.awaitTold(QUESTION, 7);
            assertThat(revtree.run("unconfirmed").lines()).hasSize(1);
            set.type(id.substring(0, 6));
            ended(set.end(), 0, "commit " + shortId(id) + " stays: confirmed by tester");
            assertThat(set.end().out()).isEqualTo(id + "\n");
        }
        assertThat(vlan()).isEqualTo("7");
    }

    @Test
    void theQuestionExtendsAndTakesBack() throws IOException {
        try (AskingCommand set = setVlan(true)) {
            set.type("extend soon\nextend 5h\nrollback");
            ended(set.end(), 1, "such as 10m", "\n5h", "was rolled back by tester in commit");
        }
        assertThat(vlan()).isEqualTo("5");
    }

    @Test
    void theWaitEndsWhenSomebodyElseConfirms() throws IOException {
        try (AskingCommand set = setVlan(false)) {
            set.type("rollback"); // the next line of a script
            String id = set.commit();
            ended(revtree.run("confirm", id, "--author", "anna"), 0, "confirmed by anna");
            assertThat(ended(set.end(), 0, "revtree confirm " + shortId(id), "confirmed by anna")
                            .err())
                    .doesNotContain(QUESTION);
        }
    }

    @Test
    void aCommitThatIsDecidedBeforeItsWriteReturnsAsksForNothing() {
        String id = waiting(OLT);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(InputStream.nullInputStream(), err, err, Map.of(), Duration.ofHours(1), true);
        try (ConfigRoot root = ConfigRoot.builder(store).author("anna").load()) {
            Outcome outcome = Outcome.committed(root.head().commit(), FirstChanges.NONE)
                    .waiting(root.confirmations().confirm(id));
            new ConfirmedCommit(new RootService(root, false), new StoreAddress(url), terminal, words -> words)
                    .make(() -> outcome, false, printed -> {});
        }
        assertThat(err.toString(UTF_8)).isEqualTo("revtree: commit " + shortId(id) + " stays: confirmed by anna\n");
    }

    @Test
    void ctrlCTakesTheCommitBack() throws IOException {
        try (AskingCommand set = setVlan(true)) {
            set.awaitTold(QUESTION, 1);
            set.interrupt();
            ended(set.end(), 1, "rolled back by tester");
        }
        assertThat(vlan()).isEqualTo("5");
    }

    @Test
    void aCommandWhoseStreamsAreClosedKeepsItsDeadline() throws IOException {
        InputStream in = InputStream.nullInputStream();
        OutputStream out = OutputStream.nullOutputStream();
        in.close();
        out.close();
        Terminal terminal = new Terminal(in, out, out, Map.of("REVTREE_STORE", url), Duration.ofHours(1), true);
        assertThat(Main.run(terminal, "set", OLT, "vlan=7", "--confirm-within", "1s"))
                .isEqualTo(1);
        assertThat(revtree.run("log", "-n", "1").succeeds().out()).contains("not confirmed within 1s");
        assertThat(vlan()).isEqualTo("5");
    }

    @Test
    void aLockedStoreIsAnsweredOnStdinAndCanStillBeListed() throws IOException {
        CommandLineRun local = new CommandLineRun(folder.resolve("local")).initSmall();
        local.run("set", OLT, "vlan=7", "--confirm-within", "10m", "--detach").fails(1, "one writer at a time");
        try (AskingCommand set =
                new AskingCommand("rocksdb:" + local.store(), false, "set", OLT, "vlan=7", "--confirm-within", "10m")) {
            String id = set.commit();
            assertThat(local.run("unconfirmed").lines())
                    .singleElement()
                    .asString()
                    .startsWith(shortId(id));
            set.type(id);
            ended(set.end(), 0, "only an answer here can confirm");
        }
    }

    @Test
    void detachingNeedsAKeeper() {
        String[] set = {"set", OLT, "vlan=7", "--confirm-within", "10m", "--detach"};
        revtree.run(set).fails(1, "--detach needs a process that keeps the deadline", "Nothing was committed");
        assertThat(vlan()).isEqualTo("5");
        try (ConfigRoot keeper = ConfigRoot.builder(store).keepDeadlines(true).load()) {
            RunningCommand.await(() -> keeper.confirmations().keeper() != null, () -> "the keeper has its lease");
            String id = ended(revtree.run(set), 0, "keeps the deadline").out().strip();
            assertThat(keeper.confirmations().status(id).hasEnded()).isFalse();
        }
    }

    @Test
    void aWaitingCommandWarnsIfItIsTheOnlyKeeper() throws IOException {
        String warning = "no server or reconciler keeps deadlines on this store";
        try (AskingCommand set = setVlan(true)) {
            set.type("rollback");
            ended(set.end(), 1, warning);
        }
        try (ConfigRoot keeper = ConfigRoot.builder(store).keepDeadlines(true).load()) {
            RunningCommand.await(() -> keeper.confirmations().keeper() != null, () -> "the keeper has its lease");
            try (AskingCommand set = setVlan(true)) {
                set.type("rollback");
                assertThat(ended(set.end(), 1, "was rolled back").err()).doesNotContain(warning);
            }
        }
    }

    @Test
    void aServerKeepsTheDeadlineAndAPipelineWaitsForTheOutcome() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            CommandLineRun client = served.client();
            Result set = client.run("set", OLT, "vlan=7", "--confirm-within", "10m");
            String stays = set.out().strip();
            ended(set, 0, "the server keeps the deadline", "revtree confirm " + shortId(stays));
            ended(client.run("confirm"), 0, "confirmed by anna");
            ended(client.run("unconfirmed", "--wait", stays), 0, "confirmed by anna");
            String goes = client.run("set", OLT, "vlan=8", "--confirm-within", "1s")
                    .out()
                    .strip();
            ended(client.run("unconfirmed", "--wait", goes), 1, "was rolled back", "not confirmed within 1s");
        }
    }

    @Test
    void eachKindOfCommitGetsItsDeadline() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            CommandLineRun client = served.client().with("EDITOR", "sed -i s/Faro/Porto/");
            client.run("branch", "other").succeeds();
            client.run("set", OLT, "vlan=7", "--branch", "other").commit();
            String file = client.file("olt.json", "{\"id\": \"olt-1\"}").toString();
            for (List<String> words : List.of(
                    List.of("edit", OLT),
                    List.of("import", file, OLT),
                    List.of("mv", OLT, "/devices/olt-2"),
                    List.of("undo", OLT),
                    List.of("cherry-pick", "other"))) {
                List<String> command = new ArrayList<>(words);
                command.add("--confirm-within=10m");
                ended(client.run(command.toArray(String[]::new)), 0, "the server keeps the deadline");
                ended(client.run("rollback"), 0, "was rolled back");
            }
            ended(client.run("merge", "other", "--confirm-within", "10m"), 0, "the server keeps the deadline");
            String merge = ended(client.run("confirm"), 0, "stays").out();
            assertThat(client.run("show", "main").out()).startsWith("commit " + merge);
        }
    }

    @Test
    void theExampleOfTheManualConfirmsOneCommitAndTakesOneBack() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            CommandLineRun client = served.client();
            client.run("add", "/devices", "id=olt-01", "vlan=5").commit();
            ShownSession.below(GUIDE, "## Command line").replay(client, identity());
            assertThat(client.run("get", "/devices/olt-01", "--field", "vlan").lines())
                    .containsExactly("7");
        }
    }

    @Test
    void theRollbackOfTheManualKeepsALaterValue() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            CommandLineRun client = served.client();
            client.run("add", "/devices", "id=olt-01", "vlan=5", "labels.site=Faro")
                    .commit();
            client.run("set", "/devices/olt-01", "vlan=7", "labels.site=Porto", "--confirm-within", "10m");
            ShownSession.below("reference/deadlines.md", "## Rollback").replay(client, identity());
            assertThat(client.run("get", "/devices/olt-01", "--format", "yaml").out())
                    .contains("vlan: 9", "site: Faro");
        }
    }

    @Test
    void aRepeatedWriteReliesOnTheWaitingCommit() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            CommandLineRun client = served.client();
            client.run("add", "/devices", "id=olt-01", "vlan=5").commit();
            client.run("set", "/devices/olt-01", "vlan=7", "--confirm-within", "10m");
            ended(
                    client.run("set", "/devices/olt-01", "vlan=7"),
                    0,
                    "nothing changed",
                    "[relies-on-unconfirmed]",
                    "revtree unconfirmed --wait ");
        }
    }

    @Test
    void rollbackPrintsItsCommitAndWhatStays() throws IOException {
        try (AskingCommand set =
                new AskingCommand(url, false, "set", OLT, "vlan=7", "labels.site=Porto", "--confirm-within", "10m")) {
            set.commit();
            revtree.run("set", OLT, "vlan=9").commit();
            Result rollback = ended(revtree.run("rollback"), 0, "was rolled back", OLT, "vlan");
            assertThat(revtree.run("log", "--long", "-n", "1").out())
                    .startsWith(rollback.out().strip() + "\t");
            ended(set.end(), 1, "rolled back by tester", OLT);
        }
        assertThat(revtree.run("get", OLT).out()).contains("Faro", "\"vlan\": 9");
    }

    @Test
    void theLoserIsToldWhatHappened() {
        String confirmed = waiting("/adapters/xgs");
        String takenBack = waiting(OLT);
        revtree.run("confirm").fails(1, shortId(confirmed), shortId(takenBack));
        revtree.run("branch", "other").succeeds();
        revtree.run("confirm", confirmed, "--branch", "other").fails(1, "is on the branch main");
        revtree.run("unconfirmed", "--branch", "other").isNote("no commit waits for a confirmation");
        ended(revtree.run("confirm", confirmed), 0, "stays");
        ended(revtree.run("rollback"), 0, shortId(takenBack));
        revtree.run("rollback", confirmed).fails(1, "confirmed by tester");
        revtree.run("confirm", takenBack).fails(1, "rolled back by tester");
        revtree.run("confirm", takenBack, "--extend", "1m").fails(1, "rolled back by tester");
    }

    @Test
    void theListHasTheTimeThatIsLeft() {
        String id = waiting(OLT);
        ended(revtree.run("confirm", "--extend", "5h"), 0, "will be rolled back in 5h");
        assertThat(revtree.run("unconfirmed").lines())
                .singleElement()
                .asString()
                .matches(shortId(id) + "\t5h\\w* left\tmain\ttester\t.*olt-1");
        JsonObject json = JsonParser.parseString(
                        revtree.run("unconfirmed", "--json").succeeds().out())
                .getAsJsonObject();
        assertThat(json.get("commit").getAsString()).isEqualTo(id);
        assertThat(json.get("left").getAsDouble()).isGreaterThan(5 * 3600);
        assertThat(revtree.run("__complete", "--", "words", "confirm", "").lines())
                .containsExactly(shortId(id));
        assertThat(revtree.onTerminal().run("unconfirmed", "--color=never").out())
                .matches("COMMIT {8}STATE +BRANCH  AUTHOR  MESSAGE\n" + shortId(id)
                        + "  5h\\w* left  main    tester  .*\n");
    }

    @Test
    void otherCommandsOnlySayThatACommitIsOverdue() {
        String id = overdue("/adapters/xgs");
        for (String command : List.of("get /", "set / name=x", "tag friday", "gc")) {
            assertThat(ended(revtree.run(command.split(" ", -1)), 0, shortId(id), "overdue", "revtree unconfirmed")
                            .err())
                    .hasLineCount(1);
        }
        revtree.run("__complete", "--", "words", "get", "/d").succeeds();
        assertThat(exists("/adapters/xgs")).isFalse();
        assertThat(ended(revtree.run("unconfirmed"), 0, "was rolled back").out())
                .startsWith(shortId(id) + "\toverdue");
        revtree.run("get", "/adapters/xgs").succeeds();
    }

    @Test
    void theRequestComesBeforeOverdueCommitsAreTakenBack() {
        String late = overdue(OLT);
        String other = overdue("/adapters/xgs");
        ended(revtree.run("confirm", late), 0, shortId(late) + " stays", shortId(other) + " was rolled back");
        assertThat(exists(OLT)).isFalse();
        assertThat(exists("/adapters/xgs")).isTrue();
    }

    @Test
    void overdueCommitsAreTakenBackAlsoIfTheRequestFails() {
        String id = overdue(OLT);
        ended(revtree.run("rollback", "main~1"), 1, shortId(id) + " was rolled back");
        assertThat(exists(OLT)).isTrue();
    }

    @Test
    void aWaitForAnOverdueCommitTakesItBack() {
        ended(revtree.run("unconfirmed", "--wait", overdue(OLT)), 1, "not confirmed within 10m");
        assertThat(exists(OLT)).isTrue();
    }

    @Test
    void aCopyHasNoDeadlinesAndNamesTheCommitsThatWaited() {
        String id = overdue(OLT);
        String other = "memory:" + UUID.randomUUID();
        try (KvStore copy = KvStores.open(other)) {
            Result copied = revtree.run("copy", "--from", url, "--to", other);
            assertThat(ended(copied, 0, shortId(id) + " on main was waiting").err())
                    .hasLineCount(1);
            assertThat(store.listRefs("").keySet()).anyMatch(ref -> ref.startsWith("tags/~deadline/"));
            assertThat(copy.listRefs("").keySet()).noneMatch(ref -> ref.contains("deadline"));
            revtree.run("unconfirmed", "--store", other).isNote("no commit waits for a confirmation");
            revtree.run("verify", "--store", other).succeeds();
        }
    }

    @Test
    void aRepairNeverBringsOldDeadlinesBack() {
        String id = overdue(OLT);
        String other = "memory:" + UUID.randomUUID();
        try (KvStore snapshot = KvStores.open(other);
                var blobs = store.scanBlobs()) {
            snapshot.writeBlobs(store.readBlobs(blobs.toList()));
            store.listRefs("")
                    .forEach((ref, value) -> assertThat(snapshot.compareAndSetRef(ref, null, value))
                            .isTrue());
            ended(revtree.run("confirm", id), 0, "stays");
            waiting("/adapters/xgs");
            String ref = "heads/~deadlines";
            assertThat(store.compareAndSetRef(ref, store.readRef(ref), new byte[] {1}))
                    .isTrue();
            revtree.run("get", "/").succeeds();
            assertThat(revtree.run("verify", "--repair-from", other).succeeds().out())
                    .contains(ref + " was deleted");
        }
        assertThat(store.listRefs("").keySet()).noneMatch(ref -> ref.contains("~deadline"));
        revtree.run("unconfirmed").isNote("no commit waits for a confirmation");
        assertThat(exists(OLT)).isFalse();
    }

    @Test
    void aPruneNamesTheCommitsThatKeepHistory() {
        String id = waiting(OLT);
        ended(revtree.run("prune", "--last", "1"), 0, "the history since the unconfirmed commit " + shortId(id));
        ended(revtree.run("rollback"), 0, "was rolled back");
        revtree.run("prune", "--last", "1").succeeds();
    }
}
