package io.revtree.it.reconciler;

import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.it.Clients;
import io.revtree.reconciler.Reconciler;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A process with one instance of a reconciler, which brings adapters to {@link FileDevices}. */
final class PushProgram {

    static final String NAME = "push";

    private PushProgram() {}

    /**
     * Prints a line when the instance has started, and stops it in order when stdin ends.
     *
     * @param arguments the URL of the tree, the folder of the devices, and the name of the instance
     */
    public static void main(String[] arguments) throws IOException {
        Clients.load(arguments[0]);
        ConfigRoot root = ConfigRoot.load(KvStores.open(arguments[0]), Voltha.getDefaultInstance());
        Reconciler push = start(root, new FileDevices(Path.of(arguments[1])), arguments[2]);
        System.out.println("started");
        System.in.readAllBytes();
        push.close();
        System.exit(0);
    }

    static Reconciler start(ConfigRoot root, FileDevices devices, String instance) {
        return Reconciler.builder(root, NAME, "/adapters/*", Adapter.class)
                .instance(instance)
                .timeout(Duration.ofSeconds(2))
                .backoff(Duration.ofMillis(50), Duration.ofMillis(500))
                .start(target -> devices.call(
                        target.path().substring("/adapters/".length()),
                        target.number(),
                        target.isRemoved() ? FileDevices.BLANK : state(target.wanted(), target.view())));
    }

    /** Returns the state of a device, which also depends on a setting that all share. */
    static String state(Adapter adapter, ConfigView tree) {
        return adapter.getVersion() + " " + tree.get("/", Voltha.class).getLogLevel();
    }
}
