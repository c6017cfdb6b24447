package io.revtree.it.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/guides/releasing.md, with a process for each instance of a {@link ReleasedController}. */
class ReleasingIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path devices;

    private final List<Process> processes = new ArrayList<>();
    private String url = "";
    private int lastSegment = 100;

    @AfterEach
    void killAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aFieldIsReplacedWhileTwoReleasesRunAndStepsAreTakenBack() throws Exception {
        try (Servers servers = Stand.start(Topology.REDIS)) {
            url = servers.url("releasing" + System.nanoTime());
            Instance third = addAndWriteBoth();
            try (KvStore store = KvStores.open(url);
                    ConfigRoot shell = ConfigRoot.load(store)) {
                remove(omit(third), shell);
                assertThat(Maintenance.verify(shell).faults()).isEmpty();
            }
        }
    }

    private Instance addAndWriteBoth() throws Exception {
        Instance first = start(1);
        first.run("set idle 7");
        Instance second = replace(first, 2);
        second = replace(replace(second, 1), 2);
        second.run("copy");
        return replace(second, 3);
    }

    /** The fourth release omits one field and adds another, while the third one has the lease. */
    private Instance omit(Instance third) throws Exception {
        third.run("set b 8");
        awaitDevice("b", "8");
        Instance fourth = start(4);
        fourth.run("address b 10.0.0.1");
        assertThat(fourth.ask("address idle 10.0.0.1")).isEqualTo("RuleViolationException");
        third.run("set b 9");
        awaitDevice("b", "9");
        writeInTurns(third, fourth);
        third.stop();
        awaitDevice("b", "9 10.0.0.1");
        return fourth;
    }

    private void remove(Instance fourth, ConfigRoot shell) throws Exception {
        assertThat(new Instance(5).nextLine()).contains("push", "pause");

        shell.reconcilers().pause("push", "anna");
        Instance fifth = new Instance(5);
        Instance twin = new Instance(5);
        assertThat(List.of(fifth.nextLine(), twin.nextLine())).containsOnly("started");
        shell.reconcilers().resume("push");
        writeInTurns(fourth, fifth);
        fourth.stop();
        twin.stop();
        replace(replace(fifth, 4), 5).stop();

        assertThat(shell.refresh().log().map(Commit::message))
                .filteredOn(message -> message.startsWith("migrate"))
                .hasSize(1);
        assertThat(shell.get("/devices/idle").toString()).isEqualToIgnoringWhitespace("id: \"idle\" segment: \"7\"");
        awaitDevice("idle", "7");
        awaitDevice("b", "9 10.0.0.1");
    }

    /** Starts a release beside a running one, which then stops. */
    private Instance replace(Instance running, int release) throws Exception {
        Instance next = start(release);
        writeInTurns(running, next);
        running.stop();
        return next;
    }

    /** The last write repeats the value that its instance saw last. */
    private void writeInTurns(Instance one, Instance other) throws IOException {
        String segment = String.valueOf(++lastSegment);
        one.run("set a " + segment);
        other.run("set a 1");
        one.run("set a " + segment);
        assertThat(other.ask("get a")).isEqualTo(segment);
        other.run("set c " + segment);
        assertThat(one.ask("get c")).isEqualTo(segment);
        assertThat(other.ask("get idle")).isEqualTo("7");
        awaitDevice("a", segment);
        awaitDevice("c", segment);
    }

    private void awaitDevice(String id, String state) {
        Eventually.holds(
                id + " has " + state,
                () -> Files.readString(devices.resolve(id)).equals(state));
    }

    private Instance start(int release) throws IOException {
        Instance instance = new Instance(release);
        assertThat(instance.nextLine()).isEqualTo("started");
        return instance;
    }

    private final class Instance {

        private final Process process;

        Instance(int release) throws IOException {
            process = PushProcess.java(ReleasedController.class, String.valueOf(release), url, devices.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            processes.add(process);
        }

        String nextLine() throws IOException {
            return String.valueOf(process.inputReader().readLine());
        }

        String ask(String command) throws IOException {
            process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return nextLine();
        }

        void run(String command) throws IOException {
            assertThat(ask(command)).as(command).isEqualTo("ok");
        }

        void stop() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(process.waitFor()).isZero();
        }
    }
}
