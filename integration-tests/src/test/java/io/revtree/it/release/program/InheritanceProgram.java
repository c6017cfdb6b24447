package io.revtree.it.release.program;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.reconciler.Reconciler;
import java.util.List;
import java.util.function.Function;

/**
 * The part of {@link SampleProgram} with inherited values. It leaves the branch {@code inheriting}, whose devices have a layer of each kind,
 * and a reconciler of that name which has not seen the last edit of a layer.
 */
final class InheritanceProgram {

    private static final String NAME = "inheriting";

    private InheritanceProgram() {}

    static void run(Function<Schema, ConfigRoot.Builder> builder, Schema plain) {
        try (ConfigRoot root = builder.apply(inheriting(plain)).branch(NAME).load()) {
            root.transactVoid(tx -> {
                tx.message("add layers and heirs");
                List.of("base", "gold")
                        .forEach(name -> tx.add(
                                "/profiles", Profile.newBuilder().setName(name).build()));
                tx.add("/devices", device("d1", "gold"));
                tx.add("/devices", device("d2", "gold"));
                tx.add("/devices", device("d3", ""));
                tx.setField("/", "labels.country", "Portugal");
                tx.setField("/profiles/base", "ntp", "base.example");
                tx.setField("/profiles/gold", "ntp", "gold.example");
                tx.setField("/devices/d2", "ntp", "own.example");
                tx.setField("/devices/d1", "labels.floor", "first");
            });
            root.upgradeSchema("switch inheritance on");

            reconcile(root);
            root.setField("/profiles/gold", "ntp", "next.example");
        }
    }

    private static Device device(String id, String profile) {
        return Device.newBuilder().setId(id).setProfile(profile).build();
    }

    private static void reconcile(ConfigRoot root) {
        try (Reconciler push = Reconciler.builder(root, NAME, "/devices/*", Message.class)
                .branch(NAME)
                .instance("sample")
                .collectGarbage(false)
                .start(target -> {})) {
            FleetProgram.await(
                    () -> push.isActive() && root.reconcilers().status(NAME).hasArrived());
        }
    }

    /** Gives profiles and devices a field {@code ntp}, and devices the labels of the site. The generated classes fit older trees too. */
    private static Schema inheriting(Schema plain) {
        FieldDescriptorProto ntp = FieldDescriptorProto.newBuilder()
                .setName("ntp")
                .setNumber(20)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .setType(FieldDescriptorProto.Type.TYPE_STRING)
                .setOptions(FieldOptions.newBuilder()
                        .setFeatures(FeatureSet.newBuilder().setFieldPresence(FeatureSet.FieldPresence.EXPLICIT)))
                .build();
        DescriptorProto site = Site.getDescriptor().toProto();
        Schema layer = MigrationProgram.change(plain, "Profile", profile -> profile.addField(ntp));
        return MigrationProgram.change(
                        layer,
                        "Device",
                        device -> device.addField(ntp)
                                .addNestedType(site.getNestedType(0))
                                .addField(site.getField(1).toBuilder()
                                        .setNumber(21)
                                        .setTypeName(".release.Device.LabelsEntry")))
                .toBuilder()
                .rules()
                .refersTo("release.Device.profile", "/profiles")
                .inherits("release.Device", "..", "/profiles/base", "profile")
                .inheritDeep("release.Device", true)
                .build();
    }
}
