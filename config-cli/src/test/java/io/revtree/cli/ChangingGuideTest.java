package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sessions of {@code docs/guides/changing.md} on the devices of the tutorial. */
class ChangingGuideTest {

    private static final String PAGE = "guides/changing.md";

    @Test
    void theCommandsPrintWhatTheGuideShows(@TempDir Path folder) throws IOException {
        CommandLineRun cli = new CommandLineRun(folder).with("REVTREE_AUTHOR", "anna");
        cli.run("init", "--schema", ofTutorial(cli, "proto"), "--root", "lab.Network")
                .commit();
        cli.run("import", ofTutorial(cli, "yaml"), "-m", "Add the first devices")
                .commit();
        String change = cli.run("set", "/devices/switch-1", "vlan=40", "site=Faro", "--dry-run")
                .changeId();

        ShownSession.below(PAGE, "## Preview the change, then commit it")
                .replay(cli, command -> command.replaceAll("[0-9a-f]{64}", change));
        cli.run("set", "/devices/switch-2", "vlan=40", "-m", "Prepare Porto for phones", "--author", "ben")
                .commit();
        ShownSession.below(PAGE, "## Reverse it").replay(cli, command -> command);

        // The widths of a terminal's columns depend on the times.
        for (ShownSession.Step step :
                ShownSession.below(PAGE, "## Find the commit").steps()) {
            assertThat(step.run(cli.onTerminal().with("NO_COLOR", "1").with("PAGER", "cat"), command -> command)
                            .lines())
                    .map(ChangingGuideTest::withoutIdAndTime)
                    .isEqualTo(step.output().stream()
                            .map(ChangingGuideTest::withoutIdAndTime)
                            .toList());
        }
    }

    private static String withoutIdAndTime(String line) {
        return line.replaceAll("[0-9a-f]{12} +(just now|\\d+ \\w+ ago)", "").replaceAll(" +", " ");
    }

    private static String ofTutorial(CommandLineRun cli, String language) throws IOException {
        String text = Files.readString(Path.of("../docs/tutorial.md"))
                .split("```" + language + "\n", 2)[1]
                .split("```", 2)[0];
        return cli.file("network." + language, text).toString();
    }
}
