package io.revtree.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.MergeConflictException;
import io.revtree.TransactionId;
import io.revtree.histories.Request.Kind;
import io.revtree.histories.Request.Made;
import io.revtree.histories.Request.Preview;
import io.revtree.sample.Adapter;
import io.revtree.sample.Everything;
import io.revtree.sample.Serial;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Puts one fault into an otherwise correct history. The checker must find it. */
@Tag("ci")
class CheckerTest {

    private static final String GUARDED = "/adapters/a4";

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = History.create(store);
    private final CommitId base = root.head().commit().id();
    private Journal journal = new Journal();

    /** Two transactions that merged, a third one that conflicted with the second, and a single edit. */
    @BeforeEach
    void write() {
        try (ConfigTransaction first = root.begin();
                ConfigTransaction second = root.begin();
                ConfigTransaction third = root.begin()) {
            tell(first, "first", version("a0", "1"), 1, 2, 5);
            tell(second, "second", version("a2", "2"), 3, 6, 7);
            tell(third, "third", version("a2", "3"), 4, 8, 9);
        }
        Edit edit = version("a6", "4");
        Request single = request("fourth", Kind.SINGLE, null, edit, 10, 11, head());
        journal.requested(single);
        edit.make(root);
        journal.answered(single, new Outcome(Outcome.Kind.DONE, null, Set.of(), 12, seen()));
        journal.read(read(true, 13, root.getDeep("/")));
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private void tell(ConfigTransaction tx, String name, Edit edit, long began, long requested, long ended) {
        Request request = request(name, Kind.TRANSACTION, tx.id(), edit, began, requested, base);
        journal.requested(request);
        edit.make(tx);
        Outcome outcome;
        try {
            Commit commit = tx.require(GUARDED).message(name).commit();
            outcome = new Outcome(Outcome.Kind.DONE, commit.id(), Set.of(), ended, seen());
        } catch (MergeConflictException e) {
            outcome = new Outcome(Outcome.Kind.CONFLICT, null, Set.of("/adapters/a2 version"), ended, seen());
        }
        journal.answered(request, outcome);
    }

    private static Request request(
            String name, Kind kind, @Nullable TransactionId id, Edit edit, long began, long requested, CommitId base) {
        Set<String> required = kind == Kind.TRANSACTION ? Set.of(GUARDED) : Set.of();
        return new Request(
                name,
                "r",
                "main",
                kind,
                id,
                base,
                List.of(new Made(edit, null)),
                required,
                Map.of(),
                null,
                null,
                began,
                requested);
    }

    private static Edit version(String adapter, String version) {
        return Edit.update(
                "/adapters/" + adapter, Adapter.newBuilder().setVersion(version).build(), "version");
    }

    private CommitId head() {
        return root.head().commit().id();
    }

    private long seen() {
        return root.head().commit().sequence();
    }

    private Journal.Read read(boolean refreshed, long began, Message tree) {
        return new Journal.Read("r", "main", refreshed, began, began + 1, head(), Value.node(tree));
    }

    private void check() {
        new Checker("seed 0", false, List.of(journal)).check(root);
    }

    /** Like {@link #check}, for a root that had these hooks from the beginning. */
    private void checkHooked(RandomHooks hooking) {
        new Checker("seed 0", false, List.of(journal)).hooked(List.of(hooking)).check(root);
    }

    private void refusedHooked(RandomHooks hooking, String why) {
        assertThatThrownBy(() -> checkHooked(hooking))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("seed 0", why);
    }

    private void refused(String why) {
        assertThatThrownBy(this::check).isInstanceOf(AssertionError.class).hasMessageContainingAll("seed 0", why);
    }

    /** Writes the journal again with one request and its result replaced. */
    private void change(String name, UnaryOperator<Request> request, UnaryOperator<Outcome> outcome) {
        Journal changed = new Journal();
        for (Request each : journal.requests()) {
            Outcome answered = Objects.requireNonNull(journal.outcome(each));
            boolean meant = each.name().equals(name);
            changed.requested(meant ? request.apply(each) : each);
            changed.answered(each, meant ? outcome.apply(answered) : answered);
        }
        journal = changed;
    }

    private static Request with(Request request, Edit edit, Set<String> required, CommitId base, long requested) {
        return new Request(
                request.name(),
                request.root(),
                request.branch(),
                request.kind(),
                request.id(),
                base,
                List.of(new Made(edit, null)),
                required,
                request.reads(),
                request.revision(),
                request.preview(),
                request.began(),
                requested);
    }

    private static Edit edit(Request request) {
        return request.edits().get(0).edit();
    }

    @Test
    void aCorrectHistoryPasses() {
        Checker checker = new Checker("seed 0", false, List.of(journal));
        checker.check(root);
        assertThat(checker.landed()).isEqualTo(3);
    }

    @Test
    void aCommitWithoutARequestIsFound() {
        root.remove("/adapters/a8");
        refused("no request for");
    }

    @Test
    void aMissingAcknowledgedCommitIsFound() {
        Request lost = request("lost", Kind.TRANSACTION, TransactionId.random(), version("a8", "5"), 13, 14, head());
        journal.requested(lost);
        journal.answered(lost, new Outcome(Outcome.Kind.DONE, head(), Set.of(), 15, seen()));
        refused("only right if it changes nothing");
    }

    @Test
    void aMissingAcknowledgedEditIsFound() {
        Request lost = request("lost", Kind.SINGLE, null, version("a8", "5"), 13, 14, head());
        journal.requested(lost);
        journal.answered(lost, new Outcome(Outcome.Kind.DONE, null, Set.of(), 15, seen()));
        refused("only right if it changes nothing");
    }

    @Test
    void aFailedRequestThatLeftATraceIsFound() {
        change(
                "first",
                request -> request,
                answered -> new Outcome(Outcome.Kind.FAILED, null, Set.of(), answered.ended(), answered.seen()));
        refused("FAILED");
    }

    @Test
    void aRequestOfUnknownOutcomeMayHaveLanded() {
        change(
                "first",
                request -> request,
                answered -> new Outcome(Outcome.Kind.UNKNOWN, null, Set.of(), answered.ended(), answered.seen()));
        check();
    }

    @Test
    void ofTwoEqualRequestsTheLaterOneIsNotTakenForTheOneThatLanded() {
        Edit edit = version("a8", "5");
        Request unknown = request("unknown", Kind.SINGLE, null, edit, 15, 16, head());
        journal.requested(unknown);
        edit.make(root);
        journal.answered(unknown, new Outcome(Outcome.Kind.UNKNOWN, null, Set.of(), 17, seen()));
        journal.read(read(true, 18, root.getDeep("/")));
        Request nothing = request("nothing", Kind.SINGLE, null, edit, 20, 21, head());
        journal.requested(nothing);
        edit.make(root);
        journal.answered(nothing, new Outcome(Outcome.Kind.DONE, null, Set.of(), 22, seen()));
        check();
    }

    @Test
    void aTreeThatDiffersFromTheEditsIsFound() {
        change(
                "second",
                request -> with(request, version("a2", "other"), request.required(), base, request.requested()),
                answered -> answered);
        refused("the tree after");
    }

    @Test
    void aBrokenRequirementIsFound() {
        change(
                "second",
                request -> with(request, edit(request), Set.of("/adapters/a0"), base, request.requested()),
                answered -> answered);
        refused("although its result was");
    }

    @Test
    void aConflictWithoutACauseIsFound() {
        change(
                "third",
                request -> request,
                answered -> new Outcome(
                        answered.kind(), null, Set.of("/adapters/a0 version"), answered.ended(), answered.seen()));
        refused("some head must give this conflict");
    }

    @Test
    void aRefusalWithoutACauseIsFound() {
        Request refused = request("refused", Kind.SINGLE, null, version("a8", "5"), 13, 14, head());
        journal.requested(refused);
        journal.answered(refused, new Outcome(Outcome.Kind.REFUSED, null, Set.of("NodeNotFoundException"), 15, seen()));
        refused("some head must give this refusal");
    }

    @Test
    void aLogThatContradictsTheOrderOfRequestsIsFound() {
        change(
                "first",
                request -> with(request, edit(request), request.required(), base, 20),
                answered -> new Outcome(answered.kind(), answered.commit(), answered.detail(), 21, answered.seen()));
        refused("which was requested later");
    }

    @Test
    void aRootThatDoesNotKnowItsOwnCommitsIsFound() {
        change(
                "fourth",
                request -> with(request, edit(request), request.required(), base, request.requested()),
                answered -> answered);
        refused("the root knew when");
    }

    @Test
    void aPreviewThatFitsNoHeadIsFound() {
        change(
                "second",
                request -> new Request(
                        request.name(),
                        request.root(),
                        request.branch(),
                        request.kind(),
                        request.id(),
                        base,
                        request.edits(),
                        request.required(),
                        request.reads(),
                        null,
                        new Preview(Set.of(), Set.of("/adapters/a0"), 1),
                        request.began(),
                        request.requested()),
                answered -> answered);
        refused("the preview of");
    }

    @Test
    void aConflictWithAnOutdatedStateIsFound() {
        change(
                "third",
                request -> with(request, edit(request), request.required(), base, 8),
                answered -> new Outcome(answered.kind(), null, answered.detail(), 9, 1));
        refused("some head must give this conflict");
    }

    @Test
    void aRefreshThatMissesCommitsSeenByOthersIsFound() {
        journal.read(new Journal.Read("s", "main", true, 20, 21, base, Value.node(RandomEdits.base())));
        refused("the state that was read at 20");
    }

    @Test
    void aRootThatForgetsACommitItHasReadIsFound() {
        journal.read(new Journal.Read("r", "main", false, 20, 21, base, Value.node(RandomEdits.base())));
        refused("the state that was read at 20");
    }

    @Test
    void aRootWithoutARefreshMayMissCommitsSeenByOthers() {
        journal.read(new Journal.Read("s", "main", false, 20, 21, base, Value.node(RandomEdits.base())));
        check();
    }

    @Test
    void aReadOfAStateThatNeverExistedIsFound() {
        journal.read(read(false, 14, RandomEdits.base()));
        refused("the tree that was read");
    }

    // Hooks

    private static final Edit COUNTED = Edit.add(
            "/inventory/serials",
            Serial.newBuilder().setNumber(RandomHooks.COUNTED_FROM + 1).build());

    private RandomHooks register() {
        RandomHooks hooking = new RandomHooks("r");
        Writer hand = new Writer("h", "r", root, History.branches(root), journal, 0);
        hooking.register(History.branches(root), hand::echo);
        return hooking;
    }

    /** Adds a counted serial as a single edit. */
    private void count() {
        Request counted = request("counted", Kind.SINGLE, null, COUNTED, journal.tick(), journal.tick(), head());
        journal.requested(counted);
        COUNTED.make(root);
        journal.answered(counted, new Outcome(Outcome.Kind.DONE, null, Set.of(), journal.tick(), seen()));
    }

    private void advance() {
        long now = 0;
        while (now < 100) { // beyond the serials of the handwritten requests
            now = journal.tick();
        }
    }

    @Test
    void realEditsOfHooksPass() {
        advance();
        RandomHooks hooking = register();
        count();
        assertThat(journal.requests()).hasSize(6); // including the commit of the after hook
        checkHooked(hooking);
        assertThat(root.get("/inventory/serials/" + RandomHooks.COUNT, Serial.class)
                        .getDeviceId())
                .isEqualTo("1");
    }

    @Test
    void aMissingEditOfAHookIsFound() {
        advance();
        count(); // like a root without hooks
        refusedHooked(new RandomHooks("r"), "no request for");
    }

    @Test
    void aMissingEditOfAHookInATransactionIsFound() {
        CommitId began = head();
        try (ConfigTransaction tx = root.begin()) {
            Request counted = request("counted", Kind.TRANSACTION, tx.id(), COUNTED, 15, 16, began);
            journal.requested(counted);
            COUNTED.make(tx);
            CommitId commit = tx.require(GUARDED).message("counted").commit().id();
            journal.answered(counted, new Outcome(Outcome.Kind.DONE, commit, Set.of(), 17, seen()));
        }
        refusedHooked(new RandomHooks("r"), "the tree after");
    }

    @Test
    void aLostCountIsFound() {
        Edit one = Edit.update(
                "/inventory/serials/" + RandomHooks.COUNT,
                Serial.newBuilder().setDeviceId("1").build(),
                "device_id");
        CommitId began = head();
        try (ConfigTransaction tx = root.begin()) {
            Request counted = request("counted", Kind.TRANSACTION, tx.id(), COUNTED, 15, 18, began);
            journal.requested(counted);
            COUNTED.make(tx);
            one.make(tx); // like the hook without a requirement on the count it read
            Request other = request("other", Kind.SINGLE, null, one, 16, 16, began);
            journal.requested(other);
            one.make(root);
            journal.answered(other, new Outcome(Outcome.Kind.DONE, null, Set.of(), 17, seen()));
            CommitId commit = tx.require(GUARDED).message("counted").commit().id();
            journal.answered(counted, new Outcome(Outcome.Kind.DONE, commit, Set.of(), 19, seen()));
        }
        refusedHooked(new RandomHooks("r"), "although its result was");
    }

    @Test
    void anIgnoredVetoIsFound() {
        Edit code = Edit.update(
                "/inventory/everything", Everything.newBuilder().setCode(1).build(), "code");
        Edit maybe = Edit.update(
                "/inventory/everything",
                Everything.newBuilder().setMaybeInt32(1).build(),
                "maybe_int32");
        CommitId began = head();
        try (ConfigTransaction first = root.begin();
                ConfigTransaction second = root.begin()) {
            for (ConfigTransaction tx : List.of(first, second)) {
                boolean isFirst = tx == first;
                Edit edit = isFirst ? code : maybe;
                Request request = request(
                        isFirst ? "code" : "maybe", Kind.TRANSACTION, tx.id(), edit, 15, isFirst ? 16 : 18, began);
                journal.requested(request);
                edit.make(tx);
                CommitId commit =
                        tx.require(GUARDED).message(request.name()).commit().id();
                journal.answered(request, new Outcome(Outcome.Kind.DONE, commit, Set.of(), isFirst ? 17 : 19, seen()));
            }
        }
        refusedHooked(new RandomHooks("r"), "RejectedChangeException");
    }

    @Test
    void anAfterHookThatDidNotRunIsFound() {
        advance();
        RandomHooks hooking = register();
        count();
        RandomHooks deaf = new RandomHooks("r");
        refusedHooked(deaf, "calls of the after hook of root r");
        checkHooked(hooking);
    }

    @Test
    void theCheckOfDurabilityFindsALostTransactionAmongRandomOnes() {
        new Writer("w", "r", root, List.of(root), journal, 1).run(300);
        Checker checker = new Checker("seed 1", false, List.of(journal));
        checker.checkDurability(root);

        Request lost =
                request("fifth", Kind.TRANSACTION, TransactionId.random(), version("a0", "fifth"), 15, 16, head());
        journal.requested(lost);
        journal.answered(lost, new Outcome(Outcome.Kind.DONE, head(), Set.of(), 17, seen()));
        assertThatThrownBy(() -> checker.checkDurability(root)).hasMessageContainingAll("fifth", "is lost");
    }
}
