package io.revtree.service;

import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.request.RequestException.Reason.FORBIDDEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.UnexpectedChangeException;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.store.KvStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comments on a proposal, and who may see them. rita reads only the protected device. */
class ProposalCommentsTest {
    private static final String LONGEST = "é".repeat(32 << 10);

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final long id = network.propose(PROTECTED, FREE);

    @BeforeEach
    void grant() {
        network.grants.put("rita", List.of(Grant.reading(PROTECTED)));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private Review.Comment comment(String name, String text) {
        return network.as(name).comment(id, text, null);
    }

    private List<String> texts(String name) {
        return network.as(name).review(id, 0).comments().stream()
                .map(each -> each.text() + (each.isOutdated() ? " (outdated)" : ""))
                .toList();
    }

    private void land() {
        network.approve("bob", id);
        network.as("anna").land(id, null, 0);
    }

    @Test
    void aCommentKeepsItsTextAndItsChangeAndIsAuditedWithoutText() {
        ChangeId first = network.change(id);
        Review.Comment comment = comment("cleo", " why?\r\n\t\0");
        assertThat(network.as("anna").review(id, 0).comments())
                .containsExactly(new Review.Comment("cleo", comment.time(), first, false, " why?\r\n\t\0", false));
        assertThat(network.audit).containsExactly("cleo comment {branch=main, change=" + first + ", proposal=1}");

        network.commit("work", "anna", 101, FREE);
        assertThatThrownBy(() -> network.as("cleo").comment(id, "late", first))
                .isInstanceOf(UnexpectedChangeException.class);
        assertThat(texts("anna")).containsExactly(comment.text() + " (outdated)");
    }

    @Test
    void aProposalWithConflictsCanBeDiscussed() {
        network.commit("main", "bob", 7, FREE);

        assertThat(comment("bob", "take mine").change()).isNull();
        assertThat(texts("anna")).containsExactly("take mine");
    }

    @Test
    void theLimitsCountBytesAndAFullListBlocksNothingElse() {
        assertThatThrownBy(() -> comment("bob", LONGEST + "x")).hasMessageContaining("65536 bytes");
        assertThatThrownBy(() -> comment("bob", " \n")).hasMessageContaining("empty");
        assertThatThrownBy(() -> comment("bob", "\ud83d")).hasMessageContaining("surrogate");
        IntStream.range(0, 16).forEach(i -> comment("bob", LONGEST));
        assertThatThrownBy(() -> comment("bob", "x")).hasMessageContaining("only 0 left of its 1 MiB");

        land();
        assertThat(texts("anna")).hasSize(16);
        assertThatThrownBy(() -> comment("bob", "x")).hasMessageContaining("was landed");
    }

    @Test
    void twoServersLoseNoComment() {
        List<CompletableFuture<Void>> writers = Stream.of("anna", "bob")
                .map(name -> {
                    Proposals own = network.service(
                                    network.open(ConfigRoot.builder(network.store)),
                                    new Identity(name, Identity.Ceiling.ADMIN))
                            .proposals();
                    return CompletableFuture.runAsync(
                            () -> IntStream.range(0, 10).forEach(i -> own.comment(id, name + i, null)),
                            Thread.ofPlatform()::start);
                })
                .toList();
        writers.forEach(CompletableFuture::join);

        assertThat(texts("anna")).hasSize(20).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommentStaysHiddenAfterTheChangeHasShrunkAndEnded(boolean lands) {
        comment("bob", "about both");
        assertThat(texts("rita")).isEmpty();
        assertRefused(FORBIDDEN, "may not read all", () -> comment("rita", "hello"));

        network.commit("work", "anna", 2, FREE);
        comment("rita", "one");
        network.commit("work", "anna", 101, PROTECTED);
        comment("bob", "two");
        assertThat(texts("rita")).containsExactly("one (outdated)", "two");

        if (lands) {
            land();
        } else {
            network.as("anna").reject(id, null);
        }
        assertThat(texts("rita")).containsExactly("one (outdated)", "two");
        assertThat(texts("cleo")).hasSize(3);
    }

    @Test
    void theReaderOfAPartWritesAndReadsSharedCommentsAndCountsTheOthers() {
        comment("bob", "about both");
        network.as("bob").comment(id, "any objections?", null, true);
        assertRefused(FORBIDDEN, "--shared", () -> comment("rita", "none"));
        network.as("rita").comment(id, "none", network.change(id), true);

        assertThat(network.audit).last().asString().contains("rita comment", "shared=true");
        assertThat(network.as("rita").review(id, 0))
                .extracting(Review::mayComment, Review::mayCommentShared, Review::hiddenComments)
                .containsExactly(false, true, 1);
        assertThat(network.as("cleo").review(id, 0).comments())
                .extracting(Review.Comment::isShared)
                .containsExactly(false, true, true);

        network.commit("work", "anna", 101, FREE);
        land();
        assertThat(texts("rita")).containsExactly("any objections? (outdated)", "none (outdated)");
        assertThat(network.as("rita").review(id, 0).hiddenComments()).isEqualTo(1);
    }

    @Test
    void aCallerWhoDoesNotSeeTheProposalSharesNothing() {
        network.grants.put("otto", List.of(Grant.reading(ReviewedNetwork.THIRD)));

        assertThatThrownBy(() -> network.as("otto").comment(id, "hello", null, true))
                .hasMessageContaining("there is no proposal");
    }

    @Test
    void theRoleReadOnlyReads() {
        comment("bob", "hello");
        Proposals reader = network.service(network.root, new Identity("cleo", Identity.Ceiling.READ))
                .proposals();

        assertThat(reader.review(id, 0).comments()).hasSize(1);
        assertThat(reader.review(id, 0).mayComment()).isFalse();
        assertRefused(FORBIDDEN, "role write", () -> reader.comment(id, "x", null));
        assertRefused(FORBIDDEN, "role write", () -> reader.comment(id, "x", null, true));
    }

    @Test
    void aPruneLosesNoCommentAndRevealsNone() {
        network.root.tag("base", "main");
        comment("bob", "about both");
        network.commit("work", "anna", 2, FREE);
        comment("bob", "one");
        land();
        network.root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        network.root.collectGarbage();

        assertThat(texts("cleo")).hasSize(2);
        assertThat(texts("rita")).containsExactly("one");
        assertThat(Maintenance.verify(network.root).faults()).isEmpty();
    }

    @Test
    void aListOfProposalsReadsNoComments() {
        comment("bob", "hello");
        List<String> calls = new CopyOnWriteArrayList<>();
        KvStore watched = (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                    calls.add(Arrays.toString(arguments));
                    return method.invoke(network.store, arguments);
                });

        assertThat(network.service(network.open(ConfigRoot.builder(watched)), "bob")
                        .proposals()
                        .list(true, null, true))
                .hasSize(1);
        assertThat(calls.toString()).contains("~proposals").doesNotContain("~comments");
    }
}
