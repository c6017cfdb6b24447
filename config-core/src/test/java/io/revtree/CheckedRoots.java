package io.revtree;

import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.tck.FaultyStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Processes on one faulty store, each with its own checks. */
abstract class CheckedRoots {

    /** Refuses adapters whose version is {@code bad}. */
    static final CommitCheck NO_BAD_VERSION = (commit, out) -> {
        for (FoundNode node : commit.changed("/adapters/*")) {
            if (((Adapter) node.message()).getVersion().equals("bad")) {
                out.add(badVersion(node.path()));
            }
        }
    };

    final FaultyStore store = FaultyStore.over(Sample.store(), 1);

    /** The process that created the tree, without checks. */
    final ConfigRoot other = ConfigRoot.builder(store).follow(false).create(Sample.base());

    private final List<ConfigRoot> opened = new ArrayList<>(List.of(other));

    @AfterEach
    void close() {
        opened.forEach(ConfigRoot::close);
        store.close();
    }

    static Violation badVersion(String path) {
        return new Violation(path, "version", "no-bad", "the version is bad");
    }

    ConfigRoot open(CommitCheck... checks) {
        return open(ConfigRoot.builder(store).follow(false), checks);
    }

    ConfigRoot open(ConfigRoot.Builder builder, CommitCheck... checks) {
        List.of(checks).forEach(builder::check);
        ConfigRoot root = builder.load(Voltha.getDefaultInstance());
        opened.add(root);
        return root;
    }
}
