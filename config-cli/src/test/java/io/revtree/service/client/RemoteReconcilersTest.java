package io.revtree.service.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The reconcilers of a server answer as those of the root behind it. */
class RemoteReconcilersTest {

    @Test
    void theAnswersAreThoseOfTheRoot() throws InterruptedException {
        try (ServedSite site = new ServedSite()) {
            Reconcilers local = site.local.reconcilers();
            Reconcilers remote = site.remote.reconcilers();
            add(site, "a b&c");
            try (Reconciler push = Reconciler.builder(site.root, "push", "/items/*", Message.class)
                    .start(target -> {})) {
                assertThat(remote.await(push.name(), "main", Duration.ofMinutes(2))
                                .isComplete())
                        .isTrue();
                assertThatThrownBy(() -> remote.forget("push")).isInstanceOf(ReconcilerException.class);
            }
            add(site, "d");

            List<Function<Reconcilers, Object>> reads = List.of(
                    Reconcilers::list,
                    any -> any.targets("push", new TargetQuery("/items", false, null, Integer.MAX_VALUE)),
                    any -> any.targets("push", TargetQuery.ALL.after("/items/a b&c")),
                    any -> String.valueOf(any.target("push", "/items/a b&c")),
                    any -> String.valueOf(any.target("push", "/items/none")),
                    any -> any.unsent("push", "/items/d").changes().stream()
                            .map(ConfigChange::path)
                            .toList(),
                    any -> any.arrivals("push", Collections.nCopies(101, "main")));
            reads.forEach(read -> assertThat(read.apply(remote)).isEqualTo(read.apply(local)));
            for (String name : List.of("pull", "", "..", "push/targets", "push?x")) {
                assertThatThrownBy(() -> remote.target(name, "/items/d"))
                        .isInstanceOf(ReconcilerException.class)
                        .hasMessageContaining("there is no reconciler");
            }

            remote.forget("push");
            assertThat(local.list()).isEmpty();
        }
    }

    private static void add(ServedSite site, String id) {
        Descriptor item = site.local.at(null).place("/items").type();
        site.root.add(
                "/items",
                DynamicMessage.newBuilder(item)
                        .setField(item.findFieldByName("id"), id)
                        .build());
    }
}
