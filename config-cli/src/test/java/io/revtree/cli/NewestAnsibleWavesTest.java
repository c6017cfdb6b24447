package io.revtree.cli;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The same tests on the {@link NewestAnsible}. */
@Tag("full")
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
