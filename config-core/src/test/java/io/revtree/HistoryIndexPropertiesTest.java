package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.Flow;
import io.revtree.sample.Flows;
import io.revtree.sample.LogLevel;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/**
 * Log, blame, merge bases and rollbacks give the same answers with the index of history as without it, in random histories of several processes. Spans have 2 to
 * 81 commits here, so that short histories have spans of all sizes.
 */
class HistoryIndexPropertiesTest {

    private static final List<String> NODES = List.of(
            "/",
            "/health",
            "/adapters/0",
            "/adapters/1",
            "/adapters/4",
            "/adapters/7",
            "/devices/d0",
            "/devices/d1/ports/1",
            "/logical_devices/l/flows",
            "/notes/0",
            "/notes/1");

    private static final List<String> CONTAINERS = List.of("/adapters", "/devices", "/devices/d1/ports", "/notes");

    @Property(tries = 25, shrinking = ShrinkingMode.OFF)
    void answersAreThoseOfThePlainWalk(@ForAll long seed) {
        try (History history = new History(new Random(seed))) {
            for (int round = 0; round < 3; round++) {
                history.grow(50);
                history.compare();
            }
        }
    }

    @Property(tries = 12, shrinking = ShrinkingMode.OFF)
    void rollbacksAreThoseOfThePlainReplay(@ForAll long seed) {
        try (History history = new History(new Random(seed))) {
            history.compareRollbacks(120);
        }
    }

    /** A store with two writers that keep the index, and one with other sizes of spans, which leaves it behind. */
    private static final class History implements AutoCloseable {

        private final Random random;
        private final SpanSizes sizes;
        private final KvStore store = Sample.store();
        private final List<ConfigRoot> writers = new ArrayList<>();
        private final List<String> branches = new ArrayList<>(List.of("main"));
        private final ConfigRoot plain;

        History(Random random) {
            this.random = random;
            this.sizes = new SpanSizes(2 + random.nextInt(2), 2 + random.nextInt(2));
            writers.add(builder(store).create(Sample.base()));
            writers.add(builder(store).cacheBytes(0).load());
            plain = ConfigRoot.builder(IndexedStores.withoutIndex(store), Schema.of(Voltha.getDefaultInstance()))
                    .load();
            writers.add(ConfigRoot.load(store, Voltha.getDefaultInstance()));
        }

        private ConfigRoot.Builder builder(KvStore handle) {
            return ConfigRoot.builder(handle, Schema.of(Voltha.getDefaultInstance()))
                    .spanSizes(sizes);
        }

        void grow(int steps) {
            ConfigRoot writer = writers.get(0);
            for (int step = 0; step < steps; step++) {
                writer = random.nextInt(8) == 0 ? any(writers) : writer;
                String name = random.nextInt(3) == 0 ? any(branches) : "main";
                ConfigBranch branch = writer.branch(name);
                branch.refresh();
                switch (random.nextInt(60)) {
                    case 0, 1 -> fork(writer, name);
                    case 2, 3, 4, 5, 6 -> merge(writer, name);
                    case 7 -> writer.tag("t" + random.nextLong(Long.MAX_VALUE) + "x", name);
                    case 8 -> prune(writer);
                    case 9 -> damageIndex();
                    default -> edit(branch);
                }
            }
        }

        private void fork(ConfigRoot writer, String from) {
            branches.add("b-" + branches.size());
            writer.branch(branches.get(branches.size() - 1), from);
        }

        private void merge(ConfigRoot writer, String into) {
            try {
                writer.branch(into).merge(any(branches), conflict -> any(List.of(MergeChoice.values())));
            } catch (MergeConflictException | NoCommonAncestorException refused) {
                // The history goes on without this merge.
            }
        }

        private void prune(ConfigRoot writer) {
            writer.prune(Retention.lastCommits(1 + random.nextInt(60)).grace(Duration.ZERO));
            if (random.nextBoolean()) {
                writer.collectGarbage();
            }
        }

        private void damageIndex() {
            List<BlobId> objects = IndexedStores.indexObjects(store);
            if (objects.isEmpty() || random.nextInt(4) == 0) {
                IndexedStores.deleteIndex(store);
            } else {
                store.deleteBlobs(List.of(any(objects)), store.moment());
            }
        }

        /** Takes values from a small set, so that they often change back. */
        private void edit(ConfigBranch branch) {
            String value = "v" + random.nextInt(2);
            String adapter = String.valueOf(random.nextInt(4) * random.nextInt(3));
            String device = "d" + random.nextInt(2);
            switch (random.nextInt(12)) {
                case 0 ->
                    branch.update(
                            "/",
                            Voltha.newBuilder()
                                    .setLogLevel(LogLevel.forNumber(random.nextInt(2)))
                                    .build(),
                            FieldMask.newBuilder().addPaths("log_level").build());
                case 1 -> toggle(branch, "/adapters/7", Sample.large("7", value));
                case 2 ->
                    toggle(
                            branch,
                            "/devices/" + device,
                            Device.newBuilder()
                                    .setId(device)
                                    .addPorts(port(value))
                                    .build());
                case 3, 4 -> {
                    if (branch.exists("/devices/d1")) {
                        branch.replaceSubtree("/devices/d1/ports/1", port(value));
                    }
                }
                case 5 -> branch.add("/notes", Sample.note(value));
                case 6 -> {
                    if (branch.exists("/notes/0")) {
                        branch.remove("/notes/0");
                    }
                }
                case 7 -> branch.replaceSubtree("/logical_devices/l", logicalDevice(random.nextInt(3)));
                case 8 ->
                    branch.replaceSubtree(
                            "/adapters/" + adapter,
                            Adapter.newBuilder().setId(adapter).setVendor(value).build());
                default -> branch.replaceSubtree("/adapters/" + adapter, Sample.adapter(adapter, value));
            }
        }

