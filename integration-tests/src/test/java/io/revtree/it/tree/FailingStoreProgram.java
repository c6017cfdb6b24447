package io.revtree.it.tree;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.ConfigRoot;
import io.revtree.Registration;
import io.revtree.it.Clients;
import io.revtree.it.Together;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.TcpRecorder;
import io.revtree.it.stand.Trace;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Process that provokes faults of a store, and prints all messages. */
final class FailingStoreProgram {

    private static final BlobId ID = BlobId.of(1, 2, 3, 4);

    private FailingStoreProgram() {}

    /**
     * Runs it.
     *
     * @param arguments the log file, the URL of a store on this machine, and URLs that must be refused
     */
    public static void main(String[] arguments) throws Exception {
        Path log = Path.of(arguments[0]);
        String url = arguments[1];
        System.out.println(StoreUrl.parse(url));
        Clients.load(url);
        int port = StoreUrl.parse(url).hosts(1).get(0).port();
        try (TcpRecorder wire = new TcpRecorder(port)) {
            String wired = url.replace(":" + port, ":" + wire.port());
            KvStore store = KvStores.open(wired);
            ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance());
            Registration watch = root.watch("/adapters/*", event -> System.out.println(event));
            io.revtree.store.RefSubscription hints = store.watchRefs("", hint -> {});
            root.add("/adapters", Adapter.newBuilder().setId("1").build());
            System.out.println(store + " " + root + " " + watch + " " + hints);
            wire.cut();
            Eventually.holds("the log mentions it", () -> Files.readString(log).contains("RefWatch"));
            Map<String, Runnable> calls = Map.of(
                    "read", () -> store.readRef("heads/main"),
                    "write", () -> store.publish(Map.of(ID, new byte[1]), "heads/x", null, new byte[1]),
                    "delete", () -> store.deleteBlobs(List.of(ID), store.moment()),
                    "commit", () -> root.remove("/adapters/1"),
                    "open", () -> KvStores.open(wired));
            Together.forEach(List.copyOf(calls.entrySet()), call -> print(call.getKey(), call.getValue()));
            wire.mend();
            Eventually.holds("the store continues", () -> store.readRef("heads/main") != null);
            root.close();
            store.close();
            print("closed", () -> store.readRef("heads/main"));
        }
        Together.forEach(
                List.of(arguments).subList(2, arguments.length),
                refused -> print("refused", () -> KvStores.open(refused)));
        print("nonsense", () -> KvStores.open(UrlOptions.with(url, "nonsense=1")));
    }

    private static void print(String what, Runnable call) {
        Throwable fault = catchThrowable(call::run);
        System.out.println("TROUBLE " + what + ": " + fault + "\n" + (fault == null ? "none" : Trace.of(fault)));
    }
}
