package io.revtree.internal.proto.value;

import static io.revtree.internal.proto.value.Listeners.ROUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.ShiftedElementException;
import io.revtree.TypeMismatchException;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Route;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests for reading and setting one value of a node, and for the check that a position still names its element. */
class FieldAccessTest {

    private static final String WEB = "/listeners/web";

    private final KvStore store = KvStores.open("memory:" + UUID.randomUUID());
    private final ConfigRoot root = ConfigRoot.create(
            store,
            Gateway.newBuilder().addListeners(Listeners.withRoutes("a", "b")).build());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void aBranchAndATransactionSetValuesAtAnyDepth() {
        root.setField(WEB, "values.image.tag", "v1");
        try (ConfigTransaction transaction = root.begin()) {
            transaction.setField(WEB, ROUTES + "[+]", Listeners.route("c"));
            transaction.setField(WEB, ROUTES + "[name=c].priority", Route.Priority.HIGH);
            transaction.setField(WEB, ROUTES + "[0]", null);
            transaction.commit();
        }

        assertThat(root.getField(WEB, "values.image.tag").json()).isEqualTo("\"v1\"");
        assertThat(root.head().getField(WEB, ROUTES + "[1].priority").json()).isEqualTo("\"HIGH\"");
        assertThat(root.getField(WEB, ROUTES + "[0].cluster").value()).isEqualTo("to-b");
        assertThatThrownBy(() -> root.setField(WEB, "port", "80")).isInstanceOf(TypeMismatchException.class);
        assertThatThrownBy(() -> root.getField(WEB, "probes[0]")).isInstanceOf(InvalidPathException.class);
    }

    @Test
    void aPositionHoldsWhileItsElementIsOnlyEdited() {
        Listener first = Listeners.withRoutes("a", "b");

        check(first, Listeners.withRoutes("a", "b", "c"));
        check(first, Listeners.withRoutes("z", "b"));
        check(first, Listeners.SCHEMA.with(first, FieldPath.parse(ROUTES + "[1].cluster"), "other"));
    }

    @Test
    void aPositionIsRefusedIfItsElementHasShiftedOrWasReplaced() {
        for (String now : new String[] {"z a b", "b a", "a c", "b", "a"}) {
            assertThatThrownBy(
                            () -> check(Listeners.withRoutes("a", "b"), Listeners.withRoutes(now.split(" ", -1))), now)
                    .isInstanceOf(ShiftedElementException.class);
        }
    }

    private static void check(Listener first, Listener now) {
        ValueTrace.requireSameElements(
                WEB,
                FieldPath.parse(ROUTES + "[1].timeout"),
                (NestedValue) Listeners.SCHEMA.get(first, FieldPath.NODE),
                (NestedValue) Listeners.SCHEMA.get(now, FieldPath.NODE));
    }
}
