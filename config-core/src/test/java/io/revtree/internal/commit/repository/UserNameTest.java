package io.revtree.internal.commit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests for the default author in processes whose user has no name. */
class UserNameTest {

    @Test
    void theNameOfTheUserGoesFirst() {
        assertThat(UserName.of("ann", Map.of("USER", "other"))).isEqualTo("ann");
    }

    @Test
    void aUserWithoutNameIsNamedByTheEnvironment() {
        assertThat(UserName.of("?", Map.of("USER", "ann"))).isEqualTo("ann");
        assertThat(UserName.of("", Map.of("LOGNAME", "bob", "USER", ""))).isEqualTo("bob");
        assertThat(UserName.of(null, Map.of("USER", "ann"))).isEqualTo("ann");
    }

    @Test
    void otherwiseTheNumberOfTheUserIsTaken() {
        assertThat(UserName.of("?", Map.of())).matches("user \\d+|unknown");
    }
}
