package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty value is what a script passes after its command for the secret has failed. */
class EmptySecretTest {
    private final CommandLineRun revtree;

    EmptySecretTest(@TempDir Path folder) {
        revtree = FleetTree.in(folder);
        revtree.run("add", "/devs", "name=a", "serial_no=x", "password=hunter2").commit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/devs/a password=",
                "/devs/* --where name=a vlan=2 password=",
                "/devs/a --json {\"password\":\"\"}",
                "/devs/a --yaml password:",
                "/devs/a --field password --json \"\""
            })
    void clearingASecretIsReportedWithTheWayBack(String arguments) {
        assertThat(revtree.run(("set --dry-run " + arguments).split(" ")).err())
                .contains("removes the secret /devs/a password");

        CommandLineRun.Result cleared = revtree.run(("set " + arguments).split(" "));

        String id = cleared.out().substring(0, 12);
        assertThat(cleared.code()).isZero();
        assertThat(cleared.err()).contains("removes the secret /devs/a password", "revtree revert " + id);
        revtree.run("revert", id).commit();
        assertThat(revtree.run("get", "/devs/a", "--reveal").out()).contains("hunter2");
    }

    @Test
    void otherEmptyValuesAndAnExplicitRemovalAreSilent() {
        revtree.run("set", "/devs/a", "serial_no=", "password=c2VjcmV0IQ==").commit();
        revtree.run("rm", "/devs/a", "--field", "password").commit();
        revtree.run("set", "/devs/a", "vlan=2", "password=").commit();
    }
}
