package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.MergeConflictException;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Choices in a revert of several commits hold only for the values that the caller has seen. */
class RevertChoicesTest {
    private static final String OLT = "/devices/olt-1";

    private final SmallNetwork network = new SmallNetwork();
    private final String first = set("vlan", 5);
    private final String second = set("firmware_version", "2");
    private final String seen = set("vlan", 9);

    @AfterEach
    void close() {
        network.close();
    }

    private String set(String field, Object value) {
        network.root.setField(OLT, field, value);
        return network.root.head().commit().id().toString();
    }

    private Outcome revertOntoSeen() {
        WriteOptions options = new WriteOptions(null, false, null, Choices.of(List.of("theirs"), seen), 0, null);
        return network.service.head(null).write(new Write.Revert(List.of(first, second)), options);
    }

    @Test
    void aChoiceHoldsAtANodeThatANewerCommitHasChangedToo() {
        assertThat(revertOntoSeen().kind()).isEqualTo(Outcome.Kind.COMMITTED);

        assertThat(network.root.diff(first + "~1", "main").changes()).isEmpty();
    }

    @Test
    void aValueThatHasChangedAgainIsANewConflict() {
        set("vlan", 10);

        assertThatThrownBy(this::revertOntoSeen)
                .isInstanceOf(MergeConflictException.class)
                .hasMessageContaining("vlan in reverting " + first);
    }
}
