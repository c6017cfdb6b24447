package io.revtree.it.release.program;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.Timestamps;
import io.revtree.ChangeKind;
import io.revtree.Collected;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.Committed;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigEvent;
import io.revtree.ConfigObserver;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.DeletedBranch;
import io.revtree.FaultKind;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.PageRequest;
import io.revtree.Pruned;
import io.revtree.Registration;
import io.revtree.RejectedChangeException;
import io.revtree.Resync;
import io.revtree.Retention;
import io.revtree.RevisionId;
import io.revtree.Schema;
import io.revtree.Skipped;
import io.revtree.Verification;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sample program that uses every feature on an empty store and returns what it read and received. Its lines have no ids
 * and only times of its own clock, so they are the same in every run.
 */
public final class SampleProgram implements Function<KvStore, List<String>> {

    /** Far enough in the future for pins that must never expire. */
    private static final Instant AHEAD = Instant.parse("2100-01-01T00:00:00Z");

    private static final Instant LONG_AGO = Instant.parse("2000-01-01T00:00:00Z");
    private static final Duration TEN_YEARS = Duration.ofDays(3_650);
    private static final int FIRMWARE_BYTES = 300_000;
    private static final int VLANS = 150;

    private final List<String> lines = new ArrayList<>();
    private final SetClock clock = new SetClock(Instant.parse("2026-01-05T08:00:00Z"));

