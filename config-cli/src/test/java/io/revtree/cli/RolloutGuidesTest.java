package io.revtree.cli;

import static java.util.function.UnaryOperator.identity;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.ShownSession.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The sessions of the guides on waves and halts, with their 20 switches. */
@DisabledOnOs(OS.WINDOWS)
class RolloutGuidesTest extends ReconciledLab {

    private static final String CHECK = "test ! -e down || { echo '/switches/s13 does not answer'; exit 1; }";

    @BeforeEach
    void createFleet() {
        cli = cli.with("REVTREE_AUTHOR", "anna");
        String proto = PROTO.replace("uint32 vlan = 2;", "uint32 vlan = 2; uint32 mtu = 3;");
        cli.run("schema", "--schema", cli.file("lab.proto", proto).toString()).succeeds();
        String switches = IntStream.rangeClosed(1, 20)
                .mapToObj(i -> "{name: s%02d, profile: %s}".formatted(i, i <= 12 ? "office" : "lab"))
                .collect(joining(", "));
        String tree = "{profiles: [{name: lab, mtu: 1500}, {name: office, mtu: 1500}], switches: [" + switches + "]}";
        assertThat(cli.runWith(tree, "import", "-", "--format", "yaml").code()).isZero();
    }

    private RunningCommand startWaves(String soak) {
        String check = script("healthy.sh", CHECK);
        RunningCommand push =
                start("/switches/*", "true", "--refs", "--waves", "1,10%,100%", "--soak", soak, "--check", check);
        push.awaitPrinted("is applied");
        return push;
    }

    private RunningCommand haltAtTheCanary() {
        RunningCommand push = startWaves("0s");
        awaitArrival(push);
        cli.file("down", "");
        assertThat(cli.run("set", "/profiles/lab", "mtu=90", "-m", "Lower the MTU")
                        .code())
                .isZero();
        push.await(() -> cli.run("rollout", "push").out().contains("HALT"));
        return push;
    }

    @Test
    void aChangeSoaksAtItsCanary() throws IOException {
        List<Step> steps = ShownSession.below("guides/rollouts.md", "## Make a change, and watch it")
                .steps();
        Step shown = steps.get(2);
        Step watch = new Step( // a pipe gets the time of day
                shown.command(),
                shown.output().stream()
                        .map(line -> line.replace("in 9 minutes", "…"))
                        .toList());

        try (RunningCommand push = startWaves("10m")) {
            assertThat(cli.run("rollout", "push", "now").code()).isZero();
            awaitArrival(push);
            push.await(() -> root.confirmations().keeper() != null);

            new ShownSession(steps.subList(0, 2)).replay(cli, identity());
            push.await(() -> cli.run("rollout", "push").out().contains("the soak ends"));
            new ShownSession(List.of(watch)).replay(cli, identity());
        }
    }

    @Test
    void aRevertAndARetryEndTheHalt() throws IOException {
        try (RunningCommand push = haltAtTheCanary()) {
            ShownSession.below("guides/halts.md", "## Find the cause").replay(cli, identity());
            Files.delete(folder.resolve("down"));

            ShownSession.below("guides/halts.md", "## Revert, and check again")
                    .replay(cli, command -> command.replaceFirst("[0-9a-f]{12}", "main"));
            awaitArrival(push);
        }
    }

    @Test
    void passingAHaltedWaveWarnsThatItsChangeSpreads() {
        try (RunningCommand push = haltAtTheCanary()) {
            push.awaitPrinted("halted");
            assertThat(cli.run("rollout", "push", "next").err())
                    .contains("had halted at /switches/s13", "revtree rollout push stop");
        }
    }

    @Test
    void skippingASoakWarnsOfNoHaltAndFreeingSaysThatNothingIsChecked() {
        try (RunningCommand push = startWaves("10m")) {
            push.await(() -> cli.run("rollout", "push").out().contains("the soak ends"));

            assertThat(cli.run("rollout", "push", "next").err()).doesNotContain("halted");
            assertThat(cli.run("rollout", "push", "now").err()).contains("without a health check");
        }
    }
}
