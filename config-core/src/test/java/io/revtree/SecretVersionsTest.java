package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.evolution.SecretChanges;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Marks and keys when programs, upgrades and merges bring other versions of a schema. No secret has a value here. */
class SecretVersionsTest {

    private static final List<String> PLUGIN = List.of("string url = 1");
    private static final List<String> PLUGIN_WITH_TOKEN = List.of("string url = 1", "string token = 2");

    private final KvStore store = KvStores.open("memory:");
    private int commits;

    @AfterEach
    void close() {
        store.close();
    }

    /** Returns a schema with more fields in its root, and a type {@code p.Plugin} that only an Any holds. */
    private static Schema.Builder schema(List<String> plugin, String... more) {
        String[] fields = Stream.concat(Stream.of("int32 count = 1", ".t.Login login = 2"), Stream.of(more))
                .toArray(String[]::new);
        var plugins = new ProtoFile("proto3")
                .message("Plugin", plugin.toArray(String[]::new))
                .file()
                .setName("p.proto")
                .setPackage("p");
        return new ProtoFile("proto3")
                .message("Root", fields)
                .message("Login", "string user = 1", "string password = 2")
                .schema()
                .anyTypes(FileDescriptorSet.newBuilder().addFile(plugins).build());
    }

    private static Schema.Builder sealed(List<String> plugin, String... more) {
        return schema(plugin, more).secret("t.Login.password").sealWith("one");
    }

