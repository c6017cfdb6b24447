package io.revtree.store.tck;

import io.revtree.store.KvStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("A FaultyStore without faults")
@Tag("ci")
class FaultlessStoreTest extends KvStoreContract {

    private final TinyStore.Content content = new TinyStore.Content();

    @Override
    protected KvStore open() {
        return FaultyStore.over(new TinyStore(content), 1);
    }
}
