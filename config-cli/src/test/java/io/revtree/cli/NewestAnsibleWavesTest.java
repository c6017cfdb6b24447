package io.revtree.cli;

import org.junit.jupiter.api.BeforeEach;

/** The same tests on the {@link NewestAnsible}. */
class NewestAnsibleWavesTest extends AnsibleWavesTest {

    @BeforeEach
    void needsThatVersion() {
        NewestAnsible.assumeInstalled();
    }

    @Override
    String searchPath() {
        return NewestAnsible.before(super.searchPath());
    }
}