    private void create(Schema.Builder builder) {
        Schema schema = builder.build();
        try (ConfigRoot root =
                ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()))) {
            root.branch("side", "main");
        }
    }

    /** Lets a program commit, and returns the schema that the tree then has. */
    private Schema commitBy(Schema.Builder program) {
        Schema schema = program.build();
        try (ConfigRoot root = ConfigRoot.builder(store, schema).load()) {
            root.update("/", schema.with(root.get("/"), FieldPath.parse("count"), ++commits));
            return root.head().schema();
        }
    }

    private Schema upgrade(String branch, Schema.Builder newer) {
        try (ConfigRoot root =
                ConfigRoot.builder(store, newer.build()).branch(branch).load()) {
            root.upgradeSchema("schema");
            return root.head().schema();
        }
    }

    private Schema merge() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            root.merge("side", "main");
            return root.head().schema();
        }
    }

    @Test
    void aProgramBringsTheMarksOfItsNewFieldsAndChangesNoOtherMarkAndNoKey() {
        create(sealed(PLUGIN));

        Schema stored = commitBy(schema(PLUGIN, "string token = 3")
                .secret("t.Root.token")
                .secret("t.Login.user")
                .secret("t.Login.password", false)
                .sealWith("two"));

        assertThat(stored.secretFields()).containsExactly("t.Login.password", "t.Root.token");
        assertThat(stored.sealingKey()).isEqualTo("one");
    }

    @Test
    void aProgramThatMarksAStoredPlainFieldIsWarnedOnce() {
        create(schema(PLUGIN));
        upgrade("side", schema(PLUGIN, "string note = 3"));

        try (CapturedLog log = new CapturedLog();
                ConfigRoot root =
                        ConfigRoot.builder(store, sealed(PLUGIN).build()).load()) {
            assertThat(root.head().schema().secretFields()).isEmpty();
            assertThat(root.branch("side").head().schema().secretFields()).isEmpty();

            assertThat(log.text()).containsOnlyOnce("revtree schema --secret t.Login.password --seal-with FILE");
        }
    }

    @Test
    void aProgramBringsANewSecretOfATypeThatOnlyAnAnyHolds() {
        create(schema(PLUGIN));

        assertThat(commitBy(schema(PLUGIN_WITH_TOKEN).secret("p.Plugin.token")).secretFields())
                .containsExactly("p.Plugin.token");
    }

    @Test
    void aProgramThatIsOlderElsewhereStillBringsItsNewSecret() {
        create(sealed(PLUGIN, "string note = 3"));

        Schema stored = commitBy(schema(PLUGIN_WITH_TOKEN).secret("p.Plugin.token"));

        assertThat(stored.secretFields()).containsExactly("p.Plugin.token", "t.Login.password");
        assertThat(stored.root().findFieldByName("note")).isNotNull();
    }

    @Test
    void aProgramBringsANewFieldThatLeadsToAStoredSecret() {
        create(sealed(PLUGIN).secret("p.Plugin.url"));
        var plugins = new ProtoFile("proto3")
                .message("Plugin", "string url = 1", ".p.Plugin fallback = 2")
                .file()
                .setName("p.proto")
                .setPackage("p");

        Schema stored = commitBy(schema(PLUGIN)
                .anyTypes(FileDescriptorSet.newBuilder().addFile(plugins).build()));

        assertThat(Objects.requireNonNull(stored.anyTypes().get("p.Plugin")).findFieldByName("fallback"))
                .isNotNull();
    }

    @Test
    void aProgramThatOmitsAFieldStillBringsTheMarksOfItsNewOnes() {
        create(sealed(PLUGIN, "string note = 3"));

        assertThat(commitBy(schema(PLUGIN, "string token = 4").secret("t.Root.token"))
                        .secretFields())
                .containsExactly("t.Login.password", "t.Root.token");
    }

    @Test
    void aProgramWhoseSecretsTheTreeCannotLearnIsRefused() {
        create(sealed(PLUGIN, "string note = 3"));

        for (Schema.Builder program :
                List.of(schema(PLUGIN, "string note = 4").secret("t.Root.note"), schema(PLUGIN, ".t.Login note = 4"))) {
            assertThatThrownBy(() -> commitBy(program))
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContainingAll("which can hold secrets", "t.Root.note = 3", "revtree schema --schema");
        }
        assertThat(commitBy(schema(PLUGIN, "string other = 4")).secretFields()).hasSize(1);
    }

    @Test
    void anOlderVersionOfATypeForAnAnyLosesNoSecret() {
        create(sealed(PLUGIN_WITH_TOKEN).secret("p.Plugin.token"));

        assertThat(commitBy(schema(PLUGIN, "string note = 3")).secretFields()).contains("p.Plugin.token");
        assertThat(upgrade("side", schema(PLUGIN, "string note = 3")).secretFields())
                .contains("p.Plugin.token");
        assertThatThrownBy(
                        () -> upgrade("side", schema(List.of("string url = 1", "int32 port = 3"), "string note = 3")))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("would lose the secret of p.Plugin.token", "--no-secret");
    }

    @Test
    void aSecretOfATypeForAnAnyCanTurnFromStringToBytes() {
        create(sealed(PLUGIN).secret("p.Plugin.url"));

        assertThat(upgrade("main", schema(List.of("bytes url = 1"))).secretFields())
                .contains("p.Plugin.url");
    }

    @Test
    void anUpgradeKeepsMarksAndKeyThroughRenamingsAndSplitsOfTypes() {
        create(sealed(PLUGIN, ".t.Login backup = 3"));

        Schema stored = upgrade(
                "main",
                new ProtoFile("proto3")
                        .message("Root", "int32 count = 1", ".t.First login = 2", ".t.Second backup = 3")
                        .message("First", "string user = 1", "string phrase = 2")
                        .message("Second", "string user = 1", "string word = 2")
                        .schema());

        assertThat(stored.secretFields()).containsExactly("t.First.phrase", "t.Second.word");
        assertThat(stored.sealingKey()).isEqualTo("one");
    }

    @Test
    void aProgramCannotMarkStoredValuesByJoiningTwoTypes() {
        create(new ProtoFile("proto3")
                .message("Root", "int32 count = 1", ".t.Login login = 2", ".t.Plain other = 3")
                .message("Login", "string user = 1", "string password = 2")
                .message("Plain", "string user = 1", "string note = 2")
                .schema()
                .secret("t.Login.password"));

        assertThatThrownBy(() -> commitBy(schema(PLUGIN, ".t.Login other = 3", "string note = 4")))
                .hasMessageContainingAll("joins fields", "t.Login.password");
    }

    @Test
    void anUpgradeIsRefusedIfItContradictsAStoredOptionOrRemovesTheKeyOfSecrets() {
        create(schema(PLUGIN, "repeated .t.Login logins = 3")
                .mergeKey("t.Root.logins", "user")
                .secret("t.Login.password")
                .sealWith("one"));

        assertThatThrownBy(() -> upgrade(
                        "main", schema(PLUGIN, "repeated .t.Login logins = 3").secret("t.Login.user")))
                .hasMessageContaining("t.Login.user: it is the merge key of t.Root.logins");
        assertThatThrownBy(() -> upgrade(
                        "main", schema(PLUGIN, "repeated .t.Login logins = 3").sealWith("")))
                .hasMessageContaining("removes the key of a tree with secrets");
    }

    @Test
    void theChangesOfAnUpgradeNameEachSecretAndTheKeysByTheirIds() {
        Schema older = sealed(PLUGIN).build();
        Schema newer = schema(PLUGIN)
                .secret("p.Plugin.url")
                .secret("t.Login.password", false)
                .sealWith("two")
                .build();

        assertThat(older.changesTo(newer))
                .containsExactly(
                        "~ field p.Plugin.url = 1: secret is on; was off",
                        "~ field t.Login.password = 2: secret is off; was on [may weaken a rule or a secret]",
                        "~ message t.Root: sealing_key is %s; was %s [may weaken a rule or a secret]"
                                .formatted(Keyring.idOf("two"), Keyring.idOf("one")));
        assertThat(Bridge.secretChanges(older, older.upgradedTo(newer)))
                .isEqualTo(new SecretChanges(List.of("p.Plugin.url"), List.of("t.Login.password"), true));
    }

    @Test
    void aMergeTakesEachMarkAndTheKeyFromTheSideThatChangedIt() {
        create(sealed(PLUGIN));
        upgrade("main", schema(PLUGIN).secret("t.Login.password", false).secret("t.Login.user"));
        upgrade("side", schema(PLUGIN).secret("p.Plugin.url").sealWith("two"));

        Schema merged = merge();

        assertThat(merged.secretFields()).containsExactly("p.Plugin.url", "t.Login.user");
        assertThat(merged.sealingKey()).isEqualTo("two");
    }

    @Test
    void twoNewKeysConflict() {
        create(sealed(PLUGIN));
        upgrade("main", schema(PLUGIN).sealWith("two"));
        upgrade("side", schema(PLUGIN).sealWith("three"));

        assertThatThrownBy(this::merge)
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("sealing_key of t.Root (ours %s, theirs %s)"
                        .formatted(Keyring.idOf("two"), Keyring.idOf("three")));
    }

    @Test
    void aMergeIsRefusedIfOneSideMakesAKeyOfWhatTheOtherMakesASecret() {
        String list = "repeated .t.Login logins = 3";
        create(sealed(PLUGIN, list));
        upgrade("main", schema(PLUGIN, list).secret("t.Login.user"));
        upgrade("side", schema(PLUGIN, list).mergeKey("t.Root.logins", "user"));

        assertThatThrownBy(this::merge).hasMessageContaining("t.Login.user: it is the merge key of t.Root.logins");
    }
}
