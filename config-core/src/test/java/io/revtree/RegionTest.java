package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.Region.Extent;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The meaning of patterns in a region, and the commits that a reader of one gets. */
class RegionTest extends HookedRoots {

    private Region region(String... patterns) {
        return root.head().region(List.of(patterns));
    }

    @Test
    void aPatternWithoutWildcardsIsTheOwnFieldsOfItsNode() {
        Region region = region("/logical_devices/a", "/logical_devices/b/ports/*", "/adapters/0");

        assertThat(List.of(
                        "/",
                        "/logical_devices/a",
                        "/logical_devices/b",
                        "/logical_devices/b/ports",
                        "/adapters/0",
                        "/health"))
                .map(path -> region.extent(root.head(), path))
                .containsExactly(Extent.BELOW, Extent.NODE, Extent.BELOW, Extent.ALL, Extent.ALL, Extent.NONE);
    }

    @Test
    void aContainerWithoutKeysIsGrantedWholeAndProtectedWhole() {
        assertThat(region("/notes").extent(root.head(), "/notes/3")).isEqualTo(Extent.ALL);
        assertThat(region("/notes/0").extent(root.head(), "/notes/0")).isEqualTo(Extent.NONE);

        root.add("/notes", Sample.note("first"));

        assertThat(root.diff("main~1", "main").firstChange(region("/notes/5"), Region.NONE))
                .isEqualTo("/notes");
        assertThat(root.diff("main~1", "main").firstChange(Region.ALL, region("/notes/0")))
                .isEqualTo("/notes");
    }

    @Test
    void aRegionIncludesAnotherByWhatTheSchemaAllows() {
        Region parts = region("/logical_devices/*", "/**/ports/*", "/**/flows", "/logical_devices/a/flow_groups");

        assertThat(parts.includes(root.head(), region("/logical_devices/a/**"))).isTrue();
        assertThat(parts.includes(root.head(), region("/logical_devices/*/**"))).isFalse();
    }

    @Test
    void aCommitHasItsMessageOnlyIfItsWholeChangeIsVisible() {
        Sample.set(root.with(CommitOptions.standard().author("anna").message("own")), "0", "1");
        root.with(CommitOptions.standard().author("bob").message("both")).transactVoid(edit -> {
            Sample.set(edit, "0", "2");
            Sample.set(edit, "1", "2");
        });
        Sample.set(root.with(CommitOptions.standard().author("carl").message("hidden")), "1", "3");
        ConfigSnapshot state = root.head().within(region("/adapters/0"));

        assertThat(state.log().limit(2))
                .map(commit -> commit.author() + ":" + commit.message())
                .containsExactly("bob:", "anna:own");
        assertThat(state.log(LogQuery.ALL.withMessage("both"))).isEmpty();
        assertThat(state.log(LogQuery.ALL.withAuthors("carl"))).isEmpty();
        assertThat(state.blame("/adapters/0").get("version"))
                .extracting(Commit::message)
                .isEqualTo("");
        assertThat(state.blame("/")).isEmpty();
        assertThat(state.commit().author()).isEmpty();
        assertThat(state.commit().time()).isEqualTo(Instant.EPOCH);
        assertThat(state.log()).allMatch(commit -> commit.revision().toString().matches("0+"));
    }

    @Test
    void aCommitAfterPrunedOnesHasNoMessage() {
        root.with(CommitOptions.standard().message("both")).transactVoid(edit -> Sample.set(edit, "1", "2"));
        Sample.set(root.with(CommitOptions.standard().message("own")), "0", "1");
        root.prune(Retention.lastCommits(1).grace(Duration.ZERO));

        assertThat(root.head().within(region("/adapters/0")).log())
                .map(Commit::message)
                .containsExactly("");
    }

    @Test
    void theFirstHiddenPartOfAMessageIsFoundWithoutTheTree() {
        ConfigSnapshot state = root.head().within(region("/adapters/0"));
        Voltha own = Voltha.newBuilder().addAdapters(Sample.adapter("0")).build();

        assertThat(state.firstHidden("/", own)).isNull();
        assertThat(state.firstHidden("/", own.toBuilder().setInstanceId("1").build()))
                .isEqualTo("/");
        assertThat(state.firstHidden(
                        "/", own.toBuilder().addAdapters(Sample.adapter("9")).build()))
                .isEqualTo("/adapters/9");
        assertThat(state.firstHidden("/adapters", Sample.adapter("1"))).isEqualTo("/adapters/1");
    }

    @Test
    void patternsFollowFieldsByNumberThroughRenamings() {
        try (KvStore own = Sample.store()) {
            Schema first = schema("sites", "labs");
            ConfigRoot.builder(own, first)
                    .create(DynamicMessage.getDefaultInstance(first.root()))
                    .close();
            try (ConfigRoot server = ConfigRoot.load(own)) {
                Region bound = server.head().region(List.of("/sites/a"));
                upgrade(own, schema("places", "labs"));
                upgrade(own, schema("places", "sites"));
                ConfigSnapshot newest = server.refresh();

                assertThat(bound.extent(newest, "/places/a")).isEqualTo(Extent.ALL);
                assertThat(bound.extent(newest, "/sites/a")).isEqualTo(Extent.NONE);
                assertThat(newest.region(List.of("/labs/a")).extent(newest, "/sites/a"))
                        .isEqualTo(Extent.ALL);
                assertThat(newest.region(List.of("/places/a")).extent(server.at("main~2"), "/sites/a"))
                        .isEqualTo(Extent.ALL);
            }
            try (ConfigRoot restarted = ConfigRoot.load(own)) {
                ConfigSnapshot newest = restarted.head();
                assertThat(newest.region(List.of("/labs/a")).extent(newest, "/sites/a"))
                        .isEqualTo(Extent.ALL);
                assertThatThrownBy(() -> newest.region(List.of("/plaecs/a")))
                        .hasMessageContaining("did you mean /places/a");
            }
        }
    }

    private static void upgrade(KvStore store, Schema schema) {
        try (ConfigRoot program = ConfigRoot.builder(store, schema).load()) {
            program.upgradeSchema("rename");
        }
    }

    /** Returns a schema with two containers. */
    private static Schema schema(String one, String two) {
        DescriptorProto.Builder root = DescriptorProto.newBuilder().setName("Root");
        for (String name : List.of(one, two)) {
            root.addFieldBuilder()
                    .setName(name)
                    .setNumber(root.getFieldCount())
                    .setLabel(FieldDescriptorProto.Label.LABEL_REPEATED)
                    .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                    .setTypeName(".firm.Site");
        }
        DescriptorProto.Builder site = DescriptorProto.newBuilder().setName("Site");
        site.addFieldBuilder().setName("id").setNumber(1).setType(FieldDescriptorProto.Type.TYPE_STRING);
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("firm.proto")
                .setPackage("firm")
                .setSyntax("proto3")
                .addMessageType(root)
                .addMessageType(site);
        return Schema.builder(FileDescriptorSet.newBuilder().addFile(file).build(), "firm.Root")
                .child("firm.Root." + one, "id")
                .child("firm.Root." + two, "id")
                .build();
    }
}