        private static void toggle(ConfigBranch branch, String path, Message message) {
            if (branch.exists(path)) {
                branch.remove(path);
            } else {
                branch.replaceSubtree(path, message);
            }
        }

        private static Port port(String label) {
            return Port.newBuilder().setPortNo(1).setLabel(label).build();
        }

        private static LogicalDevice logicalDevice(int cookie) {
            LogicalDevice.Builder device = LogicalDevice.newBuilder().setId("l");
            return cookie == 0
                    ? device.build()
                    : device.setFlows(Flows.newBuilder()
                                    .addItems(Flow.newBuilder().setCookie(cookie)))
                            .build();
        }

        void compareRollbacks(int steps) {
            ConfigRoot writer = writers.get(0);
            List<Commit> waiting = new ArrayList<>();
            for (int step = 0; step < steps; step++) {
                Commit before = writer.head().commit();
                int choice = random.nextInt(60);
                if (choice < 10) {
                    edit(writer.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))));
                    Stream.of(writer.head().commit())
                            .filter(head -> !head.equals(before))
                            .forEach(waiting::add);
                } else if (choice < 17 && !waiting.isEmpty()) {
                    compareRollback(
                            waiting.remove(random.nextInt(waiting.size())).id().toString());
                } else if (choice == 17) {
                    prune(writer);
                } else if (choice == 18) {
                    damageIndex();
                } else {
                    edit(writer);
                }
            }
        }

        private void compareRollback(String commit) {
            try (KvStore copy = IndexedStores.copyWithoutIndex(store);
                    ConfigRoot walking = ConfigRoot.load(copy, Voltha.getDefaultInstance())) {
                ConfigRoot indexed = writers.get(0);
                indexed.confirmations().rollback(commit);
                walking.confirmations().rollback(commit);

                assertThat(indexed.get("/", -1)).isEqualTo(walking.get("/", -1));
                assertThat(indexed.head().commit().message())
                        .isEqualTo(walking.head().commit().message());
            }
        }

        private void compareMergeBases() {
            List<String> commits = branches.stream()
                    .flatMap(name -> plain.at(name).log())
                    .map(commit -> commit.id().toString())
                    .distinct()
                    .toList();
            for (int i = 0; i < 40; i++) {
                String one = any(branches);
                String other = any(commits);
                assertThat(mergeBase(any(writers), one, other)).isEqualTo(mergeBase(plain, one, other));
            }
        }

        private static Optional<Commit> mergeBase(ConfigRoot root, String one, String other) {
            try {
                return Optional.of(root.mergeBase(one, other));
            } catch (NoCommonAncestorException e) {
                return Optional.empty();
            }
        }

        void compare() {
            compareMergeBases();
            String revision = any(branches);
            for (String at :
                    List.of("main", any(plain.at(revision).log().toList()).id().toString())) {
                try (ConfigRoot cold = builder(store).load()) {
                    compare(
                            any(List.of(cold, cold, writers.get(0), writers.get(1)))
                                    .at(at),
                            plain.at(at));
                }
            }
        }

        private void compare(ConfigSnapshot indexed, ConfigSnapshot walked) {
            for (String path : NODES) {
                assertThat(indexed.log(path))
                        .as("log of %s", path)
                        .containsExactlyElementsOf(walked.log(path).toList());
                assertThat(indexed.logOfOwnFields(path))
                        .containsExactlyElementsOf(walked.logOfOwnFields(path).toList());
                if (walked.exists(path)) {
                    assertThat(indexed.blame(path)).as("blame of %s", path).isEqualTo(walked.blame(path));
                    assertThat(indexed.firstParentBlame(path)).isEqualTo(walked.firstParentBlame(path));
                }
            }
            for (String path : CONTAINERS) {
                assertThat(indexed.log(path))
                        .as("log of %s", path)
                        .containsExactlyElementsOf(walked.log(path).toList());
            }
            String child = any(NODES.subList(2, 8));
            assertThat(walked.log(child)).containsExactlyElementsOf(changing(walked, child));
        }

        /** Returns the commits that changed a child of a container, by reading each state. */
        private List<Commit> changing(ConfigSnapshot newest, String path) {
            List<Commit> log = newest.log().toList();
            List<Commit> changing = new ArrayList<>();
            for (int i = 0; i < log.size(); i++) {
                Object before = i + 1 < log.size() ? content(log.get(i + 1), path) : null;
                if (!Objects.equals(content(log.get(i), path), before)) {
                    changing.add(log.get(i));
                }
            }
            return changing;
        }

        private @Nullable Object content(Commit commit, String path) {
            ConfigSnapshot state = plain.at(commit.id().toString());
            return state.exists(path) ? state.get(path, -1) : null;
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        @Override
        public void close() {
            writers.forEach(ConfigRoot::close);
            plain.close();
            store.close();
        }
    }
}
