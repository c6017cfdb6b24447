package io.revtree.internal.proto.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.TextFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.descriptor.RootFileOption;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerAnnotations;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.tree.object.GoldenFile;
import io.revtree.sample.Gateways;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stored form of schemas that have options of the tree's owner. */
class SchemaBodyTest {

    private static final String FILES = """
            file {
              name: "t.proto" package: "t" syntax: "proto3"
              message_type {
                name: "Root"
                field { name: "name" number: 1 label: LABEL_OPTIONAL type: TYPE_STRING }
                field { name: "parts" number: 2 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".t.Root" }
              }
            }
            """;

    private final TreeSchema deep = TreeSchema.compile(
            TreeSchema.find(TextFormat.parse(FILES, FileDescriptorSet.class), "t.Root"),
            declaring(OwnerOptions.NONE.withDeepMerge("t.Root", true).withMergeKey("t.Root.parts", "name")));

    SchemaBodyTest() throws TextFormat.ParseException {}

    private static Declarations declaring(OwnerOptions options) {
        return new Declarations(Map.of(), Map.of(), Map.of(), options, false, false);
    }

    private static TreeSchema stored(FileDescriptorSet files, String... required) {
        return TreeSchema.ofStored(new SchemaBody("t.Root", SchemaFiles.canonical(files), List.of(required)).encode());
    }

    @Test
    void theFormatOfASchemaWithDeepMergesNeverChanges() {
        GoldenFile.check("schema-deep-merge", deep.storedBody());

        TreeSchema read = TreeSchema.ofStored(deep.storedBody());
        assertThat(read.isDeepMerge()).isTrue();
        assertThat(read.storedBody()).isEqualTo(deep.storedBody());
        assertThat(TreeSchema.isCanonical(deep.storedBody())).isTrue();
    }

    private static MigrationLog removing(List<RemovedField> first, List<RemovedField> second) {
        return MigrationLog.NONE
                .with(new MigrationLog.Entry(first, null), first)
                .with(
                        new MigrationLog.Entry(second, null),
                        Stream.concat(first.stream(), second.stream()).toList());
    }

    @Test
    void theFormatOfASchemaWithMigrationsNeverChanges() {
        MigrationLog log = removing(
                List.of(
                        new RemovedField("t.Root", 4, "pin", true, false),
                        new RemovedField("t.Root", 3, "old", false, false)),
                List.of(new RemovedField("t.Root", 300, "older", false, false)));
        byte[] body = deep.withMigrations(log).storedBody();
        GoldenFile.check("schema-migrations", body);

        TreeSchema read = TreeSchema.ofStored(body);
        assertThat(read.migrations()).isEqualTo(log);
        assertThat(read.required()).containsExactly("deep_merge", "migrations");
        assertThat(read.files()).isEqualTo(deep.files());
        assertThat(read.storedBody()).isEqualTo(body);
    }

    @Test
    void aLogWithALaterKindOfStepAsksForThatReleaseAndOtherBytesAreDamage() {
        Function<byte[], TreeSchema> withLog = log ->
                stored(RootFileOption.MIGRATIONS.addTo(deep.files(), "t.proto", log), "deep_merge", "migrations");
        byte[] usesNumber = removing(List.of(), List.of(new RemovedField("t.Root", 1, "name", false, false)))
                .encode();

        assertThatThrownBy(() -> withLog.apply(new byte[] {1, 1, 3})).isInstanceOf(UnreadableTreeException.class);
        for (byte[] log : List.of(new byte[0], new byte[] {0, 0}, new byte[] {1, 1, 1, 0}, usesNumber)) {
            assertThatThrownBy(() -> withLog.apply(log)).isInstanceOf(CorruptObjectException.class);
        }
    }

    @Test
    void annotationsThatAnEarlierReleaseStoredSwitchNothingOnAndBreakNothing() {
        OwnerOptions unchecked = OwnerOptions.NONE.withDeepMerge("t.Root", true).withMergeKey("t.Root.name", "none");

        TreeSchema read = stored(OwnerAnnotations.write(deep.files(), unchecked));

        assertThat(read.isDeepMerge()).isFalse();
        assertThat(read.mergeKeys()).isEmpty();
    }

    @Test
    void aFeatureOfALaterReleaseAsksForThatRelease() {
        assertThatThrownBy(() -> stored(deep.files(), "deep_merge", "time_travel"))
                .isInstanceOf(UnreadableTreeException.class)
                .hasMessageContainingAll("time_travel", "newer version");
    }

    @Test
    void repeatedOrUnusedFeaturesAreDamage() {
        assertThatThrownBy(() -> stored(deep.files(), "deep_merge", "deep_merge"))
                .isInstanceOf(CorruptObjectException.class);
        assertThatThrownBy(() -> stored(OwnerAnnotations.write(deep.files(), OwnerOptions.NONE), "deep_merge"))
                .isInstanceOf(CorruptObjectException.class);
    }

    @Test
    void keysThatCodeDeclaresHoldForGeneratedClasses() {
        TreeSchema schema = TreeSchema.compile(
                Gateways.Gateway.getDefaultInstance(),
                declaring(OwnerOptions.NONE.withMergeKey("sample.gateway.Host.routes", "name")));

        for (TreeSchema each : List.of(schema, TreeSchema.ofStored(schema.storedBody()))) {
            assertThat(each.mergeKey(Gateways.Host.getDescriptor().findFieldByName("routes")))
                    .isEqualTo("name");
            assertThat(each.mergeKey(Gateways.Router.getDescriptor().findFieldByName("hosts")))
                    .isNull();
            assertThat(each.required()).isEmpty();
        }
    }
}
