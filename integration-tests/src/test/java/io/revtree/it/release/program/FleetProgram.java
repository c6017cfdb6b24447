package io.revtree.it.release.program;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.Keyring;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.TargetAbsent;
import io.revtree.status.Deadline;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The part of {@link SampleProgram} that needs format version 2: rules, secrets, deep merges, folders, reconcilers,
 * waves and deadlines. It leaves work unfinished, so that later releases can be tested on carrying it on.
 */
final class FleetProgram {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration HALF_A_DAY = Duration.ofHours(12);
    private static final int REFUSED_VLAN = 666;

    /** Begins an hour before the time at which tests open the saved tree, so that its deadlines have not passed. */
    private final SetClock clock = new SetClock(Instant.parse("2026-06-01T11:00:00Z"));

    private final KvStore store;

    FleetProgram(KvStore store) {
        this.store = store;
    }

    /** Runs the program, which creates the key file. */
    void run(Path keyFile) {
        Keyring keys = Keyring.generate(keyFile);
        try (ConfigRoot root = open(keys)) {
            root.upgradeSchema("switch rules and secrets on");
            applyFiles(root);
            addDevices(root);
            root.tag("first key");
        }
        try (ConfigRoot root = open(keys.withNewKey())) {
            root.upgradeSchema("seal with a new key");
            export(root);
            seal(root);
            breakRules(root);
            mergeDeeply(root);
            root.setField("/devices/d6", "vlan", 60);
            reconcile(root);
            findDrift(root);
            rollOut(root);
            leaveWaiting(root);
        }
        try (ConfigRoot root = configure(ConfigRoot.builder(store)).load()) {
            MigrationProgram.run(root);
            Function<Schema, ConfigRoot.Builder> builder = schema -> configure(ConfigRoot.builder(store, schema));
            MigrationProgram.runNamed(root, builder);
            InheritanceProgram.run(
                    builder, root.branch("inheriting", "long~256").head().schema());
            FileFormsProgram.run(
                    builder, root.branch("files", "long~256").head().schema());
        }
    }

    private ConfigRoot.Builder configure(ConfigRoot.Builder builder) {
        return builder.author("bob").clock(clock).commitTimeout(PATIENCE);
    }

    private ConfigRoot open(Keyring keys) {
        Schema schema = Schema.builder(Site.getDefaultInstance())
                .rules()
                .refersTo("release.Device.profile", "/profiles")
                .unique("release.Device.address")
                .deepMerge()
                .mergeKey("release.Device.routes", "name")
                .secret("release.Device.password")
                .sealWith(keys.publicKey())
                .build();
        return configure(ConfigRoot.builder(store, schema)).keyring(keys).load(Site.getDefaultInstance());
    }

    /** Leaves an applied folder, and a hotfix that its files lack. */
    private void applyFiles(ConfigRoot root) {
        clock.next();
        apply(root, 1_500);
        root.setField("/profiles/bronze", "mtu", 1_300);
        apply(root, 1_600);
    }

    /** Leaves an export and a later hotfix. A prune would drop an export from before the new key. */
    private void export(ConfigRoot root) {
        root.folders().keepExport("exported", root.head().commit().id(), List.of("/vlans/56"));
        root.setField("/vlans/56", "purpose", "hotfix");
    }

    private void apply(ConfigRoot root, int silverMtu) {
        Map<String, Message> files = new TreeMap<>();
        Map.of("gold", 9_000, "silver", silverMtu, "bronze", 1_400)
                .forEach((name, mtu) -> files.put(
                        "/profiles/" + name,
                        Profile.newBuilder().setName(name).setMtu(mtu).build()));
        root.prepareApply(
                        new Folder("profiles", List.of("/profiles/*"), null, files),
                        ApplyOptions.STANDARD,
                        conflict -> MergeChoice.THEIRS,
                        done -> {})
                .submit();
    }

    private void addDevices(ConfigRoot root) {
        clock.next();
        root.transactVoid(tx -> {
            tx.message("add the devices");
            for (int i = 1; i <= 6; i++) {
                tx.add(
                        "/devices",
                        Device.newBuilder()
                                .setId("d" + i)
                                .setAddress("192.0.2." + i)
                                .setProfile(i == 1 ? "gold" : "silver")
                                .setPassword(i % 4 == 1 ? "password " + i : "")
                                .setVlan(i)
                                .addRoutes(Route.newBuilder().setName("east").setMetric(1))
                                .addRoutes(Route.newBuilder().setName("west").setMetric(1))
                                .build());
            }
        });
    }

    private void seal(ConfigRoot root) {
        clock.next();
        root.setField(
                "/devices/d1",
                "password",
                root.head().seal("/devices/d1", "password", ByteString.copyFromUtf8("Kennwört")));
    }

    private void breakRules(ConfigRoot root) {
        clock.next();
        ConfigBranch lab = root.branch("lab", "main");
        lab.move("/profiles/gold", "/profiles/platinum");
        lab.with(CommitOptions.standard().ignoreRules()).setField("/devices/d6", "vlan", 5_000);
    }

    private void mergeDeeply(ConfigRoot root) {
        clock.next();
        try (ConfigTransaction west = root.begin()) {
            Device edited = root.head()
                    .schema()
                    .with(west.get("/devices/d6", Device.class), FieldPath.parse("routes[name=west].metric"), 3);
            west.author("carol").message("prefer the east").update("/devices/d6", edited);
            root.setField("/devices/d6", "routes[name=east].metric", 2);
            west.commit();
        }
    }

