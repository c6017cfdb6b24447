package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages and fields that hold secrets in an Any or an extension. Without a cipher, a secret that is found is refused. */
class SecretHoldersTest {

    private final KvStore store = KvStores.open("memory:");
    private int commits;

    @AfterEach
    void close() {
        store.close();
    }

    /** Returns a file whose root has an Any, a login of a type with some name, and more fields. */
    private static ProtoFile file(String login, String... more) {
        Stream<String> fields =
                Stream.of("int32 count = 1", ".t." + login + " login = 2", ".google.protobuf.Any extra = 3");
        return new ProtoFile("proto2")
                .message("Root", Stream.concat(fields, Stream.of(more)).toArray(String[]::new))
                .message(login, "string password = 1", ".t." + login + "Realm realm = 2")
                .message(login + "Realm", "string name = 1");
    }

    private static Schema.Builder schema(ProtoFile file) {
        return schema(file.file());
    }

    private static Schema.Builder schema(FileDescriptorProto.Builder file) {
        FileDescriptorSet files = FileDescriptorSet.newBuilder()
                .addFile(AnyProto.getDescriptor().toProto())
                .addFile(file.addDependency("google/protobuf/any.proto"))
                .build();
        return Schema.builder(files, "t.Root");
    }

    private void create(Schema.Builder builder) {
        Schema schema = builder.build();
        try (ConfigRoot root =
                ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()))) {
            root.branch("side", "main");
        }
    }

    private void createSealed(ProtoFile file) {
        create(schema(file).secret("t.Cred.password").sealWith("one"));
    }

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

    private void assertFindsPackedPassword(String login) {
        Schema schema = schema(file(login)).build();
        var type = schema.root().findFieldByName("login").getMessageType();
        Any packed = Any.pack(DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("password"), "hunter2")
                .build());
        try (ConfigRoot root = ConfigRoot.builder(store, schema).load()) {
            Message changed = root.get("/").toBuilder()
                    .setField(schema.root().findFieldByName("extra"), packed)
                    .build();
            assertThatThrownBy(() -> root.update("/", changed)).isInstanceOf(SecretException.class);
        }
    }

    @Test
    void aMessageThatAProgramHasRenamedKeepsItsSecretsInAnAny() {
        createSealed(file("Cred"));

        assertFindsPackedPassword("Credential");
        assertThat(commitBy(schema(file("Credential"))).secretFields())
                .containsExactly("t.Cred.password", "t.Credential.password");
    }

    @Test
    void aNewerProgramAndAnUpgradeKeepTheOldNameOfAMessageWithSecrets() {
        createSealed(file("Cred"));

        assertThat(commitBy(schema(file("Credential", "string note = 4"))).secretFields())
                .containsExactly("t.Cred.password", "t.Credential.password");
        assertThat(upgrade("side", schema(file("Credential"))).secretFields())
                .containsExactly("t.Cred.password", "t.Credential.password");
        assertFindsPackedPassword("Cred");
    }

    @Test
    void aRenamedMessageThatAMarkedAnyCanHoldIsKept() {
        create(schema(file("Cred")).secret("t.Root.extra").sealWith("one"));

        Schema stored = commitBy(schema(file("Credential", "string note = 4")));

        assertThat(stored.root().getFile().findMessageTypeByName("Cred")).isNotNull();
    }

    @Test
    void aTreeWithoutSecretsGainsNoneByARenamedMessage() {
        create(schema(file("Cred")));

        Schema stored = commitBy(schema(file("Credential")).secret("t.Credential.password"));

        assertThat(stored.files()).isEqualTo(schema(file("Cred")).build().files());
    }

    @Test
    void noCommitAndNoUpgradeDropsAFieldThatHoldsSecrets() {
        createSealed(file("Cred").message("T", ".t.Cred cred = 2"));
        Schema.Builder newer = schema(file("Cred", "string note = 4").message("T", "string other = 3"));

        assertThatThrownBy(() -> commitBy(newer))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("would lose t.T.cred, which can hold secrets");
        assertThatThrownBy(() -> upgrade("main", newer)).hasMessageContaining("would lose t.T.cred");
    }

    @Test
    void noMergeDropsAFieldThatHoldsSecrets() {
        create(schema(file("Cred").message("T", ".t.Cred cred = 2")));
        upgrade("main", schema(file("Cred").message("T", ".t.Cred cred = 2")).secret("t.Cred.password"));
        upgrade("side", schema(file("Cred", "string note = 4").message("T", "string other = 3")));

        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThatThrownBy(() -> root.merge("side", "main")).hasMessageContaining("would lose t.T.cred");
        }
    }

    private static Schema.Builder extendedBy(String type) {
        FileDescriptorProto.Builder file = file("Cred").file();
        file.getMessageTypeBuilder(0).addExtensionRangeBuilder().setStart(100).setEnd(200);
        file.addExtensionBuilder()
                .setName("more")
                .setExtendee(".t.Root")
                .setNumber(100)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName(type);
        return schema(file);
    }

    @Test
    void anExtensionCannotLeadToASecret() {
        String refusal = "more of t.Root: an extension cannot hold secrets";
        assertThatThrownBy(extendedBy(".t.Cred").secret("t.Cred.password")::build)
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(refusal);

        createSealed(file("Cred"));
        assertThatThrownBy(() -> commitBy(extendedBy(".t.Cred")))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining(refusal);
        assertThat(commitBy(extendedBy(".t.CredRealm")).secretFields()).hasSize(1);
    }

    @Test
    void onlyAnExplicitKeyReplacesThatOfTheTree() {
        create(schema(file("Cred")));
        FileDescriptorSet printed = schema(file("Cred")).sealWith("one").build().files();

        assertThat(upgrade("main", Schema.builder(printed, "t.Root")).sealingKey())
                .isEqualTo("one");
        assertThat(upgrade("main", schema(file("Cred")).sealWith("two")).sealingKey())
                .isEqualTo("two");
        assertThat(upgrade("main", Schema.builder(printed, "t.Root")).sealingKey())
                .isEqualTo("two");
    }
}
