package io.revtree.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests for the values that shells offer, by the hidden command that their scripts call. */
class CompletionTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
    }

    /** Returns the values for the last word, without their descriptions. */
    private List<String> complete(String... words) {
        List<String> arguments = new ArrayList<>(List.of("__complete", "--", "words"));
        arguments.addAll(List.of(words));
        return revtree.run(arguments.toArray(String[]::new)).lines().stream()
                .map(line -> line.split("\t", -1)[0])
                .toList();
    }

    @Test
    void commandsAndOptionsAreCompleted() {
        assertThat(complete("re"))
                .containsExactly("refs", "restore", "revert", "reject", "reconcile", "retry", "resume", "rekey");
        assertThat(complete("reconcile", "push", "/devices/*", "--", "./p")).containsExactly(":files");
        assertThat(complete("")).contains("get", "edit").doesNotContain("__complete");
        assertThat(complete("plan", "con")).containsExactly(":files");
        assertThat(complete("apply", "con")).containsExactly(":files");
        assertThat(complete("plan", "config", "--format", "")).containsExactly("text", "markdown");
        assertThat(complete("who")).containsExactly("whoami");
        assertThat(complete("log", "--format", "")).containsExactly("text", "json");
        assertThat(complete("blame", "/", "--format=j")).containsExactly("--format=json");
        assertThat(complete("access", "")).containsExactly("check");
        assertThat(complete("help", "he")).containsExactly("help");
        assertThat(complete("get", "--de")).containsExactly("--depth", "--deep");
        assertThat(complete("get", "/", "--color=a")).containsExactly("--color=always", "--color=auto");
        assertThat(complete("completion", "")).containsExactly("bash", "zsh", "fish");
        assertThat(revtree.run("__complete", "--", "words", "ge").out()).startsWith("get\tPrint a node");
    }

    @Test
    void branchesAndTagsAreCompletedWhereTheyAreMeant() {
        revtree.run("branch", "rollout").succeeds();
        revtree.run("tag", "monday").succeeds();
        assertThat(complete("get", "/", "--at", "")).containsExactly("main", "rollout", "monday");
        assertThat(complete("diff", "main", "m")).containsExactly("main", "monday");
        assertThat(complete("set", "/", "--branch", "")).containsExactly("main", "rollout");
        assertThat(complete("branch", "-d", "r")).containsExactly("rollout");
        assertThat(complete("tag", "-d", "")).containsExactly("monday");
        assertThat(complete("branch", "")).isEmpty();
    }

    @Test
    void openProposalsAreCompleted() {
        revtree.run("set", "/", "name=first", "--propose");
        revtree.run("set", "/", "name=second", "--propose");
        revtree.run("reject", "1");
        assertThat(complete("approve", "")).containsExactly("2");
        assertThat(complete("propose", "lab", "--into", "m")).containsExactly("main");
    }

    @Test
    void pathsAreCompletedOneSegmentAtATime() {
        assertThat(complete("ls", "/"))
                .contains("/devices", "/health", "/notes")
                .doesNotContain("/name");
        assertThat(complete("get", "/devices/o")).containsExactly("/devices/olt-1", "/devices/onu%2F2");
        assertThat(complete("get", "/devices/olt-1/ports/1"))
                .containsExactly("/devices/olt-1/ports/1", "/devices/olt-1/ports/10");
        assertThat(complete("merge", "main", "--take", "ours:/adapters/x")).contains("ours:/adapters/xgs");
        assertThat(complete("set", "/devices/olt-1", "")).contains("vlan").doesNotContain("ports");
    }

    @Test
    void theOnlyPathIsFollowedByThoseBelowIt() {
        assertThat(complete("get", "/dev"))
                .as("so that shells add no space")
                .containsExactly("/devices", "/devices/olt-1", "/devices/onu%2F2");
        assertThat(complete("get", "/adapters/")).containsExactly("/adapters/xgs");
    }

    @Test
    void veryManyKeysAreShortenedToTheirBeginnings() {
        StringBuilder devices = new StringBuilder("{\"name\": \"large\", \"devices\": [");
        for (int i = 0; i < 1_001; i++) {
            devices.append(i == 0 ? "" : ",").append("{\"id\": \"device-%d\"}".formatted(i));
        }
        revtree.run("import", revtree.file("large.json", devices + "]}").toString())
                .removesNodes();
        assertThat(complete("get", "/devices/d")).hasSize(10).startsWith("/devices/device-0", "/devices/device-1");
        assertThat(complete("get", "/devices/device-10")).hasSize(12);
    }

    @Test
    void keysAreNotOfferedWhileTooManyBeginWithTheWord() {
        String devices = IntStream.rangeClosed(0, 10_000)
                .mapToObj(i -> "{\"id\": \"d" + i + "\"}")
                .collect(Collectors.joining(",", "{\"devices\": [{\"id\": \"a/b\"},", "]}"));
        assertThat(revtree.run("import", revtree.file("large.json", devices).toString())
                        .code())
                .isZero();
        assertThat(complete("get", "/devices/d")).isEmpty();
        assertThat(complete("get", "/devices/d999")).hasSize(11);
        assertThat(complete("get", "/devices/a%2")).startsWith("/devices/a%2Fb");
    }

    @Test
    void theOptionsBeforeTheCursorChooseTheTree() {
        revtree.run("branch", "rollout").succeeds();
        revtree.run("add", "/devices", "id=new", "--branch", "rollout").succeeds();
        assertThat(complete("get", "--branch", "rollout", "/devices/n")).startsWith("/devices/new");
        assertThat(complete("get", "--branch=rollout", "/devices/n")).startsWith("/devices/new");
        assertThat(complete("get", "/devices/n")).isEmpty();
        String store = "rocksdb:" + revtree.store();
        revtree.with("REVTREE_STORE", "");
        assertThat(complete("get", "/devices/ol")).isEmpty();
        assertThat(complete("get", "--store", store, "/devices/ol")).startsWith("/devices/olt-1");
    }

    @Test
    void faultsPrintNothing() {
        assertThat(complete("get", "--store", "rocksdb:" + folder.resolve("none"), "/d"))
                .isEmpty();
        assertThat(complete("get", "--store", "nothing:", "/d")).isEmpty();
        assertThat(complete("get", "/toasters/x")).isEmpty();
        assertThat(complete("get", "/devices/%")).isEmpty();
        assertThat(complete("get", "devices")).isEmpty();
        assertThat(complete("frobnicate", "x")).isEmpty();
    }

    @Test
    void filesAreLeftToTheShell() {
        assertThat(complete("import", "x")).containsExactly(":files");
        assertThat(complete("init", "--schema", "x")).containsExactly(":files");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "revtree get /a            | a b'c    | /a\\ b\\'c",
                "revtree get /x\\ y        | x y\"    | /x\\ y\\\"",
                "revtree get '/a           | a b'c    | /a b'\\''c",
                "revtree get '/a           | a'       | /a'\\'''",
                "revtree get \"/a          | a $b\"c  | /a \\$b\\\"c",
                "revtree get /02:0         | 02:00:a  | 00:a",
                "revtree get /02\\:0       | 02:00:a  | /02:00:a",
                "revtree get '/02:'0       | 02:00:a  | /02:00:a",
                "revtree get --at=/a       | a        | /a",
                "x=1; revtree get /ü       | über     | /über"
            })
    @Tag("ci")
    void bashGetsOnlyWhatItReplacesWithTheQuotesThatItNeeds(String line, String key, String inserted) {
        BashLine parsed = BashLine.parse(line, " \t\n\"'@><=;|&(:");
        String word = parsed.words().get(parsed.words().size() - 1);
        String begin = word.substring(0, word.indexOf('/') + 1);
        assertThat(begin + key).startsWith(word);
        assertThat(parsed.inserted(begin + key)).isEqualTo(inserted);
    }
}
