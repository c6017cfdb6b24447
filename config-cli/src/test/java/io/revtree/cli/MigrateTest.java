package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code migrate}, on a tree with rules, secrets, a folder, proposals and rights. */
class MigrateTest {

    private static final String PROTO = """
            syntax = "proto3";
            package net;
            import "buf/validate/validate.proto";
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Root {
              repeated Dev devs = 1 [(revtree.child_node) = {key: "id"}];
              repeated Modem modems = 2 [(revtree.child_node) = {key: "id"}];
            }
            message Modem { string id = 1; }
            message Dev {
              option (buf.validate.message).cel = {id: "noted", expression: "this.note != 'bad' || this.legacy != ''"};
              string id = 1;
              string note = 2 [(buf.validate.field).string.max_len = 9];
              string legacy = 3 [(revtree.unique) = true];
              string pw = 4 [(revtree.secret) = true];
              string telnet = 5 [(revtree.secret) = true];
              string modem = 6 [(revtree.refers_to) = "/modems"];
            }
            """;

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String key;

    @BeforeEach
    void name() {
        revtree = new CommandLineRun(folder);
        key = folder.resolve("key").toString();
    }

    private void init() {
        Keyring.generate(Path.of(key));
        done("init", "--schema", without(), "--root", "net.Root", "--seal-with", key);
        done("import", revtree.file("all.yaml", """
                        devs:
                        - {id: a, legacy: x, pw: hunter2, telnet: hunter3, modem: m}
                        - {id: b, legacy: y}
                        modems: [{id: m}]
                        """).toString());
    }

    /** Writes the schema without the lines that have some words, and returns its path. */
    private String without(String... words) {
        String text = PROTO.lines()
                .filter(line -> Stream.of(words).noneMatch(line::contains))
                .collect(Collectors.joining("\n"));
        return revtree.file("net.proto", text).toString();
    }

