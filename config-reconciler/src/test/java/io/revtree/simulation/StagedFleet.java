package io.revtree.simulation;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.campus.Site;
import io.revtree.campus.Switch;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.TargetAbsent;
import io.revtree.simulation.Faults.CurrentRates;
import io.revtree.status.Arrival;
import io.revtree.status.Deadline;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import io.revtree.store.StoreLimits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Switches that share a profile, and the processes of their reconciler, in simulated time. A VLAN or an MTU can be of three bad kinds. */
final class StagedFleet {

    static final String PUSH = "push";
    static final String OFFICE = "/profiles/office";

    /** A device refuses this value for good. */
    static final int REFUSED = 9001;

    /** A device fails on this value, in a way that is retried. */
    static final int BREAKING = 9002;

    /** A device accepts this value, and then fails the check. */
    static final int HARMFUL = 9003;

    static final int SOAK_SECONDS = 10;
    static final int TIMEOUT_SECONDS = 20;

    /** The configuration of one device. */
    record Config(int vlan, int mtu) {

        static Config of(Switch node, ConfigView view) {
            return new Config(
                    node.getVlan(),
                    view.get("/profiles/" + node.getProfile(), Profile.class).getMtu());
        }

        boolean has(int value) {
            return vlan == value || mtu == value;
        }
    }

    final Map<String, Config> devices = new TreeMap<>();
    final Set<String> dead = new TreeSet<>();

    /** The devices of which the driver says that it has not reached them. */
    final Set<String> off = new TreeSet<>();

    /** The devices that have ever received a value, by that value. */
    final Map<Integer, Set<String>> reached = new HashMap<>();

    /** The input of each run of the check. */
    final List<List<String>> checks = new ArrayList<>();