    /** Leaves a commit that its device has confirmed, one that its device has refused, and a failed target. */
    private void reconcile(ConfigRoot root) {
        clock.next();
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                .instance("sample")
                .concurrency(2)
                .timeout(PATIENCE)
                .collectGarbage(false)
                .start(target -> {
                    Device wanted = target.wanted();
                    // The records then have a read of another node.
                    Profile _ = target.view().get("/profiles/" + wanted.getProfile(), Profile.class);
                    if (wanted.getVlan() == REFUSED_VLAN) {
                        throw new PermanentFailure("the device has no such VLAN");
                    }
                })) {
            await(() -> push.isActive() && root.reconcilers().status("push").hasArrived());
            commitForDevice(root, "confirmed", 10);
            commitForDevice(root, "taken back", REFUSED_VLAN);
            root.setField("/devices/d4", "vlan", REFUSED_VLAN);
            await(() -> root.reconcilers().status("push").failing() == 1);
        }
    }

    private void commitForDevice(ConfigRoot root, String tag, int vlan) {
        String commit = root.with(
                        CommitOptions.standard().message("to be " + tag).deadline(new Deadline(HALF_A_DAY, "push")))
                .prepare(tx -> tx.setField("/devices/d1", "vlan", vlan))
                .submit()
                .commit()
                .id()
                .toString();
        await(() -> root.confirmations().status(commit).hasEnded()
                && root.reconcilers().status("push").hasArrived());
        root.tag(tag, commit);
    }

    /** Leaves a paused reconciler with a target that has drifted, and one that waits for a retry. */
    private void findDrift(ConfigRoot root) {
        clock.next();
        try (Reconciler audit = Reconciler.builder(root, "audit", "/profiles/*", Profile.class)
                .instance("sample")
                .backoff(HALF_A_DAY, HALF_A_DAY)
                .collectGarbage(false)
                .observe(
                        Duration.ofMillis(100),
                        Reconciler.OnDrift.REPORT,
                        target -> target.path().endsWith("gold") ? "another MTU" : null)
                .start(target -> {
                    if (target.path().endsWith("bronze")) {
                        throw new IOException("no answer");
                    }
                })) {
            await(() -> audit.isActive()
                    && states(root, "audit")
                            .equals(List.of(
                                    TargetStatus.State.RETRYING,
                                    TargetStatus.State.DRIFTED,
                                    TargetStatus.State.APPLIED)));
        }
        root.reconcilers().pause("audit", "carol");
    }

    /** Brings a change to a canary, and steers it to the other devices. */
    private void rollOut(ConfigRoot root) {
        ConfigBranch staged = root.branch("staged", "first key");
        Reconcilers all = root.reconcilers();
        Reconciler.Builder<Device> builder = Reconciler.builder(root, "staged", "/devices/*", Device.class)
                .branch("staged")
                .instance("sample")
                .timeout(PATIENCE)
                .collectGarbage(false);
        try (Reconciler plain = builder.start(target -> {})) {
            await(() -> plain.isActive() && all.status("staged").hasArrived());
        }
        staged.transactVoid(tx -> List.of("d2", "d3", "d4").forEach(id -> tx.setField("/devices/" + id, "vlan", 100)));
        Supplier<Rollouts> rollouts =
                () -> Objects.requireNonNull(all.status("staged").rollouts());
        try (Reconciler waves = builder.waves("1,100%")
                .waveBy("profile")
                .soak(Duration.ZERO)
                .tolerate(1)
                .waveTimeout(HALF_A_DAY)
                .window("08:00-20:00 UTC")
                .check(targets -> {
                    if (targets.size() == 1) {
                        throw new IOException("the canary is silent");
                    }
                })
                .start(target -> {})) {
            await(() -> waves.isActive() && rollouts.get().halted() != null);
            Rollout halted = rollouts.get().open().get(0);
            all.passWave("staged", halted.number(), halted.wave());
            await(() -> all.status("staged").hasArrived());
        }
        staged.remove("/devices/d6");
        try (Reconciler gone = builder.identity("address")
                .excuseAbsent(true)
                .backoff(HALF_A_DAY, HALF_A_DAY)
                .start(target -> {
                    throw new TargetAbsent("switched off");
                })) {
            await(() -> gone.isActive() && all.status("staged").absent() == 1);
            all.giveUp("staged", "/devices/d6");
        }
        all.forget("staged");
    }

    private static List<TargetStatus.State> states(ConfigRoot root, String reconciler) {
        return root.reconcilers().targets(reconciler, TargetQuery.ALL).stream()
                .map(TargetStatus::state)
                .toList();
    }

    /** Leaves a removal that no device has seen, and a commit and a merge that wait for confirmation. */
    private void leaveWaiting(ConfigRoot root) {
        clock.next();
        root.remove("/devices/d5");
        CommitOptions careful = CommitOptions.standard().confirmWithin(HALF_A_DAY);
        root.with(careful.message("a waiting commit")).setField("/devices/d2", "vlan", 20);
        root.confirmations().extend(null, Duration.ofHours(1));
        root.branch("rollout", "main~1").setField("/devices/d3", "vlan", 30);
        clock.next();
        root.with(careful.message("a waiting merge")).merge("rollout");
    }

    static void await(BooleanSupplier condition) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new IllegalStateException("the reconciler has not done its work within " + PATIENCE);
            }
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }
}
