package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.Maintenance;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests one migration with seven kinds of changes, on a served tree that is in use. */
@DisabledOnOs(OS.WINDOWS)
class MigrationThroughServerTest {

    private static final String OLDER = """
            syntax = "proto3";
            package net;
            message Root { repeated Dev devs = 1; }
            message Dev {
              string id = 1;
              string unused = 2;
              string mode = 3;
              int32 vlan = 4;
              int32 speed = 5;
              string dns = 6;
              uint32 asn = 7;
              string pw = 8;
              string note = 9;
              string site = 11;
            }
            """;

    private static final String NEWER = """
            syntax = "proto3";
            package net.v2;
            message Root { repeated Dev devs = 1; }
            enum Mode { MODE_UNSET = 0; MODE_TRUNK = 1; MODE_ACCESS = 2; }
            message Bgp { uint32 asn = 1; }
            message Dev {
              string id = 1;
              Mode mode = 3;
              string vlan = 4;
              int64 speed = 5;
              repeated string dns = 6;
              string pw = 8;
              string note = 9;
              Bgp bgp = 10;
              string location = 11;
            }
            """;

    private static final String DEVICES = """
            devs:
            - {id: a, mode: trunk, vlan: 10, speed: 1000, dns: ns1, asn: 65001, pw: hunter2}
            - {id: b, mode: access, vlan: 20}
            - {id: c, vlan: 30}
            - {id: d, site: lab}
            """;

    private static final String ACCESS = """
            rules: [{who: ["token:walt"], read: ["/**"], write: ["/devs/**"]}]
            protect: [{branch: main, paths: ["/devs/c", "/devs/d"]}]
            """;

    @TempDir
    private Path folder;

    @Test
    void aProposedMigrationLandsAndBranchesProposalsSecretsFoldersAndReconcilersGoOn() throws IOException {
        CommandLineRun local = new CommandLineRun(folder);
        Path key = folder.resolve("key");
        Keyring.generate(key);
        String schema = local.file("net.proto", OLDER).toString();
        done(
                local,
                "init --root net.Root --child net.Root.devs=id --secret net.Dev.pw --schema %s --seal-with %s",
                schema,
                key);
        done(local, "import %s", local.file("all.yaml", DEVICES));
        Path files = folder.resolve("config");

        try (ServedStore served = new ServedStore(local, local.file("access.yaml", ACCESS))) {
            CommandLineRun anna = served.shell("anna", Role.ADMIN);
            CommandLineRun ben = served.shell("ben", Role.ADMIN);
            CommandLineRun walt = served.shell("walt", Role.WRITE);

            done(anna, "branch old");
            done(anna, "set /devs/b mode=trunk asn=65002 dns=ns2 --branch old");
            done(walt, "set /devs/c vlan=31 --propose");
            done(walt, "set /devs/d note=proposed --propose");
            approve(ben, 1);
            approve(ben, 2);
            done(anna, "export --dir %s --split /devs/*", files);
            done(walt, "set /devs/a speed=2000 -m hotfix");

            local.file("net.proto", NEWER);
            String migrate = "migrate --schema %s --root net.v2.Root --move Dev.asn=bgp.asn"
                    + " --map Dev.mode:trunk=MODE_TRUNK --map Dev.mode:access=MODE_ACCESS --propose";
            served.reconcile("push", "/devs/*");

            CommandLineRun.Result dry = anna.run(words(migrate + " --dry-run", schema));
            assertThat(dry.out() + dry.err()).contains("3 values converted", "revtree pause push");
            assertThat(done(anna, migrate, schema).out().lines())
                    .contains("net.Dev.vlan: 3 values converted", "net.Dev.unused: 0 values dropped")
                    .endsWith("3");
            approve(ben, 3);

            done(walt, "set /devs/b vlan=21 -m meanwhile");

            served.reconcile("push", "/devs/*");
            CommandLineRun.Result early = anna.run("land", "3");
            assertThat(early.code()).isEqualTo(1);
            assertThat(early.out() + early.err()).contains("revtree pause push");
            done(anna, "pause push");
            assertThat(walt.run("land", "3").err()).contains("walt may not change the schema");
            done(anna, "land 3");

            assertThat(done(anna, "get /devs/a --reveal").out()).isEqualToIgnoringWhitespace("""
                    {"id": "a", "mode": "MODE_TRUNK", "vlan": "10", "speed": "2000", "dns": ["ns1"], "pw": "hunter2",
                     "bgp": {"asn": 65001}}""");
            assertThat(done(walt, "get /devs/b").out()).contains("\"21\"");
            assertThat(done(walt, "blame /devs/a").out()).contains("hotfix").doesNotContain("migrate");
            assertThat(done(anna, "show main").out()).contains("Dev.asn").doesNotContain("/devs/");
            assertThat(served.root.reconcilers().status("push").due()).isZero();

            // An approval binds whole nodes, so it holds only if the migration has left them as they were.
            done(walt, "land 2");
            assertThat(walt.run("land", "1").err()).contains("1 more approval");
            approve(ben, 1);
            done(walt, "land 1");
            assertThat(done(walt, "get /devs/c").out()).contains("\"31\"");

            done(anna, "merge old");
            assertThat(done(walt, "get /devs/b").out()).isEqualToIgnoringWhitespace("""
                    {"id": "b", "mode": "MODE_TRUNK", "vlan": "21", "dns": ["ns2"], "bgp": {"asn": 65002}}""");

            done(anna, "export --dir %s", files);
            Path a = files.resolve("devs/a.yaml");
            assertThat(a).content().contains("MODE_TRUNK", "2000", "bgp:");
            Files.writeString(a, Files.readString(a) + "note: applied\n");
            done(anna, "apply %s", files);
            assertThat(done(anna, "get /devs/a --reveal").out()).contains("applied", "2000", "hunter2");
            assertThat(Maintenance.verify(served.root).faults()).isEmpty();
        }
    }

