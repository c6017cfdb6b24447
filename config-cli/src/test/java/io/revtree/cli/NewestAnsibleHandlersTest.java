package io.revtree.cli;

import org.junit.jupiter.api.BeforeEach;

/** The same tests on the {@link NewestAnsible}. */
class NewestAnsibleHandlersTest extends AnsibleHandlersTest {

    @BeforeEach
    void needsThatVersion() {
        NewestAnsible.assumeInstalled();
    }

    @Override
    String searchPath() {
        return NewestAnsible.before(super.searchPath());
    }
}
