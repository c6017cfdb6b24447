package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a guess of a secret names its evidence, and what it seals. */
class SecretEvidenceTest {
    @TempDir
    private Path folder;

    private InferShell shell;
    private CommandLineRun revtree;

    @BeforeEach
    void createShell() {
        shell = new InferShell(folder);
        revtree = shell.revtree;
    }

    private List<String> findings(String arguments) {
        String err = shell.run("revtree " + arguments).err();
        assertThat(err).doesNotContain("hunter2");
        return err.lines()
                .dropWhile(line -> !line.startsWith("revtree: likely secrets"))
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .map(this::relative)
                .toList();
    }

    private String relative(String text) {
        return text.replace(folder + File.separator, "").replace('\\', '/').strip();
    }

    @Test
    void theEvidenceIsALiteralValueAndNotTheFirstReference() {
        revtree.file("in/a.yaml", "password: ${PW}\nargs: [a]");
        revtree.file("in/b.yaml", "args:\n- b\n- TOKEN=hunter2\npassword: hunter2");
        revtree.file("in/c.json", "{\"vars\": [\n{\"name\": \"PW\",\n\"value\": \"hunter2\"}]}");

        assertThat(findings("infer in"))
                .containsExactly(
                        "/in/* password: password in in/b.yaml, line 4; seals 2 values in 2 files",
                        "/in/* args: args in in/b.yaml, line 3; seals 3 values in 2 files",
                        "/in/* vars[*].value: value in in/c.json, line 3; seals 1 value in 1 file");
    }

    @Test
    void aFileThatIsAMapNamesTheInnerName() {
        revtree.file("in/a.yaml", "{'': {type: A, value: 192.0.2.1}, www: [x]}");
        revtree.file("in/b.yaml", "provider:\n  secret_key: env/DNS_KEY");
        assertThat(findings("infer in")).isEmpty();

        revtree.file("in/c.yaml", "provider:\n  secret_key: hunter2");
        assertThat(findings("infer in"))
                .containsExactly("/in/* file_content: secret_key in in/c.yaml, line 2; seals 5 values in 3 files;"
                        + " the field is sealed as a whole, or with --no-secret not at all");
    }

    @Test
    void theNullThatWidensAMarkIsNamed() {
        revtree.file("in/a.yaml", "db: {host: h, port: 5432, password: hunter2}");
        revtree.file("in/b.yaml", "a: 1\ndb: null");

        assertThat(findings("infer in"))
                .containsExactly("/in/* db: password in in/a.yaml, line 1; seals 3 values in 1 file;"
                        + " to seal less, remove the null in in/b.yaml, line 2");
    }

    @Test
    void aFileIsCountedOnceForAllEntriesOfAMap() {
        revtree.file("in/a.yaml", "users: {u1: {pw: hunter2}, u2: {pw: hunter2}}");
        revtree.file("in/b.yaml", "users: {u3: {pw: hunter2}}");

        assertThat(findings("infer in"))
                .containsExactly("/in/* users[*].pw: pw in in/a.yaml, line 1; seals 3 values in 2 files");
    }

    @Test
    void aMarkWithoutALiteralValueSaysSo() {
        revtree.file("in/a.yaml", "otp: hunter2\npassword: ''\ntoken:");

        assertThat(findings("infer in --secret '/in/* otp'"))
                .containsExactly(
                        "/in/* otp: given by --secret; seals 1 value in 1 file",
                        "/in/* password: no value, only the name password in in/a.yaml, line 2; seals no value yet",
                        "/in/* token: no value, only the name token in in/a.yaml, line 3; seals no value yet");
    }

    @Test
    void tablesNameTheRowAndListsTheLine() {
        revtree.file("t.csv", "setting,value,pin\nmax_tokens,5,\ntoken,${T},\ndb_password,hunter2,4711\n");
        revtree.file("l.yaml", "- host: a\n- host: b\n  pw: hunter2");

        assertThat(findings("infer t.csv l.yaml"))
                .containsExactly(
                        "/t/* value: value in t.csv, row 4; seals 3 values in 1 file",
                        "/t/* pin: pin in t.csv, row 4; seals 1 value in 1 file",
                        "/l/* pw: pw in l.yaml, line 3; seals 1 value in 1 file");
    }

    @Test
    void aWriteWarnsOfALiteralArgumentButNotOfAReference() {
        revtree.file("in/a.yaml", "args: [a]");
        shell.adopt("in");

        revtree.file("in/a.yaml", "args: [--token, '${{ secrets.API }}']");
        assertThat(shell.run("revtree import in /in").err()).doesNotContain("likely secrets");
        revtree.file("in/a.yaml", "args: [--token, hunter2]");
        assertThat(shell.run("revtree import in /in").err()).contains("likely secrets");
    }
}