    private static void approve(CommandLineRun shell, int proposal) {
        String change = done(shell, "proposals %s", proposal).out().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
        done(shell, "approve %s --expect %s", proposal, change);
    }

    /** Runs a command that must succeed. Each {@code %s} among its words takes the next value. */
    private static CommandLineRun.Result done(CommandLineRun shell, String command, Object... values) {
        CommandLineRun.Result result = shell.run(words(command, values));
        assertThat(result.code())
                .as("%s: %s%s", result.command(), result.out(), result.err())
                .isZero();
        return result;
    }

    private static String[] words(String command, Object... values) {
        return command.replace(' ', '\n').formatted(values).split("\n");
    }

    @Test
    void aNamedMigrationRunsOnceHoweverOftenItIsProposed() throws IOException {
        CommandLineRun local = new CommandLineRun(folder);
        Path schema = local.file("net.proto", OLDER);
        done(local, "init --root net.Root --child net.Root.devs=id --schema %s", schema);
        done(local, "import %s", local.file("all.yaml", DEVICES));
        String migrate = "migrate --schema %s --name shift --map Dev.vlan:10=20 --map Dev.vlan:20=30";

        try (ServedStore served = new ServedStore(local, local.file("access.yaml", ACCESS))) {
            CommandLineRun anna = served.shell("anna", Role.ADMIN);
            CommandLineRun ben = served.shell("ben", Role.ADMIN);
            assertThat(done(anna, migrate + " --propose", schema).err()).contains("this is a conversion");
            assertThat(done(anna, migrate + " --propose", schema).err()).doesNotContain("has the migration");
            done(ben, migrate + " --propose", schema);
            assertThat(done(ben, "proposals 1").out()).contains("+ migration shift");
            approve(ben, 1);
            done(anna, "land 1");
            assertThat(anna.run("land", "2").err()).contains("has all changes");

            assertThat(done(anna, migrate, schema).err()).contains("has the migration shift already");
            assertThat(done(anna, migrate + " --propose", schema).err()).contains("has the migration shift already");
            assertThat(done(anna, "get /devs/a --field vlan").out()).isEqualToIgnoringWhitespace("20");

            done(anna, "migrate --schema %s --name empty --propose", schema);
            approve(ben, 3);
            done(anna, "land 3");
            assertThat(done(anna, "show main").out()).contains("+ migration empty");
        }
    }
}