    final Scheduler scheduler;
    final SimulatedState state =
            new SimulatedState(new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, 24, 1 << 20), changed -> {});

    /** The faults of the store, as the instances see it. */
    final CurrentRates faults = new CurrentRates(FaultRates.NONE);

    /** The root message of the processes that start next. */
    Message prototype = Campus.getDefaultInstance();

    Consumer<Target<Switch>> duringCall = target -> {};

    /** The switch that makes every check fail, whatever the devices have. */
    boolean checkFails;

    private final List<String> calls = new ArrayList<>();
    private final Duration poll;
    private Instant origin = Instant.parse("2026-01-01T00:00:00Z");
    private @Nullable ConfigRoot root;
    private @Nullable SimulatedProcess instance;
    private UnaryOperator<Reconciler.Builder<Switch>> settings = builder -> builder;

    StagedFleet() {
        this(new Random(1), Duration.ofMillis(400));
    }

    /** @param poll the longest time for which a commit goes unnoticed, since the store loses hints */
    StagedFleet(Random random, Duration poll) {
        this.poll = poll;
        scheduler = new Scheduler(random, 0.8);
    }

    /** Runs some steps on the applied switches s0, s1 and so on, with the waves 1,30% unless the options have others. */
    void run(int switches, UnaryOperator<Reconciler.Builder<Switch>> options, Runnable steps)
            throws InterruptedException {
        scheduler.run(() -> {
            create(switches);
            Reconciler first = push(root()).start(this::drive);
            callsIn(1);
            first.close();
            restart(builder -> options.apply(builder.waves("1,30%")
                    .soak(Duration.ofSeconds(SOAK_SECONDS))
                    .waveTimeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .check(this::check)));
            callsIn(1);
            steps.run();
            kill();
            root().close();
        });
    }

    void create(int switches) {
        Site.Builder site = Site.newBuilder().setName("a");
        IntStream.range(0, switches).forEach(i -> site.addSwitches(node("s" + i, 1)));
        root = ofOperator(0)
                .create(Campus.newBuilder()
                        .addSites(site)
                        .addProfiles(Profile.newBuilder().setName("lab").setMtu(1400))
                        .addProfiles(Profile.newBuilder().setName("office").setMtu(1500))
                        .build());
    }

    void reopen() {
        root = ofOperator(scheduler.random().nextLong()).load(Campus.getDefaultInstance());
    }

    private ConfigRoot.Builder ofOperator(long seed) {
        return builder(store(new SimulatedProcess("operator", scheduler, seed), new CurrentRates(FaultRates.NONE)));
    }

    private KvStore store(SimulatedProcess process, CurrentRates rates) {
        return new SimulatedStore(state, scheduler, new Faults(scheduler, new Trace(false), rates, process));
    }

    ConfigRoot.Builder builder(KvStore store) {
        return ConfigRoot.builder(store)
                .follow(false)
                .clock(new SimulatedClock(this::now))
                .pollInterval(poll);
    }

    static Reconciler.Builder<Switch> push(ConfigRoot root) {
        return Reconciler.builder(root, PUSH, "/sites/*/switches/*", Switch.class)
                .timeout(Duration.ofSeconds(4))
                .backoff(Duration.ofSeconds(4), Duration.ofSeconds(4))
                .collectGarbage(false);
    }

    void kill() {
        if (instance != null) {
            instance.die();
        }
    }

    /** Kills the instance, and starts another one, which takes over within 20 seconds. */
    void restart() {
        restart(settings);
    }

    void restart(UnaryOperator<Reconciler.Builder<Switch>> options) {
        kill();
        settings = options;
        instance = startProcess(own -> options.apply(push(own)).start(this::drive));
    }

    /** Opens the tree in a new process, which meets no fault before its program has started. */
    SimulatedProcess startProcess(Consumer<ConfigRoot> program) {
        SimulatedProcess process =
                new SimulatedProcess("instance", scheduler, scheduler.random().nextLong());

        FaultRates rates = faults.value;
        faults.value = FaultRates.NONE;
        KvStore store = store(process, faults);
        Thread main = process.thread("main", () -> program.accept(builder(store).load(prototype)));
        main.start();
        SystemCalls.await(main, Long.MAX_VALUE);
        faults.value = rates;
        return process;
    }

    private void drive(Target<Switch> target) throws IOException {
        String name = name(target.path());
        if (off.contains(name)) {
            throw new TargetAbsent("no answer");
        }
        calls.add((target.isRemoved() ? "-" : "") + name);
        duringCall.accept(target);
        if (dead.contains(name)) {
            throw new IOException("no route");
        } else if (target.isRemoved()) {
            devices.remove(name);
            return;
        }
        Config config = Config.of(target.wanted(), target.view());
        devices.put(name, config);
        reached(config.vlan).add(name);
        reached(config.mtu).add(name);
        if (config.has(REFUSED)) {
            throw new PermanentFailure("refused");
        } else if (config.has(BREAKING)) {
            throw new IOException("broken");
        }
    }

    private void check(List<String> paths) throws IOException {
        List<String> names = paths.stream().map(StagedFleet::name).toList();
        checks.add(names);
        if (checkFails || names.stream().map(devices::get).anyMatch(config -> config != null && config.has(HARMFUL))) {
            throw new IOException("packets are lost");
        }
    }

    Set<String> reached(int value) {
        return reached.computeIfAbsent(value, first -> new TreeSet<>());
    }

    /** Lets time pass, and returns the different calls since the last look, sorted. Those of removals begin with a minus. */
    String callsIn(int seconds) {
        scheduler.rest(TimeUnit.SECONDS.toNanos(seconds));
        String made = String.join(" ", new TreeSet<>(calls));
        calls.clear();
        return made;
    }

    Instant now() {
        return origin.plusNanos(scheduler.now());
    }

    /** Sets the wall clocks. */
    void setTime(String time) {
        origin = Instant.parse(time).minusNanos(scheduler.now());
    }

    ConfigRoot root() {
        return Objects.requireNonNull(root);
    }

    Reconcilers reconcilers() {
        return root().reconcilers();
    }

    Rollouts rollouts() {
        return Objects.requireNonNull(reconcilers().status(PUSH).rollouts());
    }

    TargetStatus status(String name) {
        return Objects.requireNonNull(reconcilers().target(PUSH, path(name)));
    }

    /** Passes the present wave of the newest roll-out. */
    void next() {
        List<Rollout> open = rollouts().open();
        Rollout newest = open.get(open.size() - 1);
        reconcilers().passWave(PUSH, newest.number(), newest.wave());
    }

    /** Commits an MTU for all switches, and returns the id of the commit. */
    String setMtu(int mtu) {
        return commit(root(), edits -> edits.setField(OFFICE, "mtu", mtu));
    }

    String setVlan(String name, int vlan) {
        return commit(root(), edits -> edits.setField(path(name), "vlan", vlan));
    }

    String setVlans(int from, int to, int vlan) {
        return commit(
                root(), edits -> IntStream.range(from, to).forEach(i -> edits.setField(path("s" + i), "vlan", vlan)));
    }

    Arrival arrival(String commit) {
        return reconcilers().arrivals(PUSH, List.of(commit)).get(0);
    }

    /** Makes a commit with a deadline, which a reconciler may confirm. */
    String commitWithin(int seconds, @Nullable String reconciler, Consumer<ConfigTransaction> edits) {
        return commit(
                root().with(CommitOptions.standard().deadline(new Deadline(Duration.ofSeconds(seconds), reconciler))),
                edits);
    }

    /** Marks the passwords as secrets, or seals them anew, with the newest key of a keyring. */
    void seal(Keyring keys) {
        Schema schema = Schema.builder(Campus.getDefaultInstance())
                .secret("campus.Switch.password")
                .secret("campus.Profile.password")
                .sealWith(keys.publicKey())
                .build();
        KvStore store = store(new SimulatedProcess("admin", scheduler, 1), new CurrentRates(FaultRates.NONE));
        try (ConfigRoot admin = ConfigRoot.builder(store, schema)
                .follow(false)
                .clock(new SimulatedClock(this::now))
                .keyring(keys)
                .load()) {
            admin.upgradeSchema("seal");
        }
    }

    static String commit(ConfigBranch branch, Consumer<ConfigTransaction> edits) {
        branch.refresh();
        branch.transactVoid(edits);
        return branch.head().commit().id().toString();
    }

    static Switch node(String name, int vlan) {
        return Switch.newBuilder()
                .setName(name)
                .setVlan(vlan)
                .setProfile("office")
                .build();
    }

    static String path(String name) {
        return "/sites/a/switches/" + name;
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
