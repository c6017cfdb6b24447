package io.revtree;

import com.google.protobuf.FieldMask;
import io.revtree.sample.Adapter;
import io.revtree.sample.AdapterConfig;
import io.revtree.sample.HealthStatus;
import io.revtree.sample.LogLevel;
import io.revtree.sample.Note;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Tree for many tests. */
final class Sample {

    private Sample() {}

    /** A root '1' whose health is DYING, with the adapters '0' to '4', each at log level ERROR. */
    static Voltha base() {
        Voltha.Builder root = Voltha.newBuilder()
                .setInstanceId("1")
                .setHealth(HealthStatus.newBuilder().setState(HealthStatus.State.DYING));
        for (int i = 0; i < 5; i++) {
            root.addAdapters(adapter(String.valueOf(i)));
        }
        return root.build();
    }

    static Adapter adapter(String id) {
        return Adapter.newBuilder()
                .setId(id)
                .setVendor("vendor")
                .setConfig(AdapterConfig.newBuilder().setLogLevel(LogLevel.ERROR))
                .build();
    }

    static Adapter adapter(String id, String version) {
        return adapter(id).toBuilder().setVersion(version).build();
    }

    /** Returns an adapter that is too large to be stored inside its parent. */
    static Adapter large(String id, String version) {
        return adapter(id, version).toBuilder().setVendor("v".repeat(300)).build();
    }

    static Note note(String text) {
        return Note.newBuilder().setText(text).build();
    }

    /** Sets the version of an adapter. */
    static void set(ConfigEditor editor, String id, String version) {
        editor.update(
                "/adapters/" + id,
                Adapter.newBuilder().setVersion(version).build(),
                FieldMask.newBuilder().addPaths("version").build());
    }

    /** Returns the version of an adapter. */
    static String version(ConfigView view, String id) {
        return view.get("/adapters/" + id, Adapter.class).getVersion();
    }

    /** Returns the version of the adapter after a change. */
    static String version(ConfigChange change) {
        return after(change).getVersion();
    }

    /** Returns the adapter after a change. */
    static Adapter after(ConfigChange change) {
        return (Adapter) Objects.requireNonNull(change.after());
    }

    /** Opens a new store in memory. */
    static KvStore store() {
        return KvStores.open("memory:");
    }

    /** Runs a call in another thread, which is outside the function of this thread's transaction, and waits for it. */
    static void elsewhere(Runnable call) {
        CompletableFuture.runAsync(call, Thread::startVirtualThread).join();
    }
}
