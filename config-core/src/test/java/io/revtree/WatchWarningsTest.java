package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A program from before a conversion says why it gets no further. */
class WatchWarningsTest {

    private static final Schema OLD = schema("uint32");

    private final KvStore store = Sample.store();

    private static Schema schema(String vlanType) {
        return new ProtoFile("proto3")
                .message("Device", "string id = 1", vlanType + " vlan = 2")
                .message("Root", "repeated .t.Device devices = 1")
                .schema()
                .child("t.Root.devices", "id")
                .build();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aConversionIsReportedWithItsRemedyEvenDuringAnOutage() throws InterruptedException {
        AtomicBoolean isDown = new AtomicBoolean();
        KvStore failing = new ForwardingStore(store) {
            @Override
            public byte @Nullable [] readRef(String name) {
                byte[] value = super.readRef(name);
                if (isDown.get()) {
                    throw new StoreUnavailableException("down");
                }
                return value;
            }
        };
        BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
        ConfigObserver observer = new ConfigObserver() {
            @Override
            public void watchDelayed(String branch, Throwable fault) {
                faults.add(fault);
            }
        };
        try (ConfigRoot old = ConfigRoot.builder(failing, OLD)
                        .pollInterval(Duration.ofMillis(10))
                        .observer(observer)
                        .create(DynamicMessage.getDefaultInstance(OLD.root()));
                ConfigRoot shell = ConfigRoot.load(store);
                CapturedLog log = new CapturedLog()) {
            isDown.set(true);
            assertThat(faults.poll(1, TimeUnit.MINUTES)).isInstanceOf(StoreUnavailableException.class);
            shell.migrate(Migration.to(schema("uint64")));
            isDown.set(false);

            assertThat(faults.poll(1, TimeUnit.MINUTES)).isInstanceOf(SchemaMismatchException.class);
            assertThat(log.text()).contains("cannot follow branch 'main'", "start it again with the new schema");
            assertThatThrownBy(() -> old.count("/devices")).isInstanceOf(SchemaMismatchException.class);
        }
    }
}
