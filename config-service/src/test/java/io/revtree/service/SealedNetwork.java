package io.revtree.service;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The small network, whose devices have a secret, behind a service that has the key. */
final class SealedNetwork implements AutoCloseable {

    static final String OWN = "/devices/olt-1";
    static final String OTHER = "/devices/olt-2";
    static final String SECRET = "snmp_community";
    static final WriteOptions COMMIT = new WriteOptions(null, false, null, Choices.NONE, 100, null);

    private final SmallNetwork network = new SmallNetwork();
    private Keyring keys;
    final ConfigRoot root;

    /** Begins with plain values. */
    SealedNetwork(Path folder) {
        keys = Keyring.generate(folder.resolve("key"));
        root = ConfigRoot.builder(network.store).keyring(keys).load(Network.getDefaultInstance());
        root.setField(OWN, SECRET, "own");
        root.setField(OTHER, SECRET, "other");
    }

    /** Marks the field if need be, and changes the key. */
    void reseal() {
        keys = keys.withNewKey();
        upgrade("main", schema -> schema.secret("access.Device." + SECRET).sealWith(keys.publicKey()));
    }

    void upgrade(String branch, UnaryOperator<Schema.Builder> change) {
        Schema schema =
                change.apply(Schema.builder(Network.getDefaultInstance())).build();
        try (ConfigRoot owner = ConfigRoot.builder(network.store, schema)
                .keyring(keys)
                .branch(branch)
                .load()) {
            owner.upgradeSchema("schema");
        }
        root.branch(branch).refresh();
    }

    /** Returns the service for a caller. The branch release is protected, and the branches other/* belong to others. */
    TreeService team(Grant grant) {
        AccessPolicy policy = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return List.of(grant);
            }

            @Override
            public List<Protection> protections() {
                return List.of(new Protection("release", List.of("/adapters/**"), 1));
            }

            @Override
            public Set<String> branchPatterns() {
                return Set.of("*", "team/*", "other/*", "staging");
            }
        };
        return new RootService(root, false)
                .as(new Access(root, () -> policy, caller -> caller)
                        .permit(new Identity("team", Identity.Ceiling.WRITE), Audit.NONE));
    }

    static Grant grant(String writable, String... revealable) {
        return new Grant(
                List.of(),
                List.of(writable + "/**"),
                List.of(revealable),
                List.of(),
                List.of("main", "release", "team/*"));
    }

    static Write set(String path, String assignment) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignment))));
    }

    static Outcome write(TreeService caller, String branch, Write write) {
        return caller.head(branch).write(write, COMMIT);
    }

    Device revealed(String branch, String path) {
        return root.at(branch).reveal(path, Device.class);
    }

    @Override
    public void close() {
        root.close();
        network.close();
    }
}
