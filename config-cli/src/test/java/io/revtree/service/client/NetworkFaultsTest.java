package io.revtree.service.client;

import static io.revtree.service.client.ServedSite.COMMIT;
import static io.revtree.service.client.ServedSite.DRY_RUN;
import static io.revtree.service.client.ServedSite.assigning;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.Retention;
import io.revtree.service.Feed;
import io.revtree.service.WatchEvent;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.Edit;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.Write;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lost answers and lost connections. */
@Timeout(120)
@Tag("ci")
class NetworkFaultsTest {

    private final ServedSite site = new ServedSite();
    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    private final Relay relay;
    private final ServerClient client;

    NetworkFaultsTest() throws IOException {
        relay = new Relay(site.server.uri());
        client = ServerClient.connect(relay.url(), () -> null, warnings::add);
        site.add("a");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        relay.close();
        site.close();
    }

    @Test
    void aWriteWhoseAnswerIsLostIsSentOnce() {
        relay.losesAnswersOfWrites = true;
        Write add = Write.Edits.of(new Edit.Add("/notes", ServedSite.item(client, "note"), false));

        for (Runnable write : List.<Runnable>of(
                () -> client.head(null).write(add, COMMIT),
                () -> client.setRef(RefKind.TAG, "t", null, RefCondition.NONE),
                () -> client.deleteRef(RefKind.TAG, "t", RefCondition.NONE))) {
            relay.writes.set(0);

            assertThatThrownBy(write::run)
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("the outcome is unknown");
            assertThat(relay.writes).hasValue(1);
        }
        assertThat(site.root.count("/notes")).isEqualTo(1);
    }

    @Test
    void aDryRunWhoseAnswerIsLostHasChangedNothing() {
        relay.losesAnswersOfWrites = true;

        assertThatThrownBy(() -> client.head(null).write(assigning("/items/a", "n=1"), DRY_RUN))
                .isInstanceOf(StoreUnavailableException.class);
    }

    @Test
    void anAnswerThatIsCutOffIsNotTakenForAWholeOne() {
        DiffRequest request = new DiffRequest("main~1", null, null, false);
        assertThat(client.branch()).isEqualTo("main");
        relay.cutsAnswers = true;

        assertThatThrownBy(() -> client.jsonPatch(request)).hasMessageContaining("no whole answer");
        assertThatThrownBy(() -> client.diff(request)).hasMessageContaining("no whole answer");
        assertThatThrownBy(() -> client.at(null)).hasMessageContaining("no whole answer");
    }

    @Test
    void aWatchFromAPrunedCommitBeginsWithTheState() throws Exception {
        CommitId from = site.root.head().commit().id();
        site.add("b");
        site.add("c");
        var pruned = site.root.prune(Retention.lastCommits(1));

        var _ = client.feed(null, "/**").watch(from, events::add);

        assertThat(events.take()).as("%s", pruned).isInstanceOf(WatchEvent.Replaced.class);
        assertThatThrownBy(() -> client.at("main~2")).isInstanceOf(PrunedRevisionException.class);
    }

    @Test
    void aWatchLosesNothingWhileItsConnectionIsDown() throws Exception {
        Feed feed = client.feed(null, "/items/*");
        Feed.Watch watch = feed.watch(null, events::add);
        assertThat(((WatchEvent.Replaced) events.take()).state().exists("/items/a"))
                .isTrue();
        site.assign("main", "/items/a", "text=before");
        assertThat(nextValue()).contains("\"text\":\"before\"");

        relay.setDown(true);
        site.upgrade("main", ServedSite.RENAMED);
        site.assign("main", "/items/a", "title=meanwhile");
        site.add(IntStream.range(0, 1_001).mapToObj(String::valueOf).toArray(String[]::new));
        assertThat(warnings.take()).contains("will try again");
        relay.setDown(false);

        assertThat(nextValue()).contains("\"title\":\"meanwhile\"");
        assertThat(((WatchEvent.Changed) events.take()).changes()).hasSize(1_001);
        site.assign("main", "/items/a", "title=after");
        assertThat(nextValue()).contains("after");
        watch.close();
        assertThat(watch.position()).isEqualTo(site.root.head().commit().id());
    }

    private String nextValue() throws InterruptedException {
        return client.codec()
                .line(Objects.requireNonNull(
                        ((WatchEvent.Changed) events.take()).changes().get(0).after()));
    }

    @Test
    void aWatchThatIsFarBehindGetsTheDifferences() throws Exception {
        Commit from = site.root.head().commit();
        for (int i = 1; i <= 1_100; i++) {
            site.assign("main", "/items/a", "n=" + i);
        }

        var _ = client.feed(null, "/**").watch(from.id(), events::add);

        assertThat(((WatchEvent.Changed) events.take()).skippedFrom()).isEqualTo(from);
    }

    @Test
    void aWatchTellsOfItsDeletedBranch() throws Exception {
        var lab = site.root.branch("lab", "main");
        Feed feed = client.feed(lab.name(), "/**");
        var _ = feed.watch(feed.start(null), events::add);

        site.root.deleteBranch("lab");

        assertThat(warnings.take()).contains("lab");
        assertThat(feed.isDeleted()).isTrue();
        assertThatThrownBy(() -> client.feed(null, "/itmes/*")).isInstanceOf(NodeNotFoundException.class);
    }
}
