package io.revtree.service.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests for phrases of messages. */
class ArgumentsTest {

    @Test
    void argumentsAreQuotedForAPosixShell() {
        assertThat(Arguments.quoted("/devices/olt-01")).isEqualTo("/devices/olt-01");
        assertThat(Arguments.quoted("vlan=7")).isEqualTo("vlan=7");
        assertThat(Arguments.quoted("")).isEqualTo("''");
        assertThat(Arguments.quoted("two words")).isEqualTo("'two words'");
        assertThat(Arguments.quoted("it's $HOME")).isEqualTo("'it'\\''s $HOME'");
        assertThat(Arguments.quoted("ä")).isEqualTo("'ä'");
    }
}
