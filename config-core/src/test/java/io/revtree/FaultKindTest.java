package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.RevtreeException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class FaultKindTest {

    private static FaultKind of(ThrowingCallable call) {
        return FaultKind.of(catchThrowable(call));
    }

    @Test
    void faultsOfCallsHaveTheirKinds() {
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            assertThat(of(() -> root.get("adapters"))).isEqualTo(FaultKind.INVALID);
            assertThat(of(() -> root.get("/adapters/x"))).isEqualTo(FaultKind.NOT_FOUND);
            assertThat(of(() -> root.at("never"))).isEqualTo(FaultKind.NOT_FOUND);
            assertThat(of(() -> root.add("/adapters", Sample.adapter("1")))).isEqualTo(FaultKind.EXISTS);
            assertThat(of(() -> ConfigRoot.create(store, Sample.base()))).isEqualTo(FaultKind.EXISTS);
            assertThat(of(() -> root.strict()
                            .update("/", Voltha.newBuilder().setVersion("2").build())))
                    .isEqualTo(FaultKind.REFUSED);
            assertThat(of(() -> root.add(
                            "/adapters",
                            Adapter.newBuilder().setId("x".repeat(5000)).build())))
                    .isEqualTo(FaultKind.TOO_LARGE);
            ConfigBranch topic = root.branch("topic", "main");
            Sample.set(topic, "1", "theirs");
            Sample.set(root, "1", "ours");
            assertThat(of(() -> root.merge("topic"))).isEqualTo(FaultKind.CONFLICT);
        }
    }

    @Test
    void oneClassCatchesTheFaultsOfATreeAndOfItsStore() {
        assertThat(RevtreeException.class)
                .isAssignableFrom(ConfigException.class, StoreUnavailableException.class, UnknownCommitException.class);
    }

    @Test
    void faultsOfStoresHaveTheirKinds() {
        assertThat(FaultKind.of(new StoreUnavailableException("down"))).isEqualTo(FaultKind.TRY_AGAIN);
        assertThat(FaultKind.of(new UnknownOutcomeException("no answer"))).isEqualTo(FaultKind.OUTCOME_UNKNOWN);
        assertThat(FaultKind.of(new StoreException("full"))).isEqualTo(FaultKind.STORE);
        assertThat(FaultKind.of(new CorruptObjectException("gone"))).isEqualTo(FaultKind.DAMAGED);
    }

    @Test
    void exceptionsThatCarryAnotherOneAreLookedThrough() {
        Throwable inner = new NodeNotFoundException("/x", "there is no such node");
        assertThat(FaultKind.of(new ExecutionException(new CompletionException(inner))))
                .isEqualTo(FaultKind.NOT_FOUND);
        assertThat(FaultKind.of(new CompletionException("empty", null))).isEqualTo(FaultKind.INTERNAL);
        assertThat(FaultKind.of(new IllegalStateException(inner))).isEqualTo(FaultKind.INTERNAL);
    }
}
