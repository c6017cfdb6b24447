package io.revtree.it.release.program;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.Timestamps;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ConflictChoices;
import io.revtree.Maintenance;
import io.revtree.MergeChoice;
import io.revtree.Registration;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Fills an empty store with the tree that a release saves. It uses every feature that leaves something in a store. */
public final class SampleProgram {

    /** Far enough in the future for pins that must never expire. */
    private static final Instant AHEAD = Instant.parse("2100-01-01T00:00:00Z");

    private static final Instant LONG_AGO = Instant.parse("2000-01-01T00:00:00Z");
    private static final Duration TEN_YEARS = Duration.ofDays(3_650);
    private static final int FIRMWARE_BYTES = 300_000;
    private static final int VLANS = 150;

    private final SetClock clock = new SetClock(Instant.parse("2026-01-05T08:00:00Z"));

    /** Runs the program on a store without a tree, and leaves the keys of its secrets in a new file. */
    public void run(KvStore store, Path keyFile) {
        createByAnOlderSchema(store);
        try (ConfigRoot root = open(store, clock)) {
            upgrade(root);
            fill(root);
            edit(root);
            replaceRack(root);
        }
        Maintenance.compress(store, true);
        try (ConfigRoot root = open(store, clock)) {
            merge(root);
            takeBack(root);
            editAsOthers(root);
            decide(root);
            makeLongHistory(root);
            clean(root, store);
        }
        new FleetProgram(store).run(keyFile);
    }

    private static ConfigRoot open(KvStore store, SetClock clock) {
        return ConfigRoot.builder(store)
                .author("bob")
                .clock(clock)
                .commitTimeout(Duration.ofMinutes(2))
                .load(Site.getDefaultInstance());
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
        ConfigRoot.builder(store, older)
                .author("ann")
                .message("begin")
                .clock(clock)
                .create(initial)
                .close();
    }

    private void upgrade(ConfigRoot root) {
        clock.next();
        root.upgradeSchema("add the contact");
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
        clock.next();
        root.update("/limits", Limits.newBuilder().setLow(1).setHigh(6).build());
        clock.next();
        root.update(
                "/racks/r1/ports/1",
                Port.newBuilder().setNumber(1).setLabel("fibre").build());
    }

    private void replaceRack(ConfigRoot root) {
        clock.next();
        root.transactVoid(tx -> {
            tx.remove("/racks/r2");
            tx.add("/racks", Rack.newBuilder().setId("r9").build());
            tx.update("/racks/", Rack.newBuilder().setFeed("B").build());
            tx.message("remove a rack with all below it");
        });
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
        root.merge("field test/é", "main");
        clock.next();
        root.branch("ahead", "main")
                .add("/notes", Note.newBuilder().setText("from ahead").build());
        root.merge("ahead", "main");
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
    }

    private static Vlan purpose(int number, String purpose) {
        return Vlan.newBuilder().setNumber(number).setPurpose(purpose).build();
    }

    /** Edits in the name of a user, and from an earlier state. */
    private void editAsOthers(ConfigRoot root) {
        clock.next();
        String path = ConfigPath.format("/vlans/{}", 21);
        root.with(CommitOptions.standard().author("dora").message("rename a VLAN"))
                .edit(path, Vlan.class, vlan -> purpose(vlan.getNumber(), "voice"));
        clock.next();
        try (ConfigTransaction earlier = root.begin("main~1")) {
            earlier.message("from an earlier state").update("/vlans/28", purpose(28, "video"));
            earlier.commit();
        }
    }

    /** Decides the conflicts of a merge and of a revert. */
    private void decide(ConfigRoot root) {
        clock.next();
        ConfigBranch plan = root.branch("plan", "main");
        for (int number : List.of(35, 42)) {
            plan.update("/vlans/" + number, purpose(number, "planned"));
            root.update("/vlans/" + number, purpose(number, "live"));
        }
        clock.next();
        root.merge(
                "plan",
                ConflictChoices.parse(List.of("ours", "theirs:/vlans/42")).in(root.head()));
        clock.next();
        root.revert("main~1", conflict -> MergeChoice.THEIRS);
        root.deleteBranch("plan");
    }

    /** Makes enough commits for one span of the index of history, on a branch with little content. */
    private void makeLongHistory(ConfigRoot root) {
        ConfigBranch branch = root.branch("long", "v1.0~1");
        for (int i = 1; i <= 256; i++) {
            branch.put(i == 100 ? "/vlans/1" : "/vlans/2", purpose(i == 100 ? 1 : 2, "step " + i));
        }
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
        root.collectGarbage();
        root.branch("dropped later", "main").remove("/racks/r9");
        try (ConfigRoot later = open(store, new SetClock(AHEAD))) {
            later.deleteBranch("dropped later", TEN_YEARS);
            Registration _ = later.pin("main~3", TEN_YEARS);
            later.prune(Retention.lastCommits(5)
                    .on("long", Retention.since(LONG_AGO))
                    .grace(TEN_YEARS));
        }
        try (ConfigRoot earlier = open(store, new SetClock(LONG_AGO))) {
            Registration _ = earlier.pin("v1.0", Duration.ofHours(1));
        }
        clock.next();
        root.refresh();
        root.add("/notes", Note.newBuilder().setText("after the prune").build());
    }
}
