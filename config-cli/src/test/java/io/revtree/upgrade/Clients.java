package io.revtree.upgrade;

import static org.assertj.core.api.Assertions.contentOf;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The clients of a deployment: a script with the command line, a program with the library, and a process of {@code revtree watch}. */
final class Clients implements AutoCloseable {

    /** The node in which the script counts, so that its agent is always busy. */
    private static final String BUSY_HOST = "/hosts/h1";

    /** The node that only {@link #awaitCommits} changes, so that its agent is waiting for a call when a server stops. */
    private static final String IDLE_HOST = "/hosts/h2";

    /** The node in which the program counts. */
    private static final String COUNTER = "/settings/counter";

    /** A line of the watch. */
    record Change(String commit, String path, int value) {}

    private final Path folder;
    private final Processes processes;
    private final Deployment deployment;
    private final CountingWriter script;
    private final List<Change> changes = new ArrayList<>();
    private volatile Release commandLine;
    private Release.Program program;
    private CountingWriter programWriter;
    private int idleValue = 1;
    private int parsedLength;

    Clients(Path folder, Processes processes, Deployment deployment, Release release)
            throws IOException, InterruptedException {
        this.folder = folder;
        this.processes = processes;
        this.deployment = deployment;
        commandLine = release;
        startWatch(release.log(deployment.user("anna"), "/").get(0));
        program = release.open(deployment.store, COUNTER);
        programWriter = new CountingWriter(1, program.commit());
        script = new CountingWriter(1, value -> run("anna", "set", BUSY_HOST, "value=" + value));
    }

    /** Runs a command of a user that must succeed, and returns its output. */
    String run(String user, String... arguments) {
        return commandLine.output(deployment.user(user), arguments);
    }

    void replaceProgram(Release release) {
        closeProgram();
        program = release.open(deployment.store, COUNTER);
        programWriter = new CountingWriter(programWriter.acknowledged(), program.commit());
    }

    /** Replaces the command line. The new watch begins after the last commit that the old one has printed. */
    void replaceCommandLine(Release release) throws IOException, InterruptedException {
        commandLine = release;
        processes.stop("watch");
        awaitScript(); // commits that only the new watch can print
        List<Change> printed = watched();
        startWatch(printed.get(printed.size() - 1).commit());
    }

    private void startWatch(String from) throws IOException, InterruptedException {
        processes.start("watch", commandLine.commandLine("watch", "/**", "--from=" + from), deployment.user("ben"));
    }

    /** Returns the last acknowledged number of each node that counts. */
    Map<String, Integer> acknowledged() {
        return Map.of(BUSY_HOST, script.acknowledged(), IDLE_HOST, idleValue, COUNTER, programWriter.acknowledged());
    }

    /** Waits until the script has ended its running command, and a further one. */
    void awaitScript() {
        int awaited = script.acknowledged() + 2;
        processes.await("the script commits", () -> script.acknowledged() >= awaited);
    }

    /** Waits until a further commit to each node that counts has reached the watch, and the agent if it has one. */
    void awaitCommits() {
        Map<String, Integer> before = acknowledged();
        run("anna", "set", IDLE_HOST, "value=" + ++idleValue);
        before.forEach((path, value) -> processes.await(
                "a commit to " + path + " arrives",
                () -> acknowledged().getOrDefault(path, 0) > value
                        && (path.equals(COUNTER) || deployment.valueAtAgent(path) > value)
                        && watched(path).stream().anyMatch(change -> change.value() > value)));
    }

    /** Returns the changes of a node that the watches have printed. */
    List<Change> watched(String path) {
        return watched().stream().filter(change -> change.path().equals(path)).toList();
    }

    private List<Change> watched() {
        String text = contentOf(folder.resolve("watch.out").toFile());
        int end = text.lastIndexOf('\n') + 1;
        text.substring(parsedLength, end).lines().map(Clients::parse).forEach(changes::add);
        parsedLength = end;
        return changes;
    }

    private static Change parse(String line) {
        JsonObject change = JsonParser.parseString(line).getAsJsonObject();
        return new Change(
                change.get("commit").getAsString(),
                change.get("path").getAsString(),
                change.getAsJsonObject("after").get("value").getAsInt());
    }

    void stopWriters() {
        script.stop();
        programWriter.stop();
    }

    private void closeProgram() {
        try {
            programWriter.stop();
        } finally {
            program.close();
        }
    }

    @Override
    public void close() {
        try {
            script.stop();
        } finally {
            closeProgram();
        }
    }
}
