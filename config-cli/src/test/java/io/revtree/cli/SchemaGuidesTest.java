package io.revtree.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the guides on adding a field, on migrations and on inherited values. */
class SchemaGuidesTest {

    private static final Pattern CHANGE_ID = Pattern.compile("(?m)^change (\\p{XDigit}{64})$");
    private static final String ELISION = "(\\p{XDigit}{8})?…";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String changeId = "";

    @BeforeEach
    void nothingYet() {
        revtree = new CommandLineRun(folder);
    }

    private static List<String> protos(String page) throws IOException {
        return Pattern.compile("(?s)```proto\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Runs a command, in which a shortened id stands for that of the last dry run. */
    private CommandLineRun.Result run(String command) {
        CommandLineRun.Result result = revtree.run(ShownCommand.arguments(command.replaceAll(ELISION, changeId)
                .replace("network.proto", folder.resolve("network.proto").toString())));
        Matcher printed = CHANGE_ID.matcher(result.out() + result.err());
        if (printed.find()) {
            changeId = printed.group(1);
        }
        return result;
    }

    /** Runs the commands below a heading, and looks for each shown line. The guides leave out some of the output. */
    private void replay(String page, String heading) throws IOException {
        for (ShownSession.Step step : ShownSession.below(page, heading).steps()) {
            CommandLineRun.Result result = run(step.command());
            boolean isRefused = step.output().stream().anyMatch(line -> line.startsWith("! "));
            assertThat(result.code()).as("%s", result).isEqualTo(isRefused ? 1 : 0);
            for (String line : step.output()) {
                String shown =
                        Stream.of(line.split(ELISION, -1)).map(Pattern::quote).collect(joining(".*"));
                assertThat((result.out() + result.err()).lines()).as(line).anyMatch(each -> each.matches(shown));
            }
        }
    }

    @Test
    void aFieldIsAddedToTheTreeOfTheTutorial() throws IOException {
        revtree.file("network.proto", protos("tutorial.md").get(0));
        run("revtree init --schema network.proto --root lab.Network").succeeds();
        run("revtree add /devices name=switch-1").succeeds();
        String stored = run("revtree schema").succeeds().out();
        String field = protos("guides/schema.md").get(0);
        revtree.file("network.proto", stored.replace("message Device {", "message Device {" + field));

        replay("guides/schema.md", "## Upgrading the schema");
    }

    @Test
    void aFieldIsRemovedAndValuesAreConverted() throws IOException {
        String page = "guides/migrations.md";
        String head = """
                syntax = "proto3";
                package net;
                import "revtree/options.proto";
                message Network { repeated Device devices = 1 [(revtree.child_node) = {key: "id"}]; }
                """;
        String first = head + protos(page).get(0);
        revtree.file("network.proto", first);
        run("revtree init --schema network.proto --root net.Network").succeeds();
        run("revtree add /devices id=sw-1 mtu=9000 mode=trunk asn=65001 community=public")
                .succeeds();
        run("revtree add /devices id=sw-2 mtu=jumbo").succeeds();

        revtree.file("network.proto", first.replaceAll("string community.*", "reserved 5;"));
        replay(page, "## Removing a field");

        revtree.file("network.proto", head + protos(page).get(1));
        replay(page, "## Converting values");
        String preview =
                ShownSession.below(page, "## Converting values").steps().get(1).command();
        assertThat(run(preview.replace("--dry-run", "--expect …")).code()).isZero();
        replay(page, "The device then has the new types:");
    }

    @Test
    void hostsInheritFromTheirLayers() throws IOException {
        String page = "guides/inheritance.md";
        revtree.file("network.proto", "syntax = \"proto3\";\n" + protos(page).get(0));
        run("revtree init --schema network.proto --root Net").succeeds();
        assertThat(run("revtree schema --inherits Host=/defaults,role --dry-run")
                        .code())
                .isZero();

        replay(page, "## Setting values");
        replay(page, "## Changing a layer");

        assertThat(revtree.run("reconcile", "pull", "/hosts/*", "--agents", "--refs")
                        .err())
                .contains("--refs also reads the layers in Host.role");
    }
}
