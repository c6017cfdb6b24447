package io.revtree.cli;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.ProposedCommit;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;

/** A server in this JVM for the small tree of {@link CommandLineRun}, with a check that refuses VLANs above 4094. */
final class ServedTree implements AutoCloseable {

    private final Path folder;
    private final CommandLineRun direct;
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;
    private final String writer;
    private final String reader;

    /** Serves a branch, which begins as a copy of main. */
    ServedTree(Path folder, String branch) throws IOException {
        this.folder = folder;
        direct = new CommandLineRun(folder).initSmall();
        if (!branch.equals("main")) {
            direct.run("branch", branch).prints();
        }
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        writer = tokens.add("anna", Role.WRITE);
        reader = tokens.add("rita", Role.READ);
        store = KvStores.open("rocksdb:" + direct.store());
        root = ConfigRoot.builder(store)
                .branch(branch)
                .check(ServedTree::checkVlans)
                .load();
        server = TestServers.builder(root).tokens(tokens).port(0).start();
    }

    private static void checkVlans(ProposedCommit commit, Violations out) {
        for (ConfigChange change : commit.diff().changes()) {
            Message node = change.after();
            FieldDescriptor vlan =
                    node == null ? null : node.getDescriptorForType().findFieldByName("vlan");
            if (node != null && vlan != null && (int) node.getField(vlan) > 4094) {
                out.add(new Violation(change.path(), "vlan", "vlan-range", "a VLAN is at most 4094"));
            }
        }
    }

    String url() {
        return "http://" + server.uri().getAuthority();
    }

    /** Returns the token of anna, who may write. */
    String writer() {
        return writer;
    }

    /** Returns the token of rita, who may only read. */
    String reader() {
        return reader;
    }

    /** Returns a shell that reads the store itself. */
    CommandLineRun direct() {
        return direct;
    }

    /** Returns a new shell whose variables name the server and anna's token. */
    CommandLineRun client() {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", url())
                .with("REVTREE_TOKEN", writer);
    }

    @Override
    public void close() {
        try (store;
                root) {
            server.close();
        }
    }
}
