package io.revtree.it.release.program;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Schema;
import java.util.function.Consumer;
import java.util.function.Function;

/** The part of {@link SampleProgram} that migrates. It leaves a migrated branch, and one that has the older schema and an edit. */
final class MigrationProgram {

    private MigrationProgram() {}

    /** Runs the program on a root without a schema of its own. */
    static void run(ConfigRoot root) {
        ConfigBranch migrated = root.branch("migrated", "first key");
        root.branch("unmigrated", "first key").transactVoid(tx -> {
            tx.message("edit by the older schema");
            tx.setField("/profiles/gold", "mtu", 9_200);
            tx.setField("/devices/d1", "routes[name=east].metric", 7);
            tx.setField("/racks/r9", "feed", "A");
        });

        Schema smaller = withoutContact(migrated.head().schema());
        migrated.migrate(Migration.to(smaller).drop("Site.contact"));

        Schema retyped = change(
                smaller, "Route", route -> route.getFieldBuilder(1).setType(FieldDescriptorProto.Type.TYPE_STRING));
        Schema moved = change(
                retyped,
                "Profile",
                profile -> profile.getFieldBuilder(1)
                        .setName("frame")
                        .setNumber(3)
                        .setType(FieldDescriptorProto.Type.TYPE_UINT64));
        migrated.migrate(Migration.to(moved).move("Profile.mtu", "frame").map("Rack.feed", "A", "mains"));
    }

    /** Leaves the branch {@code named}, which has had two named migrations, and then a value that the second one would map. */
    static void runNamed(ConfigRoot root, Function<Schema, ConfigRoot.Builder> builder) {
        ConfigBranch named = root.branch("named", "first key");
        Schema smaller = withoutContact(named.head().schema());
        builder.apply(smaller)
                .branch("named")
                .migration(Migration.to(smaller).drop("Site.contact").named("no-contact"))
                .load()
                .close();
        Migration mains = Migration.to(smaller).map("Rack.feed", "A", "mains").named("mains");
        named.refresh();
        named.migrate(mains);
        named.setField("/racks/r9", "feed", "A");
    }

    private static Schema withoutContact(Schema older) {
        return change(older, "Site", site -> site.removeField(site.getFieldCount() - 1));
    }

    static Schema change(Schema older, String type, Consumer<DescriptorProto.Builder> edit) {
        FileDescriptorSet.Builder files = older.files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(message -> message.getName().equals(type))
                .forEach(edit);
        return Schema.of(files.build(), "release.Site");
    }
}
