package io.revtree.reconciler.differential;

import com.google.protobuf.DynamicMessage;
import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that the parts of one history share: its features, its random numbers, its tree and its transcript. */
final class ScriptWorld implements AutoCloseable {

    static final String NAME = "push";
    static final String PATTERN = "/sites/*/switches/*";

    final SeededThread thread = SeededThread.current();
    final HistoryTranscript transcript = new HistoryTranscript();
    final LedgerAdapter adapter;
    final SplittableRandom random;
    final Set<Feature> features;

    /** The branch of the reconciler. A root cannot delete its own, so a history with resets uses another one. */
    final String branchName;

    /** The paths that targets have or may get. */
    final List<String> places = new ArrayList<>();

    /** Some commits that need not be first parents of the head: merged ones, and those that a reset has dropped. */
    final List<Commit> strayCommits = new ArrayList<>();

    final Keyring keys;
    FleetSchema schema;

    /** The schema before the last change, which a program may still have. */
    FleetSchema earlierSchema;

    KvStore store;

    /** The first step has begun. */
    boolean hasStarted;

    /** The root of users and operators, which has the stored schema. */
    ConfigRoot shell;

    private final Deque<Runnable> closers = new ArrayDeque<>();

    /** @param keys has a key for each rekeying */
    ScriptWorld(long seed, LedgerAdapter adapter, Keyring keys) {
        this.adapter = adapter;
        this.keys = keys;
        this.random = new SplittableRandom(seed);
        this.features = Feature.draw(random);
        this.branchName = features.contains(Feature.RESETS) ? "live" : "main";
        this.schema = new FleetSchema(Set.of(), "key0");
        if (features.contains(Feature.INHERITANCE) && random.nextInt(5) > 0) {
            schema = schema.with(FleetSchema.Variation.INHERITANCE);
        }
        if (features.contains(Feature.SECRETS) && random.nextBoolean()) {
            schema = schema.with(FleetSchema.Variation.SECRET_OF_SWITCH).with(FleetSchema.Variation.SECRET_OF_PROFILE);
        }
        this.earlierSchema = schema;
        this.store = newStore();
        Schema first = schema.build();
        this.shell = closing(configured(ConfigRoot.builder(store, first))
                .create(FleetSchema.merged(DynamicMessage.newBuilder(first.root()), firstTree())));
        if (!branchName.equals("main")) {
            shell.branch(branchName, "main");
        }
    }

    private String firstTree() {
        int size = has(Feature.BRAKES) && chance(70) ? 12 : any(2, 3, 4, 5, 6, 6, 8, 8, 12, 24);
        StringBuilder[] sites = {new StringBuilder(), new StringBuilder()};
        for (int i = 0; i < size + 2; i++) {
            String name = "s" + i + (has(Feature.LONG_KEYS) && i % 3 == 0 ? "x".repeat(600) : "");
            int site = i % 4 == 3 ? 1 : 0;
            places.add("/sites/" + "ab".charAt(site) + "/switches/" + name);
            if (i < size) {
                sites[site].append(
                        "switches { name: '%s' vlan: 1 profile: 'p%d' ring: %d address: 'h%d' password: 'first' ports { number: 1 } }"
                                .formatted(name, any(0, 0, 1, 1, 2), any(0, 1, 1, 2, 2, 3), i));
            }
        }
        return "settings {} sites { name: 'a' %s } sites { name: 'b' %s }".formatted(sites[0], sites[1])
                + "profiles { name: 'p0' mtu: 1 speed: 1 password: 'first' } profiles { name: 'p1' mtu: 1 } profiles { name: 'p2' }";
    }

    KvStore newStore() {
        KvStore opened = KvStores.open("memory:");
        closers.push(opened::close);
        return opened;
    }

    /** Opens the tree as another process does, with the stored schema for null. */
    ConfigRoot open(@Nullable Schema program) {
        return closing(configured(program == null ? ConfigRoot.builder(store) : ConfigRoot.builder(store, program))
                .load());
    }

    void reopenShell() {
        shell = open(null);
    }

    private ConfigRoot.Builder configured(ConfigRoot.Builder builder) {
        return builder.clock(thread.clock())
                .author("anna")
                .keyring(keys)
                .keepDeadlines(false)
                .follow(false);
    }

    private ConfigRoot closing(ConfigRoot root) {
        closers.push(root::close);
        return root;
    }

    ConfigBranch branch() {
        ConfigBranch branch = shell.branch(branchName);
        branch.refresh();
        return branch;
    }

    List<String> targets() {
        try (Stream<FoundNode> found = branch().head().find(PATTERN)) {
            return found.map(FoundNode::path).toList();
        }
    }

    /** Returns a target, or now and then a path without one. */
    String anyTarget() {
        List<String> targets = targets();
        return anyOf(targets.isEmpty() || chance(4) ? places : targets);
    }

    /** Returns the newest commits, the newest first. */
    List<Commit> newest(int count) {
        try (Stream<Commit> log = branch().log()) {
            return log.limit(count).toList();
        }
    }

    boolean has(Feature feature) {
        boolean causesFailures = feature == Feature.FLAKY_CALLS || feature == Feature.STATEMENTS;
        return features.contains(feature)
                && (hasStarted || !causesFailures || features.contains(Feature.TROUBLED_START));
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    @SafeVarargs
    final <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
