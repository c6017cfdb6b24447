package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single edits of a tree whose types and marks were guessed from earlier files. */
@Tag("ci")
class InferredEditsTest {

    private final CommandLineRun revtree;

    InferredEditsTest(@TempDir Path folder) {
        revtree = new CommandLineRun(folder);
        revtree.file("hosts/a.yaml", "{release: null, password: null, env: null, url: 'https://a'}");
        revtree.file("hosts/b.yaml", "{release: new, password: Xy7-kq0, env: {a: b}}");
        String hosts = folder.resolve("hosts").toString();
        Path schema = revtree.file("fleet.proto", revtree.run("infer", hosts).out());
        revtree.run(
                        "init",
                        "--schema",
                        schema.toString(),
                        "--root",
                        "config.Root",
                        "--seal-with",
                        Keyring.generate(folder.resolve("key")).file().toString())
                .commit();
        assertThat(revtree.run("import", hosts, "/hosts").code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"release=1.10", "release=84e21", "env.commit=1234e56", "password=84e21", "password=12.50"})
    void freeJsonRefusesANumberThatWouldLoseItsSpelling(String assignment) {
        CommandLineRun.Result refused = revtree.run("set", "/hosts/a", assignment);

        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("can be a number or");
        assertThat(refused.err().contains(assignment.split("=", 2)[1])).isEqualTo(!assignment.startsWith("password"));
        revtree.run("set", "/hosts/a", assignment.replace("=", "=\"") + "\"").commit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set /hosts/b env.DB_PASSWORD=Zq8-x1",
                "set /hosts/b --json {\"url\":\"postgres://u:Zq8-x1@db/a\"}",
                "add /hosts name=c env.api_token=Zq8-x1"
            })
    void aNewUnmarkedSecretGetsOneWarning(String command) {
        for (String line : List.of(command + " --dry-run", command)) {
            assertThat(revtree.run(line.split(" ", -1)).err())
                    .contains("likely secrets are not marked")
                    .doesNotContain("Zq8");
        }
        revtree.run("set", "/hosts/b", "env.a=c", "password=Zq8-x1", "release=1.5")
                .commit();
    }
}
