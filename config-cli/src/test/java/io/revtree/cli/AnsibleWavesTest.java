package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rolls a bad value out with a playbook that writes a file and restarts a service. Only the canary may ever be down. */
@Tag("ci")
@Timeout(300)
class AnsibleWavesTest extends AnsibleLab {

    private static final List<String> HOSTS = List.of("h1", "h2", "h3");

    @BeforeEach
    void writeProject() {
        cli.file("ansible.cfg", "[defaults]\ntransport = local\ngathering = explicit");
        cli.file("site.yml", """
                - hosts: web
                  tasks:
                    - raw: sh write {{ inventory_hostname }} {{ mtu }}
                      register: written
                      changed_when: written.stdout != ""
                      notify: restart
                  handlers:
                    - {name: restart, raw: 'sh restart {{ inventory_hostname }}'}
                """);
        cli.file("write", "grep -qsx $2 $1.conf || { echo $2 >$1.conf; echo changed; }");
        cli.file("restart", """
                [ $(cat $1.conf) -le 9000 ] && exec rm -f $1.down
                touch $1.down
                echo $1 >>outages
                [ ! -e hang ] || { rm hang; sleep 600; }
                exit 1
                """);
        revtree("add", "/hosts", "name=h3", "groups=[\"web\"]");
        // The hosts have the first state already, which saves three runs of Ansible.
        HOSTS.forEach(host -> cli.file(host + ".conf", "1500\n"));
        try (RunningCommand first = reconcile("10m", "true")) {
            awaitAllApplied(first);
        }
    }

    private RunningCommand reconcile(String timeout, String... command) {
        return cli.start(ShownCommand.arguments(
                "$ revtree reconcile push '/hosts/*' --native --waves 1,100% --soak 0s --key-file " + key()
                        + " --backoff 1s,1s --timeout " + timeout + " -- " + String.join(" ", command)));
    }

    private RunningCommand reconcile(String timeout) {
        return reconcile(
                timeout, program("push.sh", "#!/bin/sh\ncd; exec '" + SCRIPTS + "/driver' site.yml --no-templates"));
    }

    private void awaitAllApplied(RunningCommand push) {
        push.await(() -> cli.run("status").out().contains("3 of 3 applied"));
    }

    private List<String> outages() {
        try {
            return Files.readAllLines(folder.resolve("outages"));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Waits until restarts have failed so often, and the roll-out is halted. All must have been on the canary. */
    private void awaitHalt(RunningCommand push, int failures) {
        push.await(() -> outages().size() >= failures
                && cli.run("status", "--pending").out().contains("exit code 65")
                && cli.run("status").out().contains("HALT"));
        assertThat(outages()).containsOnly("h1");
    }

    private void assertThatARevertHeals(RunningCommand push, String commit) {
        revtree("revert", commit);
        push.await(() -> Files.notExists(folder.resolve("h1.down")));
        awaitAllApplied(push);
        assertThat(outages()).containsOnly("h1");
        HOSTS.forEach(host -> assertThat(folder.resolve(host + ".conf")).hasContent("1500"));
    }

    private String commitBadValue() {
        return cli.run("set", "/groups/web", "mtu=9999").commit();
    }

    @Test
    void neitherARetryNorAnotherInstancePassesACanaryThatIsDown() {
        String bad = commitBadValue();
        try (RunningCommand push = reconcile("10m")) {
            awaitHalt(push, 1);
            revtree("retry", "push", "--all");
            awaitHalt(push, 2);
        }
        try (RunningCommand other = reconcile("10m")) {
            revtree("retry", "push", "--all");
            awaitHalt(other, 3);
            assertThatARevertHeals(other, bad);
        }
    }

    @Test
    @Tag("full")
    void aCorrectionOfTheWrongValuePassesNoCanaryThatIsDown() {
        try (RunningCommand push = reconcile("10m")) {
            String bad = cli.run("set", "/groups/web", "mtu=9999", "ntp=new").commit();
            awaitHalt(push, 1);
            revtree("rm", "/groups/web", "--field", "ntp");
            awaitHalt(push, 2);
            assertThatARevertHeals(push, bad);
        }
    }

    @Test
    @Tag("full")
    void aHandlerThatTimesOutIsRunAgain() {
        cli.file("hang", "");
        String bad = commitBadValue();
        try (RunningCommand push = reconcile("20s")) {
            awaitHalt(push, 2);
            assertThat(push.printed()).contains("timed out");
            assertThatARevertHeals(push, bad);
        }
    }
}
