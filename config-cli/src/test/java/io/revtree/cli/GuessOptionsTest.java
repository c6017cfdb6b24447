package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that overrule guesses, and the warning of unmarked secrets. */
class GuessOptionsTest {
    private final CommandLineRun revtree;
    private final String directory;
    private final String table;

    GuessOptionsTest(@TempDir Path folder) {
        this.revtree = new CommandLineRun(folder);
        this.directory = folder.resolve("d").toString();
        this.table =
                revtree.file("t.csv", "Name,Serial No.,Load\na,x,0.5\nb,y,1").toString();
        revtree.file("d/a.yaml", """
                site: {faro: {otp: a}, porto: {mtu: 1}}
                env: {TOKEN: unset, TZ: UTC}
                users: [{name: a, login: a, shell: sh}, {name: b, login: b, shell: sh}]
                free: {}
                up: true
                """);
    }

    private Result infer(String... options) {
        return revtree.run(Stream.concat(Stream.of("infer", directory, table), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void optionsSpellPlacesAsTheFindingsDo() {
        assertThat(infer().err()).contains("/t=name", "/d/* users=name", "/d/* env.TOKEN");

        Result result = infer(
                "--map-at=/d/* site",
                "--secret=/d/* site[*].otp",
                "--no-secret=/d/* env.TOKEN",
                "--key=/t=serial_no,Name",
                "--key=/d/* users=login");

        assertThat(result.out())
                .contains("map<string, Site> site", "\"serial_no,name\"", "merge_key) = \"login\"")
                .containsPattern("otp = .*secret")
                .containsOnlyOnce("(revtree.secret)");
    }

    @Test
    void aWholeMapStaysPlainAndKeysCanBeLeftOut() {
        assertThat(infer("--no-secret=/d/* env", "--key=/t=", "--key=/d/* users=")
                        .out())
                .contains("map<string, string> env")
                .doesNotContain("(revtree.secret)", "merge_key")
                .containsOnlyOnce("key: ");
    }

    @Test
    void anOptionWithoutEffectIsRefused() {
        infer("--map-at=/d/* sit").fails(2, "did you mean '/d/* site'?");
        infer("--map-at=/d/* up").fails(2, "has no new object");
        infer("--no-secret=env").fails(2, "has no field");
        infer("--secret=/d/* up").fails(2, "only bools");
        infer("--secret=/t/* Name").fails(2, "is a key");
        infer("--secret=/d/* env", "--no-secret=/d/* env").fails(2, "the same place");
        infer("--key=name").fails(2, "PLACE=NAMES");
        infer("--key=/t=Nmae").fails(2, "did you mean Name?");
        infer("--key=/t=load").fails(2, "cannot be a key");
        infer("--key=/d/* users=shell").fails(2, "a value of its own");
    }

    @Test
    void anImportNamesUnmarkedSecretsWithoutTheirValues() {
        Path schema = revtree.file("s.proto", infer("--no-secret=/d/* env").out());
        revtree.run("init", "--schema", schema.toString(), "--root", "config.Root")
                .commit();
        revtree.file(
                "d/a.yaml",
                "{env: {DB_PASSWORD: hunter2, TOKEN: '', TZ: UTC}, free: {v: [{name: TOKEN, value: hunter2}]}}");
        revtree.file("t.csv", "Name,Serial No.\na,ftp://u:hunter2@host");

        assertThat(revtree.run("import", directory, "/d").err())
                .contains(": /d/a env.DB_PASSWORD, /d/a free.v[*].value;")
                .doesNotContain("hunter2");
        assertThat(revtree.run("import", table, "/t").err())
                .contains("plain text: /t/a serial_no;")
                .doesNotContain("hunter2");
    }
}
