package io.revtree.sealing;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.ListValue;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.Keyring;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import io.revtree.sealing.fleet.Login;
import io.revtree.sealing.fleet.Vault;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A store with a key file, the roots that a test opens on it, and messages of {@code fleet.proto}. */
final class Fleets implements AutoCloseable {

    static final String A = "/devices/a";
    static final String B = "/devices/b";
    static final String PLAIN = "hunter2";

    final KvStore store = KvStores.open("memory:");
    final Path folder;
    Keyring keys;

    private final List<ConfigRoot> roots = new ArrayList<>();

    Fleets(Path folder) {
        this.folder = folder;
        this.keys = Keyring.generate(folder.resolve("key"));
    }

    /** Returns the schema with all its secrets, and with the newest key. */
    Schema.Builder marked() {
        Schema.Builder schema = Schema.builder(Fleet.getDefaultInstance()).sealWith(keys.publicKey());
        for (String field : List.of(
                "Fleet.token",
                "Device.password",
                "Device.key",
                "Device.communities",
                "Device.tokens",
                "Device.vault",
                "Login.password")) {
            schema.secret("fleet." + field);
        }
        return schema;
    }

    /** Creates the tree with the devices a and b, and returns a root without the key. */
    ConfigRoot create(Schema.Builder schema) {
        Fleet fleet = Fleet.newBuilder()
                .addDevices(device("a").setPassword(PLAIN + "-a"))
                .addDevices(device("b").setPassword(PLAIN + "-b"))
                .build();
        return kept(ConfigRoot.builder(store, schema.build()).create(fleet));
    }

    ConfigRoot create() {
        return create(marked());
    }

    ConfigRoot createUnmarked() {
        return create(Schema.builder(Fleet.getDefaultInstance()));
    }

    /** Opens a program that has the key, and whose own schema says nothing of secrets. */
    ConfigRoot keyHolder() {
        return kept(ConfigRoot.builder(store).keyring(keys).load(Fleet.getDefaultInstance()));
    }

    ConfigRoot writer() {
        return kept(ConfigRoot.load(store, Fleet.getDefaultInstance()));
    }

    /** Opens a program that can upgrade the schema. */
    ConfigRoot with(Schema.Builder schema, boolean hasKey) {
        ConfigRoot.Builder builder = ConfigRoot.builder(store, schema.build());
        return kept((hasKey ? builder.keyring(keys) : builder).load());
    }

    /** Adds a key, and seals the main branch with it. */
    void rekey() {
        keys = keys.withNewKey();
        with(marked(), true).upgradeSchema("rekey");
    }

    ConfigRoot kept(ConfigRoot root) {
        roots.add(root);
        return root;
    }

    @Override
    public void close() {
        roots.forEach(ConfigRoot::close);
        store.close();
    }

    static Device.Builder device(String name) {
        return Device.newBuilder().setName(name);
    }

    static Login login(String user, String password) {
        return Login.newBuilder().setUser(user).setPassword(password).build();
    }

    /** Returns a device with a text in each kind of secret place. */
    static Device everywhere(String name, String text) {
        Value value = Value.newBuilder().setStringValue(text).build();
        Struct free = Struct.newBuilder()
                .putFields("one", value)
                .putFields(
                        "many",
                        Value.newBuilder()
                                .setListValue(ListValue.newBuilder().addValues(value))
                                .build())
                .build();
        return device(name)
                .setPassword(text)
                .setKey(ByteString.copyFromUtf8(text).concat(ByteString.fromHex("ff00")))
                .addAllCommunities(List.of(text, "", text))
                .putTokens("api", text)
                .putLogins(-1, login("root", text))
                .setVault(Vault.newBuilder()
                        .setText(text)
                        .setNumber(7)
                        .setWrapped(StringValue.of(text))
                        .setFree(free)
                        .setPacked(Any.pack(login(text, text))))
                .setExtension(Any.pack(Any.pack(login("nested", text))))
                .setOpen(Vault.newBuilder().setText("open"))
                .addSpares(login("first", text))
                .addUsers(login("anna", text))
                .build();
    }

    static String password(ConfigView view, String path) {
        return view.get(path, Device.class).getPassword();
    }

    /** Returns the plain password in the newest state. */
    static String revealed(ConfigBranch branch, String path) {
        return branch.refresh().reveal(path, Device.class).getPassword();
    }

    /** Returns the violations that refuse a commit, as lines; none if it lands. */
    static List<String> refusal(Runnable commit) {
        RuleViolationException refused = catchThrowableOfType(RuleViolationException.class, commit::run);
        return refused == null
                ? List.of()
                : refused.violations().stream().map(Violation::toString).toList();
    }
}
