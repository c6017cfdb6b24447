package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the ids of changes, which dry runs tell and --expect requires. */
@Tag("ci")
class ExpectTest {

    private static final String OLT = "/devices/olt-1";
    private static final String OTHER = "0".repeat(64);

    private CommandLineRun revtree;

    @BeforeEach
    void createTree(@TempDir Path folder) {
        revtree = new CommandLineRun(folder).initSmall().with("TMPDIR", folder.toString());
    }

    private CommandLineRun.Result run(String command, String... options) {
        return revtree.run(
                Stream.concat(Stream.of(command.split(" ")), Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void everyCommandThatCommitsLandsTheChangeOfItsDryRunAndNoOther() {
        run("branch side").prints();
        run("set / name=side --branch side").commit();
        run("set /adapters/xgs vendor=side --branch side").commit();
        revtree.with("EDITOR", "sed -i s/Faro/Porto/");
        Path port = revtree.file("port.json", "{\"port_no\": 7}");
        Path lamp = revtree.file("lamp.proto", "syntax = \"proto3\"; message Lamp {}");

        for (String command : List.of(
                "set " + OLT + " vlan=6",
                "add /devices id=new",
                "rm /devices/new",
                "undo",
                "import " + port + " " + OLT + "/ports/7",
                "revert main",
                "edit " + OLT,
                "restore " + OLT + " side",
                "cherry-pick side",
                "merge side",
                "schema --schema " + lamp)) {
            CommandLineRun.Result preview = run(command, "--dry-run");
            String head = run("log -n 1").out();

            CommandLineRun.Result refused = run(command, "--expect", OTHER);
            assertThat(refused.code()).as(command).isEqualTo(1);
            assertThat(refused.out()).as(command).isNotEmpty().isEqualTo(preview.out());
            assertThat(refused.changeId()).as(command).isEqualTo(preview.changeId());
            assertThat(run("log -n 1").out()).as(command).isEqualTo(head);

            CommandLineRun.Result landed = run(command, "--expect", preview.changeId());
            assertThat(landed.code()).as(landed.err()).isZero();
            assertThat(run("log -n 1").out()).as(command).isNotEqualTo(head);
        }
    }

    @Test
    void onlyACommitToTheSameNodeMakesItAnotherChange() {
        String id = run("set " + OLT + " vlan=7 --dry-run").changeId();
        run("set / name=elsewhere").commit();
        assertThat(run("set " + OLT + " vlan=7 --dry-run").changeId()).isEqualTo(id);
        run("set " + OLT + " vlan=6").commit();

        CommandLineRun.Result refused = run("set " + OLT + " vlan=7 --expect " + id);

        assertThat(refused.out()).isEqualTo("~ /devices/olt-1 vlan: 6 -> 7\n");
        assertThat(refused.err()).contains("nothing was committed");
        run("set " + OLT + " vlan=7 --expect " + refused.changeId()).commit();
    }

    @Test
    void anEditOfAnotherChangeKeepsItsTextAndOpensNoSecondEditor() {
        revtree.onTerminal().with("EDITOR", "sed -i s/Faro/Porto/");
        CommandLineRun.Result refused = run("edit " + OLT + " --expect " + OTHER);
        assertThat(refused.out()).contains("Porto");
        assertThat(refused.err()).contains("your text is kept in ");
    }

    @Test
    void anIdMustBeWhole() {
        run("set / name=x --expect 0123abcd").fails(2, "--expect", "64 hex digits");
        run("set / name=x", "--expect", "").fails(2, "64 hex digits");
        run("schema --expect " + OTHER).fails(2, "--schema");
    }
}
