package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the converter's summary, and the command that it prints for later imports. */
@Tag("ci")
class AnsibleLaterImportTest {
    private static final String CONVERT = "home/share/ansible/convert -i inv ";

    @Test
    @Tag("full")
    void aRenamedHostLeavesTheTree(@TempDir Path folder) throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("inv/hosts", "[fresh]\nnew-box addr=10.0.0.5\n[all:vars]\nrelease=one");
        project.run(CONVERT + "first > import.sh; sh -e import.sh");
        project.file("inv/hosts", "[web]\nbox addr=10.0.0.5 release=two\n[all:vars]\nrelease=one");
        project.file("pass", "horse");
        project.run("mkdir inv/group_vars;"
                + " ansible-vault encrypt_string hidden --name motto --vault-password-file pass > inv/group_vars/web");

        ProgramRun converted = project.run(CONVERT + "--vault-password-file pass 'the second'");
        assertThat(converted.out()).doesNotContain("--prune");
        project.run(converted
                .err()
                .lines()
                .filter(line -> line.startsWith("  revtree import "))
                .findFirst()
                .orElseThrow());

        project.shell.revtree.run("ls", "/hosts").prints("box");
        project.shell.revtree.run("ls", "/groups").prints("all", "ungrouped", "web");
        assertThat(project.shell.run("revtree export").out()).doesNotContain("hidden");
    }

    @Test
    void theSummaryFitsAScreenAndTheDetailsComeOnRequest(@TempDir Path folder) throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        StringBuilder hosts = new StringBuilder();
        for (int i = 0; i < 50; i++) {
            hosts.append("[g%1$d]\nz%1$d\na%1$d\n[top:children]\ng%1$d\n".formatted(i));
            project.file("inv/group_vars/unused" + i + ".yml", "a: 1");
            project.file(
                    "inv/group_vars/g" + i + ".yml",
                    "{t%1$d: '{{ a }}', o%1$d: {1: a, 2: b}, since: 2031-01-31}".formatted(i));
        }
        project.file("inv/hosts", hosts.toString());

        ProgramRun summary = project.run(CONVERT + "converted 2>&1");

        assertThat(summary.out()).contains("LEFT OUT", "unused0.yml and 49 more", "--details");
        assertThat(summary.out().lines()).hasSizeLessThanOrEqualTo(24);
        ProgramRun details = project.run(CONVERT + "--details");
        assertThat(details.err()).contains("unused0.yml\n", "unused49.yml\n");
        assertThat(details.out()).isEmpty();
        assertThat(project.attempt(CONVERT).err()).contains("name the new folder");
    }
}
