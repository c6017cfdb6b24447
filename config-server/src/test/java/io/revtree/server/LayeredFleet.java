package io.revtree.server;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A served tree whose hosts inherit from groups: h1 to h3 from core, and x from vault, which has a secret. h3 has its own MTU. */
final class LayeredFleet implements AutoCloseable, AccessPolicy {
    static final WriteOptions COMMIT = new WriteOptions(null, false, null, Choices.NONE, 100, null);
    static final WriteOptions DRY_RUN = WriteOptions.dryRun(Choices.NONE, 100);
    private static final Descriptor ROOT = EstateTree.root("""
            Root: groups=1:Group* hosts=2:Host*
            Group: id=1 mtu=2:int? dns=3* password=4? uplink=5?
            Host: id=1 mtu=2:int? dns=3* password=4? uplink=5? groups=6* note=7""");

    final Map<String, List<Grant>> grants = new HashMap<>();
    final List<Protection> protections = new ArrayList<>();
    final ServedNetwork served;
    final ConfigRoot root;

    LayeredFleet(Path folder) {
        this(folder, ServedNetwork.memory());
    }

    LayeredFleet(Path folder, KvStore kept) {
        Keyring keys = Keyring.generate(folder.resolve("key"));
        Schema schema = Schema.builder(ROOT)
                .child("estate.Root.groups", "id")
                .child("estate.Root.hosts", "id")
                .rules()
                .refersTo("estate.Host.groups", "/groups")
                .refersTo("estate.Host.uplink", "/hosts")
                .refersTo("estate.Group.uplink", "/hosts")
                .inherits("estate.Host", "groups")
                .secret("estate.Host.password")
                .secret("estate.Group.password")
                .sealWith(keys.publicKey())
                .build();
        Message content = node("Root", """
                groups { id: "core" mtu: 1500 dns: "a" }
                groups { id: "vault" mtu: 4711 password: "hunter2" }
                hosts { id: "h1" groups: "core" }
                hosts { id: "h2" groups: "core" }
                hosts { id: "h3" groups: "core" mtu: 1400 }
                hosts { id: "x" groups: "vault" }""");
        served = new ServedNetwork(
                kept,
                store -> ConfigRoot.builder(store, schema).keyring(keys).create(content),
                builder -> builder.withoutLogin("anna"));
        root = served.root;
    }

    static Message node(String type, String text) {
        Message.Builder node = DynamicMessage.newBuilder(ROOT.getFile().findMessageTypeByName(type));
        try {
            TextFormat.merge(text, node);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
        return node.build();
    }

    static Write set(String path, String... assignments) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignments))));
    }

    @Override
    public List<Grant> grants(Identity caller) {
        return grants.getOrDefault(caller.name(), List.of());
    }

    @Override
    public List<Protection> protections() {
        return List.copyOf(protections);
    }

    /** Gives a caller other rights, and returns its service. */
    TreeService as(String name, Grant... rights) {
        grants.put(name, List.of(rights));
        return service(new Identity(name, Identity.Ceiling.WRITE));
    }

    TreeService admin() {
        return service(new Identity("admin", Identity.Ceiling.ADMIN));
    }

    private TreeService service(Identity caller) {
        return new RootService(root, false).as(new Access(root, () -> this, who -> who).permit(caller, Audit.NONE));
    }

    Outcome write(Write write, WriteOptions options) {
        return admin().head("main").write(write, options);
    }

    /** Commits past all protections. */
    Outcome commit(String path, String... assignments) {
        return write(set(path, assignments), COMMIT.by(Passage.OVERRIDE));
    }

    long propose(Write write) {
        return Objects.requireNonNull(write(write, COMMIT.by(Passage.PROPOSAL)).proposal())
                .id();
    }

    @Override
    public void close() {
        served.close();
    }
}
