package io.revtree.service;

import io.revtree.ChangeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.provider.ValueSource;
import io.revtree.service.access.Identity;
import io.revtree.Retention;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import io.revtree.store.KvStore;
import java.time.Duration;
import io.revtree.UnexpectedChangeException;
import java.util.concurrent.CopyOnWriteArrayList;
import io.revtree.service.access.Grant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.api.AfterEach;
import io.revtree.ConfigRoot;
import java.util.Arrays;
import java.lang.reflect.Proxy;
import static io.revtree.service.request.RequestException.Reason.FORBIDDEN;
import static io.revtree.service.ReviewedNetwork.COMMIT;
import static io.revtree.service.ReviewedNetwork.set;
import static io.revtree.service.ReviewedNetwork.assertRefused;
import static io.revtree.service.ReviewedNetwork.approving;
import static io.revtree.service.ReviewedNetwork.THIRD;
import static io.revtree.service.ReviewedNetwork.FREE;
import static io.revtree.service.ReviewedNetwork.PROTECTED;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.assertThat;
/** The comments on a proposal, and who may see them. rita reads only the protected device. */
class ProposalCommentsTest {
private static final String LONGEST = "é".repeat(32 << 10);

private final ReviewedNetwork network = new ReviewedNetwork();
private final long id = network.propose(PROTECTED, FREE);

@BeforeEach
void grant() { network.grants.put("rita", List.of(Grant.reading(PROTECTED))); }

@AfterEach
void close() { network.close(); }

private Review.Comment comment(String name, String text) { return network.as(name).comment(id, text, null); }

private List<String> texts(String name) { return network.as(name).review(id, 0).comments().stream().map(each -> each.text() + (each.isOutdated() ? " (outdated)" : "")).toList(); }

private void land() { network.approve("bob", id); network.as("anna").land(id, null, 0); }

@Test
void aCommentKeepsItsTextAndItsChangeAndIsAuditedWithoutText() {
ChangeId first = network.change(id);
Review.Comment comment = comment("cleo", " why?\r\n\t\0");
assertThat(network.as("anna").review(id, 0).comments()).containsExactly(new Review.Comment("cleo", comment.time(), first, false, " why?\r\n\t\0"));
assertThat(network.audit).containsExactly("cleo comment {branch=main, change=" + first + ", proposal=1}");

network.commit("work", "anna", 101, FREE);
assertThatThrownBy(() -> network.as("cleo").comment(id, "late", first)).isInstanceOf(UnexpectedChangeException.class);
assertThat(texts("anna")).containsExactly(comment.text() + " (outdated)"); }

@Test
void aProposalWithConflictsCanBeDiscussed() {
network.commit("main", "bob", 7, FREE);

assertThat(comment("bob", "take mine").change()).isNull();
assertThat(texts("anna")).containsExactly("take mine"); }

@Test
void theLimitsCountBytesAndAFullListBlocksNothingElse() {
assertThatThrownBy(() -> comment("bob", LONGEST + "x")).hasMessageContaining("65536 bytes");
assertThatThrownBy(() -> comment("bob", " \n")).hasMessageContaining("empty");
assertThatThrownBy(() -> comment("bob", "\ud83d")).hasMessageContaining("surrogate");
IntStream.range(0, 16).forEach(i -> comment("bob", LONGEST));
assertThatThrownBy(() -> comment("bob", "x")).hasMessageContaining("only 0 left of its 1 MiB");

land();
assertThat(texts("anna")).hasSize(16);
assertThatThrownBy(() -> comment("bob", "x")).hasMessageContaining("was landed"); }

@Test
void twoServersLoseNoComment() {
List<CompletableFuture<Void>> writers = Stream.of("anna", "bob").map(name -> {
Proposals own = network.service(network.open(ConfigRoot.builder(network.store)), new Identity(name, Identity.Ceiling.ADMIN)).proposals();
return CompletableFuture.runAsync(() -> IntStream.range(0, 10).forEach(i -> own.comment(id, name + i, null))); }).toList();
writers.forEach(CompletableFuture::join);

assertThat(texts("anna")).hasSize(20).doesNotHaveDuplicates(); }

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

if (lands) { land(); } else { network.as("anna").reject(id, null); }
assertThat(texts("rita")).containsExactly("one (outdated)", "two");
assertThat(texts("cleo")).hasSize(3); }

@Test
void theRoleReadOnlyReads() {
comment("bob", "hello");
Proposals reader = network.service(network.root, new Identity("cleo", Identity.Ceiling.READ)).proposals();

assertThat(reader.review(id, 0).comments()).hasSize(1);
assertThat(reader.review(id, 0).mayComment()).isFalse();
assertRefused(FORBIDDEN, "role write", () -> reader.comment(id, "x", null)); }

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
assertThat(network.root.verify().faults()).isEmpty(); }

@Test
void aListOfProposalsReadsNoComments() {
comment("bob", "hello");
List<String> calls = new CopyOnWriteArrayList<>();
KvStore watched = (KvStore) Proxy.newProxyInstance(KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
calls.add(Arrays.toString(arguments));
return method.invoke(network.store, arguments); });

assertThat(network.service(network.open(ConfigRoot.builder(watched)), "bob").proposals().list(true, null, true)).hasSize(1);
assertThat(calls.toString()).contains("~proposals").doesNotContain("~comments"); }
}
