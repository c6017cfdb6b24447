package consumers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import consumers.sites.Site;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import org.junit.jupiter.api.Test;

class OldProtobufTest {

    @Test
    void anOldProtobufIsNamedInTheError() {
        try (KvStore store = KvStores.open("memory:old-protobuf")) {
            Throwable fault = assertThrows(Throwable.class, () -> ConfigRoot.open(store, Site.getDefaultInstance()));
            assertTrue(fault.getMessage().contains("protobuf-java-3.25.8.jar"), fault::toString);
        }
    }
}