    private CommandLineRun.Result done(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.err()).isZero();
        return result;
    }

    private String refusal(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.out()).isEqualTo(1);
        return result.out() + result.err();
    }

    private CommandLineRun.Result dropLegacy() {
        return done("migrate", "--schema", without("legacy"), "--drop", "Dev.legacy");
    }

    @Test
    void schemaNamesTheCommandThatRemovesAField() {
        init();

        revtree.run("schema", "--schema", without("telnet"))
                .fails(1, "revtree migrate --schema FILE --drop net.Dev.telnet");
    }

    @Test
    void aDryRunCommitsNothingAndGivesTheIdThatLands() {
        init();
        String schema = without("telnet");

        CommandLineRun.Result dry =
                revtree.withConstantProgress().run("migrate", "--schema", schema, "--drop", "telnet", "--dry-run");

        assertThat(dry.out().lines())
                .containsExactly(
                        "- secret of net.Dev.telnet [may weaken a rule or a secret]",
                        "- field net.Dev.telnet = 5: string",
                        "net.Dev.telnet: 1 value dropped");
        assertThat(dry.err()).contains("3 nodes read");
        assertThat(done("log").lines()).hasSize(2);
        String change = dry.err().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
        done("set", "/devs/b", "note=meanwhile");
        assertThat(refusal(
                        "migrate",
                        "--schema",
                        schema,
                        "--drop",
                        "telnet",
                        "--unique",
                        "net.Dev.note",
                        "--expect",
                        change))
                .contains("change ");
        done("migrate", "--schema", schema, "--drop", "telnet", "--expect", change, "-m", "no more telnet");
        assertThat(done("log").lines().get(0)).endsWith("no more telnet");
        assertThat(done("migrate", "--schema", schema, "--drop", "telnet").err())
                .contains("nothing changed");
    }

    @Test
    @Tag("ci")
    void secretsStayReadableAndNoConflictShowsADroppedOne() {
        init();
        done("branch", "old");
        done("set", "/devs/a", "telnet=hunter4", "--branch", "old");
        done("migrate", "--schema", without("telnet"), "--drop", "telnet");

        assertThat(done("get", "/devs/a", "--reveal", "--key-file", key).out())
                .contains("hunter2")
                .doesNotContain("hunter3");
        assertThat(done("get", "/devs/a", "--reveal", "--key-file", key, "--at", "main~1")
                        .out())
                .contains("hunter3");
        revtree.run("merge", "old")
                .isConflict("! /devs/a telnet: changed in a field that was removed, or that the schema cannot show");
        done("rekey", "--key-file", key);
        done("merge", "old", "--take", "theirs");
        done("verify");
    }

    @Test
    void itSealsAndUnsealsNothing() {
        init();

        assertThat(refusal("migrate", "--schema", without("telnet"), "--drop", "telnet", "--no-secret", "net.Dev.pw"))
                .contains("changes net.Dev.pw", "revtree schema");
    }

    @Test
    @Tag("ci")
    void aRuleThatNamesARemovedFieldRefusesItAndTheOtherRulesStay() {
        init();

        assertThat(refusal("migrate", "--schema", without("string legacy"), "--drop", "legacy"))
                .contains("noted", "legacy");
        assertThat(refusal("migrate", "--schema", without("Modem modems"), "--drop", "modems"))
                .contains("/modems");
        done(
                "migrate",
                "--schema",
                without("legacy", "modem"),
                "--drop",
                "legacy",
                "--drop",
                "modems",
                "--drop",
                "modem");

        assertThat(refusal("set", "/devs/a", "note=much too long")).contains("max_len");
    }

    @Test
    @Tag("ci")
    void undoPassesOverAMigrationAndNeverTakesItBack() {
        init();
        done("set", "/devs/b", "note=new", "legacy=z");
        dropLegacy();

        revtree.run("undo").fails(1, "contains a migration");
        done("undo", "/devs/b");
        assertThat(done("get", "/devs/b").out()).isEqualToIgnoringWhitespace("{\"id\": \"b\"}");
        done("restore", "/devs/b", "main~2");
        done("branch", "other", "main~2");
        done("undo", "/devs/b", "note", "--branch", "other");
        assertThat(done("get", "/devs/b", "--branch", "other").out()).isEqualToIgnoringWhitespace("{\"id\": \"b\"}");
    }

    @Test
    @Tag("ci")
    void aFolderKeepsItsBaseAndIsExportedAgainUnlessItHasEdits() throws IOException {
        init();
        String files = folder.resolve("config").toString();
        done("export", "--dir", files, "--split", "/devs/*");
        Path a = Path.of(files, "devs/a.yaml");
        Path b = Path.of(files, "devs/b.yaml");
        String applied = Files.readString(b) + "note: applied\n";
        Files.writeString(b, applied);
        done("apply", files);
        done("set", "/devs/a", "note=hotfix");

        assertThat(dropLegacy().err()).contains("the folder config, may have removed or converted fields");
        done("prune", "--last", "1", "--grace", "0s");

        assertThat(revtree.run("plan", files).err()).contains("has no field legacy");
        Files.writeString(b, applied.replace("applied", "edited"));
        assertThat(refusal("export", "--dir", files))
                .contains(
                        "edits that were not applied",
                        "b.yaml",
                        "set the edits aside",
                        "the form of the migrated schema");
        Files.writeString(b, applied.replaceAll("legacy: .*", "legacy: edited"));
        assertThat(refusal("export", "--dir", files)).contains("in values that a migration drops", "b.yaml");

        // Files from which the field is only deleted change nothing, and the hotfix stays.
        Files.writeString(b, applied.replaceAll("legacy: .*\n", ""));
        String old = Files.readString(a);
        Files.writeString(a, old.replaceAll("legacy: .*\n", ""));
        assertThat(done("plan", files).out()).contains("hotfix").doesNotContain("legacy", "devs/b");

        Files.writeString(a, old);
        done("export", "--dir", files);
        assertThat(a).content().contains("note: hotfix").doesNotContain("legacy");
    }

    @Test
    @Tag("ci")
    void anOlderProposalLandsAndAPatternOfRightsOnARemovedFieldOnlyWarns() throws IOException {
        init();
        done("set", "/devs/b", "note=proposed", "--propose", "--author", "anna");
        done(
                "migrate",
                "--schema",
                without("legacy", "modem"),
                "--drop",
                "legacy",
                "--drop",
                "modems",
                "--drop",
                "modem");
        done("land", "1");
        assertThat(done("get", "/devs/b").out()).contains("proposed").doesNotContain("unknown");
        done("prune", "--last", "1", "--grace", "0s");
        Path access = revtree.file("access.yaml", """
                rules: [{who: ["token:anna"], write: ["/modems/**", "/devs/b"]}]
                protect: [{branch: main, paths: ["/modems/**"]}]
                """);

        assertThat(done("access", "check", access.toString()).err())
                .contains("/modems/** leads into net.Root.modems, which a migration has removed");
        assertThat(done("access", "check", access.toString(), "/devs/b", "--who", "token:anna")
                        .out())
                .contains("write      yes: line 1", "protected  no");
        try (ServedStore served = new ServedStore(revtree, access)) {
            CommandLineRun anna = served.shell("anna", Role.WRITE);
            anna.run("set", "/devs/b", "note=mine").commit();
            assertThat(anna.run("set", "/devs/a", "note=mine").code()).isEqualTo(1);
        }
    }

    @Test
    @Tag("ci")
    void onlyAdminsChangeTheSchemaAtAServerWithoutAnAccessFile() throws IOException {
        init();
        String schema = without("telnet");
        try (ServedStore served = new ServedStore(revtree, null)) {
            CommandLineRun writer = served.shell("anna", Role.WRITE);
            writer.run("migrate", "--schema", schema, "--drop", "telnet", "--propose")
                    .fails(1, "only admins may change the schema");
            assertThat(writer.run("schema", "--deep-merge", "--dry-run").err())
                    .contains("only admins may change the schema");

            CommandLineRun admin = served.shell("ada", Role.ADMIN);
            admin.run("migrate", "--schema", schema, "--key-file", key).fails(2, "leave out --key-file");
            assertThat(admin.run("migrate", "--schema", schema, "--drop", "telnet")
                            .code())
                    .isZero();
            assertThat(served.root.refresh().commit().author()).isEqualTo("ada");
        }
    }

    @Test
    @Tag("ci")
    void filesWithAnotherPackageNeedTheNewRoot() {
        init();
        String renamed = PROTO.replace("package net;", "package net.v2;");
        String remedy = "revtree migrate --schema FILE --root net.v2.Root";
        String same = revtree.file("net.proto", renamed).toString();
        String other = revtree.file("net2.proto", renamed).toString();

        revtree.run("schema", "--schema", same).fails(1, "lack the root message net.Root", remedy);
        revtree.run("migrate", "--schema", same).fails(1, remedy);
        revtree.run("migrate", "--schema", other).fails(1, remedy);

        done("migrate", "--schema", other, "--root", "net.v2.Root");
        assertThat(done("schema", "--all").out()).contains("package net.v2;").doesNotContain("package net;");
    }

    @Test
    void valuesThatDoNotFitAreListedAndNeedAMap() {
        init();
        String schema = revtree.file(
                        "net.proto",
                        PROTO.replace("string legacy", "int32 legacy").replace("!= ''", "!= 0"))
                .toString();

        assertThat(refusal("migrate", "--schema", schema, "--dry-run"))
                .contains("net.Dev.legacy", "/devs/a", "/devs/b", "--map")
                .doesNotContain("--keep-violations");
        assertThat(done("migrate", "--schema", schema, "--map", "legacy:x=1", "--map", "legacy:y=2", "--dry-run")
                        .err())
                .containsOnlyOnce("public part of the schema");
        assertThat(done("migrate", "--schema", schema, "--map", "legacy:x=1", "--map", "legacy:y=2")
                        .out())
                .contains("net.Dev.legacy: 2 values converted");
    }

    @Test
    @Tag("ci")
    void aMigrationOfProtectedNodesIsProposedAndShownAsAChangeOfTheSchema() throws IOException {
        init();
        String schema = without("modem");
        Path access = revtree.file("access.yaml", "{rules: [], protect: [{branch: main, paths: ['/modems/**']}]}");
        try (ServedStore served = new ServedStore(revtree, access)) {
            revtree = served.shell("anna", Role.ADMIN);
            assertThat(refusal("migrate", "--schema", schema, "--drop", "modems", "--drop", "modem"))
                    .contains("/modems/m", "protected", "--propose");
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(done("migrate", "--schema", schema, "--drop", "modems", "--drop", "modem", "--propose")
                                .out()
                                .lines())
                        .endsWith("1");
            }
            done("set", "/devs/b", "note=moved on");
            assertThat(done("proposals", "1").out())
                    .contains("- field net.Dev.modem")
                    .doesNotContain("/devs/a");
            assertThat(refusal("land", "1")).contains("1 more approval");
            revtree = served.shell("ben", Role.ADMIN);
            String change = done("proposals", "1").out().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
            done("approve", "1", "--expect", change);
            done("land", "1");

            assertThat(done("get", "/devs/a").out()).doesNotContain("modem", "unknown");
        }
    }

    @Test
    @Tag("ci")
    void theReviewOfAMigrationNamesNoTeamThatCannotSeeIt() throws IOException {
        init();
        Path access = revtree.file("access.yaml", """
                rules:
                  - {who: ['token:team'], read: ['/modems/**'], approve: ['/modems/**']}
                  - {who: ['token:ops'], read: ['/**'], approve: ['/modems/**']}
                protect: [{branch: main, paths: ['/modems/**']}]
                """);
        try (ServedStore served = new ServedStore(revtree, access)) {
            CommandLineRun team = served.shell("team", Role.WRITE);
            served.shell("ops", Role.WRITE);
            revtree = served.shell("anna", Role.ADMIN);
            done("migrate", "--schema", without("modem"), "--drop", "modems", "--drop", "modem", "--propose");

            team.run("proposals", "1").fails(1, "no proposal 1");
            assertThat(done("proposals", "1").out()).contains("1 approval from token:ops\n");
        }
    }

    @Test
    @Tag("ci")
    void aWatchWithPartialRightsHearsOfTheVisibleNodesInARemovedField() throws IOException {
        init();
        done("add", "/modems", "id=hidden");
        done("branch", "next");
        done("migrate", "--schema", without("modem"), "--drop", "modems", "--drop", "modem", "--branch", "next");
        Path access = revtree.file("access.yaml", "rules: [{who: ['token:anna'], read: ['/modems/m']}]");
        try (ServedStore served = new ServedStore(revtree, access);
                RunningCommand watch = served.shell("anna", Role.READ)
                        .start(
                                "watch",
                                "/modems/*",
                                "--from",
                                served.root.at("main~2").commit().id().toString())) {
            watch.awaitPrinted("ADD");

            served.root.merge("next");

            watch.awaitPrinted("REMOVE");
            assertThat(watch.printed()).doesNotContain("hidden");
        }
    }
}
