package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands of the guide on Ansible in one shell. */
@Tag("ci")
class AnsibleGuideTest {
    @Test
    void theGuideLeadsToAReviewedChangeInWaves(@TempDir Path folder) throws Exception {
        String port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = String.valueOf(free.getLocalPort());
        }
        // A reader sees when a command in the background has started.
        String await = "\nuntil %s; do kill -0 $!; sleep 0.1; done";
        String script = blocks("guides", "sh")
                .replace("access.yaml &", "access.yaml &" + await.formatted("(: </dev/tcp/127.0.0.1/7380) 2>/dev/null"))
                .replace("--templates &", "--templates &" + await.formatted("[ -e db1.conf ] || ((SECONDS > 240))"))
                .replace("7380", port)
                .replace("--soak 5s", "--soak 1s");
        AnsibleProject project = new AnsibleProject(folder);

        ProgramRun run = project.run("trap 'kill %2 && wait %2 || true; kill %1; wait' EXIT\n" + script);

        assertThat(run.out().lines())
                .containsSubsequence(blocks("guides", "text").lines().toList());
        assertThat(Files.getLastModifiedTime(folder.resolve("web1.conf")))
                .isLessThan(Files.getLastModifiedTime(folder.resolve("web2.conf")));

        ProgramRun withoutServer = project.attempt("REVTREE_STORE= REVTREE_SERVER=http://localhost:" + port
                + " ANSIBLE_CONFIG=home/share/ansible/ansible.cfg ansible-playbook site.yml");
        assertThat(withoutServer.code()).isNotZero();
        assertThat(withoutServer.err()).contains("localhost:" + port);
    }

    @Test
    void aFileOfAPlayBecomesAFileOfItsGroup(@TempDir Path folder) throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("inventory/hosts", "[web]\nweb1\n[db]\ndb1");
        project.file("inventory/group_vars/web.yml", "workers: 4\nntp: a");
        project.file("vars/nginx.yml", "workers: 8");

        project.run(blocks("reference", "bash"));
        Files.readAllLines(folder.resolve("import.sh")).stream()
                .map(line -> line.replace(" converted", " " + folder.resolve("converted")))
                .forEach(project.shell::run);

        assertThat(project.run("revtree get /hosts/web1 --effective --native; revtree find '/hosts/*' workers=8")
                        .out())
                .contains("\"workers\": 8", "\"ntp\": \"a\"")
                .doesNotContain("db1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ansible_host | a ansible_host=127.0.0.2 | b
            none         | a                        | b
            none         | a ansible_host=127.0.0.2 | b ansible_host=127.0.0.2 ansible_port=23
            none         | a ansible_host={{x}}     | b
            """)
    @Tag("full")
    void thePrintedReconcilerFitsItsTree(String identity, String first, String second, @TempDir Path folder)
            throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("hosts", first + "\n" + second);

        String command = project.adopt("-i hosts")
                .lines()
                .reduce("", (earlier, later) -> later)
                .strip();

        assertThat(command).contains("--identity " + identity + " ", "--canary-per groups --waves 1,10%,100%");
        String harmless = command.replaceAll(" -- .*", " -- true")
                .replace("net.key", folder.resolve("net.key").toString());
        try (RunningCommand push = project.shell
                .revtree
                .with("PATH", System.getenv("PATH"))
                .start(ShownCommand.arguments("$ " + harmless))) {
            push.awaitPrinted("is applied");
        }
    }

    private static String blocks(String section, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs", section, "ansible.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }
}