    /** Runs the program on a store without a tree. */
    @Override
    public List<String> apply(KvStore store) {
        try {
            Path folder = Files.createTempDirectory("revtree-sample");
            try {
                return run(store, folder.resolve("keys"));
            } finally {
                try (Stream<Path> files = Files.list(folder)) {
                    for (Path file : files.toList()) {
                        Files.delete(file);
                    }
                }
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the program on a store without a tree, and leaves the keys of its secrets in a new file. */
    public List<String> run(KvStore store, Path keyFile) {
        createByAnOlderSchema(store);
        try (ConfigRoot root = open(store, clock)) {
            upgrade(root);
            fill(root);
            edit(root);
            read(root);
            hook(root);
            watch(root);
        }
        ConfigRoot.compress(store, true);
        try (ConfigRoot root = open(store, clock)) {
            merge(root);
            takeBack(root);
            require(root);
            decide(root);
            lookBack(root);
            observe(store);
            makeLongHistory(root);
            clean(root, store);
            tellTheHistory(root);
        }
        new FleetProgram(store, lines).run(keyFile);
        return lines;
    }

    private static ConfigRoot open(KvStore store, SetClock clock) {
        return ConfigRoot.builder(store)
                .author("bob")
                .clock(clock)
                .commitTimeout(Duration.ofMinutes(2))
                .observer(new ConfigObserver() {
                    @Override
                    public void listenerFailed(String pattern, Commit upTo, Throwable fault) {
                        throw new AssertionError("the listener of " + pattern + " failed", fault);
                    }
                })
                .load(Site.getDefaultInstance());
    }

    private void tell(String what, @Nullable Object value) {
        lines.add(what + ": " + value);
    }

    /** Creates the tree by a schema without the field {@code contact}. Its reads return dynamic messages. */
    private void createByAnOlderSchema(KvStore store) {
        FileDescriptorSet.Builder files = Schema.of(Site.getDescriptor()).files().toBuilder();
        for (FileDescriptorProto.Builder file : files.getFileBuilderList()) {
            for (DescriptorProto.Builder message : file.getMessageTypeBuilderList()) {
                if (message.getName().equals("Site")) {
                    message.removeField(message.getFieldCount() - 1);
                }
            }
        }
        Schema older = Schema.of(files.build(), "release.Site");
        DynamicMessage initial = DynamicMessage.newBuilder(older.root())
                .setField(older.root().findFieldByName("name"), "Faro")
                .build();
        try (ConfigRoot root = ConfigRoot.builder(store, older)
                .author("ann")
                .message("begin")
                .clock(clock)
                .create(initial)) {
            tell("created", root.head().commit().message());
            tell("fields", root.get("/").getAllFields().values());
        }
    }

    private void upgrade(ConfigRoot root) {
        clock.next();
        tell("upgraded", root.upgradeSchema("add the contact").message());
        tell("fields before", root.at("main~1").schema().root().getFields().size());
        tell("fields after", root.head().schema().root().getFields().size());
    }

    private void fill(ConfigRoot root) {
        clock.next();
        root.transactVoid(tx -> {
            tx.message("fill the site").author("carol");
            tx.update(
                    "/",
                    Site.newBuilder()
                            .setName("Faro")
                            .putLabels("country", "Portugal")
                            .putLabels("", "an empty key")
                            .setContact("Söhne & Co.")
                            .build());
            tx.put("/limits", Limits.newBuilder().setLow(1).setHigh(5).build());
            for (String id : List.of("r1", "r2", "", "a/b,c%d", "Jyväskylä")) {
                tx.add("/racks", rack(id));
            }
            for (int i = 0; i < VLANS; i++) {
                tx.add(
                        "/vlans",
                        Vlan.newBuilder()
                                .setNumber(i * 7)
                                .setPurpose("vlan " + i)
                                .build());
            }
            for (int port = 1; port <= 3; port++) {
                tx.add("/cables", cable(port));
                tx.add("/notes", Note.newBuilder().setText("note " + port).build());
            }
        });
        root.tag("v1.0");
    }

    private static Cable cable(int port) {
        return Cable.newBuilder()
                .setRack("r1")
                .setPort(port)
                .setSerial(Long.MAX_VALUE - port)
                .setMetres(port / 4.0)
                .setMark(ByteString.copyFromUtf8("mark"))
                .addColours("red")
                .addColours("white")
                .build();
    }

    private static Rack rack(String id) {
        Vlan settings =
                Vlan.newBuilder().setNumber(7).setPurpose("within an Any").build();
        // a value that a closed enum lacks, and a field that the schema lacks
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(2, UnknownFieldSet.Field.newBuilder().addVarint(9).build())
                .addField(
                        1_000,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8("of a newer program"))
                                .build())
                .build();
        return Rack.newBuilder()
                .setId(id)
                .setMode(id.equals("r1") ? Mode.MODE_ON : Mode.MODE_OFF)
                .setFeed("A")
                .setVendorSettings(Any.pack(settings))
                .setInstalled(Timestamps.fromSeconds(1_750_000_000))
                .setTemperature(21.5)
                .addPorts(Port.newBuilder().setNumber(-1).setLabel("console"))
                .addPorts(Port.newBuilder().setNumber(1).setLabel("uplink"))
                .setUnknownFields(id.equals("r2") ? unknown : UnknownFieldSet.getDefaultInstance())
                .build();
    }

    private static ByteString firmware(String version) {
        byte[] bytes = version.repeat(FIRMWARE_BYTES / version.length()).getBytes(StandardCharsets.US_ASCII);
        return ByteString.copyFrom(bytes);
    }

    private void edit(ConfigRoot root) {
        clock.next();
        Rack r1 = root.get("/racks/r1", Rack.class);
        root.update("/racks/r1", r1.toBuilder().setFirmware(firmware("1.0 ")).build());
        clock.next();
        root.update(
                "/racks/r1",
                Rack.newBuilder().setBatteryMinutes(30).build(),
                FieldMask.newBuilder().addPaths("battery_minutes").build());
        clock.next();
        String port = ConfigPath.ROOT
                .field("racks")
                .key("a/b,c%d")
                .field("ports")
                .key(1)
                .toString();
        root.update(port, Port.newBuilder().setNumber(1).setLabel("renamed").build());
        tell("path", port);
        try (ConfigTransaction mine = root.begin()) {
            mine.update("/limits", Limits.newBuilder().setLow(2).setHigh(5).build());
            clock.next();
            root.update("/limits", Limits.newBuilder().setLow(1).setHigh(6).build());
            mine.commit();
        } catch (MergeConflictException e) {
            for (Conflict conflict : e.conflicts()) {
                tell(
                        "conflict",
                        conflict.path() + " " + text(conflict.base()) + " -> " + text(conflict.ours()) + " or "
                                + text(conflict.theirs()));
            }
        }
        try {
            root.remove("/racks/r3");
        } catch (NodeNotFoundException e) {
            tell("not found", e.path());
        }
    }

    private static String text(@Nullable Message message) {
        return message == null ? "nothing" : message.getAllFields().values().toString();
    }

    private void read(ConfigRoot root) {
        for (ConfigView view : List.of(root, root.head(), root.at("v1.0"))) {
            tell("site", view.get("/", Site.class).getLabelsMap());
            tell("racks", view.keys("/racks").toList());
            tell(
                    "ports",
                    view.list("/racks/r1/ports", Port.class).stream()
                            .map(Port::getLabel)
                            .toList());
            tell(
                    "page",
                    view.list("/vlans", PageRequest.after("700", 2), Vlan.class).stream()
                            .map(Vlan::getPurpose)
                            .toList());
            tell(
                    "found",
                    view.find("/racks/*/ports/1").map(found -> found.path()).toList());
            tell("vlans", view.count("/vlans") + " " + view.exists("/vlans/1"));
            tell(
                    "firmware",
                    view.getDeep("/", Site.class).getRacks(3).getFirmware().size());
        }
    }

    private void hook(ConfigRoot root) {
        clock.next();
        try (ConfigProxy port = root.proxy("/racks/r1/ports/1")) {
            Registration hook = port.before(ChangeKind.UPDATE, change -> {
                tell("before", describe(change));
                throw new IllegalStateException("not today");
            });
            try {
                port.update("/", Port.newBuilder().setNumber(1).build());
            } catch (RejectedChangeException e) {
                tell("rejected", e.path());
            }
            hook.close();
            port.update("/", Port.newBuilder().setNumber(1).setLabel("fibre").build());
        }
    }

    private void watch(ConfigRoot root) {
        clock.next();
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        Registration watching = root.watch("/racks/*", events::add);
        root.transactVoid(tx -> {
            tx.remove("/racks/r2");
            tx.add("/racks", Rack.newBuilder().setId("r9").build());
            tx.update("/racks/", Rack.newBuilder().setFeed("B").build());
            tx.message("remove a rack with all below it");
        });
        try {
            ConfigEvent event = events.poll(1, TimeUnit.MINUTES);
            if (event instanceof Committed committed) {
                committed.changes().forEach(change -> tell("heard", describe(change)));
            } else if (event instanceof Skipped || event instanceof Resync) {
                tell("heard too little", event);
            } else {
                tell("heard nothing", "for a minute");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        watching.close();
    }

    private static String describe(ConfigChange change) {
        String how = switch (change.kind()) {
            case ADD -> "added";
            case UPDATE -> "updated";
            case REMOVE -> "removed";
            case LIST -> "reordered";
        };
        return change.path() + " " + how + " " + change.changedFieldPaths();
    }

    private void merge(ConfigRoot root) {
        clock.next();
        ConfigBranch field = root.branch("field test/é", "v1.0");
        field.add(
                "/racks",
                Rack.newBuilder().setId("f1").setFirmware(firmware("2.0 ")).build());
        clock.next();
        field.remove("/vlans/7");
        clock.next();
        root.update("/racks/r9", Rack.newBuilder().setId("r9").setFeed("C").build());
        clock.next();
        Commit merged = root.merge("field test/é", "main");
        tell("merged", merged.message() + ", of " + merged.parents().size() + " parents");
        clock.next();
        root.branch("ahead", "main")
                .add("/notes", Note.newBuilder().setText("from ahead").build());
        tell("moved on", root.merge("ahead", "main").parents().size() + " parent");
        root.tag("v2.0");
    }

    private void takeBack(ConfigRoot root) {
        clock.next();
        root.remove("/cables/r1,2");
        clock.next();
        root.revert("main");
        clock.next();
        root.restore("/racks/r2", "v1.0");
        clock.next();
        root.branch("field test/é")
                .update("/racks/f1", Rack.newBuilder().setId("f1").setFeed("D").build());
        clock.next();
        root.cherryPick("field test/é");
        root.diff("v1.0", "main").changes().forEach(change -> tell("since v1.0", describe(change)));
        tell("patched", !root.diff("main~1", "main").toJsonPatch().isEmpty());
    }

    private static Vlan purpose(int number, String purpose) {
        return Vlan.newBuilder().setNumber(number).setPurpose(purpose).build();
    }

    /** Edits in the name of a user, and only if the content is still the one that was read. */
    private void require(ConfigRoot root) {
        clock.next();
        String path = ConfigPath.format("/vlans/{}", 21);
        RevisionId read = root.head().revision(path, 0);
        Vlan edited = root.with(CommitOptions.standard().author("dora").message("rename a VLAN"))
                .edit(path, Vlan.class, vlan -> purpose(vlan.getNumber(), "voice"));
        tell("edited", edited.getPurpose() + " by " + root.head().commit().author());
        try (ConfigTransaction stale = root.begin()) {
            stale.require(path, 0, read).remove(path);
            stale.commit();
        } catch (MergeConflictException e) {
            tell("stale", FaultKind.of(e));
        }
        clock.next();
        try (ConfigTransaction earlier = root.begin("main~1")) {
            earlier.message("from an earlier state").update("/vlans/28", purpose(28, "video"));
            earlier.commit();
        }
        tell("both", text(root.get(path)) + " " + text(root.get("/vlans/28")));
    }

    /** Previews conflicts, and decides them. */
    private void decide(ConfigRoot root) {
        clock.next();
        ConfigBranch plan = root.branch("plan", "main");
        for (int number : List.of(35, 42)) {
            plan.update("/vlans/" + number, purpose(number, "planned"));
            root.update("/vlans/" + number, purpose(number, "live"));
        }
        tell("would merge", conflicts(root.previewMerge("plan")));
        tell("would pick", conflicts(root.previewCherryPick("plan")));
        clock.next();
        root.merge(
                "plan",
                ConflictChoices.parse(List.of("ours", "theirs:/vlans/42")).in(root.head()));
        tell("decided", text(root.get("/vlans/35")) + " " + text(root.get("/vlans/42")));
        tell("would revert", conflicts(root.previewRevert("main~1")));
        clock.next();
        root.revert("main~1", conflict -> MergeChoice.THEIRS);
        tell("reverted", text(root.get("/vlans/42")));
        root.deleteBranch("plan");
        tell("deleted", root.deletedBranches().stream().map(DeletedBranch::name).toList());
    }

    private static List<String> conflicts(ConfigPreview preview) {
        return preview.conflicts().stream().map(Conflict::path).toList();
    }

    private void lookBack(ConfigRoot root) {
        try (Stream<ConfigEvent> events = root.history("/vlans/21")) {
            events.flatMap(event -> ((Committed) event).changes().stream())
                    .forEach(change -> tell("history", describe(change) + " " + text(change.after(Vlan.class))));
        }
        ConfigDiff diff = root.diff("main~4", "main");
        tell(
                "differences",
                diff.count() + ", the first " + describe(diff.changes(1).get(0)));
        diff.forEach(change -> tell("difference", change.path()));
        tell("beginning", root.keys("/racks", PageRequest.first(2).beginningWith("r")));
        tell("canonical", root.head().canonicalPath("/racks/%721"));
    }

    private void observe(KvStore store) {
        clock.next();
        ConfigObserver observer = new ConfigObserver() {
            @Override
            public void committed(String branch, Commit commit, Duration time, int tries, boolean merged) {
                tell("observed", branch + " " + commit.author() + " " + tries + " " + merged);
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(store)
                .author("eve")
                .branch("ahead")
                .clock(clock)
                .observer(observer)
                .load(Site.getDefaultInstance())) {
            root.update("/vlans/49", purpose(49, "observed"));
            tell("behind", root.statistics().commitsBehind());
        }
    }

    /** Makes enough commits for one span of the index of history, on a branch with little content. */
    private void makeLongHistory(ConfigRoot root) {
        ConfigBranch branch = root.branch("long", "v1.0~1");
        for (int i = 1; i <= 256; i++) {
            branch.put(i == 100 ? "/vlans/1" : "/vlans/2", purpose(i == 100 ? 1 : 2, "step " + i));
        }
        tell("in a long history", branch.log("/vlans/1").map(Commit::sequence).toList());
    }

    /**
     * Leaves the traces of a cleaned tree: cuts, an expiring ref far in the future, an expired one, and unreachable
     * objects.
     */
    private void clean(ConfigRoot root, KvStore store) {
        for (int i = 0; i < 12; i++) {
            clock.next();
            root.update("/limits", Limits.newBuilder().setLow(i).setHigh(100).build());
            if (i == 3) {
                root.tag("among the pruned");
            }
        }
        root.branch("dropped at once", "main").remove("/racks/r9");
        root.deleteBranch("dropped at once", Duration.ZERO);
        Collected collected = root.collectGarbage();
        tell("collected", collected.dryRun());
        root.branch("dropped later", "main").remove("/racks/r9");
        try (ConfigRoot later = open(store, new SetClock(AHEAD))) {
            later.deleteBranch("dropped later", TEN_YEARS);
            Registration _ = later.pin("main~3", TEN_YEARS);
            Pruned pruned = later.prune(Retention.lastCommits(5)
                    .on("long", Retention.since(LONG_AGO))
                    .grace(TEN_YEARS));
            tell("pruned", pruned.dropped() + " of " + (pruned.dropped() + pruned.kept()));
        }
        try (ConfigRoot earlier = open(store, new SetClock(LONG_AGO))) {
            Registration _ = earlier.pin("v1.0", Duration.ofHours(1));
        }
        clock.next();
        root.refresh();
        root.add("/notes", Note.newBuilder().setText("after the prune").build());
        Verification verification = root.verify();
        tell("sound", verification.isSound());
    }

    private void tellTheHistory(ConfigRoot root) {
        root.log().forEach(commit -> tell("commit " + commit.sequence(), told(commit)));
        root.log("/racks/r1").forEach(commit -> tell("of r1", told(commit)));
        root.blame("/racks/r1").forEach((field, commit) -> tell("blame " + field, told(commit)));
        root.tags().forEach((name, commit) -> tell("tag " + name, told(commit)));
        root.branches().forEach((name, commit) -> tell("branch " + name, told(commit)));
    }

    private static String told(Commit commit) {
        return commit.time() + " " + commit.author();
    }
}
