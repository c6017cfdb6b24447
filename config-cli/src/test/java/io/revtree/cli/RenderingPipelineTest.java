package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the job of docs/guides/rendering.md with Ansible, against a server with the access file of that guide. */
@Tag("ci")
@Timeout(300)
class RenderingPipelineTest extends AnsibleLab {

    private RevtreeServer server;
    private CommandLineRun anna;
    private CommandLineRun ci;
    private Consumer<String> beforeCommand = name -> {};

    @BeforeEach
    void serve() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        anna = new CommandLineRun(folder).with("REVTREE_TOKEN", tokens.add("anna", Role.WRITE));
        ci = new CommandLineRun(folder).with("REVTREE_TOKEN", tokens.add("ci", Role.WRITE));
        server = TestServers.builder(root)
                .port(0)
                .tokens(tokens)
                .access(AccessFile.open(cli.file("access.yaml", example("rendering.md", 0)), root))
                .start();
        List.of(anna, ci)
                .forEach(each -> each.with("REVTREE_STORE", "")
                        .with("REVTREE_SERVER", server.uri().toString()));
        template("host {{ inventory_hostname }}\nmtu {{ mtu }}\n");
        onMain("set", "/hosts/h1", "motd=hello");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    private void template(String text) {
        cli.file("templates/site.j2", text);
    }

    private void onMain(String... arguments) {
        revtree(arguments);
        var _ = root.refresh();
    }

    private void asAnna(String command) {
        CommandLineRun.Result result = anna.run(command.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
    }

    private ProgramRun job(int code) throws Exception {
        return job("web=templates/site.j2", code);
    }

    private ProgramRun job(String arguments, int code) throws Exception {
        try (var _ = new InProcessCommand(folder, this::answer)) {
            String script = example("rendering.md", 1).replace("web=templates/site.j2", arguments);
            ProgramRun run = ProgramRun.of(folder, List.of("sh", "-c", script), environment());
            assertThat(run.code()).as(run.out() + run.err()).isEqualTo(code);
            assertThat(run.err()).doesNotContain("Traceback");
            assertThat(revtree("branch")).doesNotContain("render/");
            return run;
        }
    }

    private CommandLineRun.Result answer(String stdin, String[] arguments) {
        beforeCommand.accept(arguments[0]);
        return ci.runWith(stdin, arguments);
    }

    private List<String> reviewed(String list, String member) {
        JsonArray items = JsonParser.parseString(
                        anna.run("proposals", "1", "--json").out())
                .getAsJsonObject()
                .getAsJsonArray(list);
        return items == null
                ? List.of()
                : items.asList().stream()
                        .map(each -> each.getAsJsonObject().get(member).getAsString())
                        .toList();
    }

    private List<String> comments() {
        return reviewed("comments", "text");
    }

    private List<String> approvers() {
        return reviewed("approvals", "approver");
    }

    @Test
    void equalDifferencesArePostedOnceAndApproved() throws Exception {
        asAnna("set /groups/web mtu=9000 --propose");

        job(0);
        job(0);

        assertThat(comments()).containsExactly(example("rendering.md", 2).strip());
        assertThat(approvers()).containsExactly("ci");
    }

    @Test
    @Tag("full")
    void addedAndRemovedHostsAreRenderedWithTheLaterCommitsOfTheTarget() throws Exception {
        template(
                "{{ mtu }} {{ password }} {{ motd }} {{ enabled | ternary('on', 'off') }} {{ counter }}\npeers {{ groups.web | join(',') }}\n");
        asAnna("add /hosts name=h3 groups=[\"web\"] motd={{6*7}} --propose");
        asAnna("rm /hosts/h1 --branch proposals/1");
        onMain("set", "/groups/web", "mtu=1400");
        onMain("add", "/hosts", "name=h4", "groups=[\"web\"]", "motd=x");

        job(0);

        assertThat(comments().get(0))
                .contains(
                        "is removed for 1 host (h1):\n-1400 <old secret> hello off 9007199254740993",
                        "is added for 1 host (h3):\n+1400 <new secret> {{6*7}} off 0",
                        "changes for 2 hosts (h2, h4):\n-peers h1,h2,h4\n+peers h2,h3,h4",
                        "were not evaluated");
    }

    @Test
    void aTemplateOfARoleGetsItsDefaultsAndStandInsForSecrets() throws Exception {
        cli.file("roles/web/defaults/main.yml", "mtu: 1\nframe: '{{ mtu + 18 }}'");
        cli.file(
                "roles/web/templates/a.j2",
                "{\"a\":\"{{ password }} {{ frame }} {{ ansible_os_family }} {{ hostvars.h1.mtu }}\"}\n");
        cli.file("facts.yml", "ansible_os_family: Debian");
        cli.file("host_vars/h1.yml", "mtu: 3");
        asAnna("set /groups/web password=another-one --propose");

        job("h1=roles/web/templates/a.j2 --vars facts.yml", 0);

        assertThat(comments().get(0))
                .contains(
                        "-{\"a\":\"<old secret> 1518 Debian 1500\"}\n+{\"a\":\"<new secret> 1518",
                        "Variables change for 1 host (h2) without a difference");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {{ motd }}                | templates/site.j2    | after the proposal for 1 host (h1)
            {{ nowhere }}             | templates/site.j2    | before the proposal for 2 hosts (h1, h2)
            {% if false %}{% endif %} | templates/site.j2    | the output is empty
            x                         | db=templates/site.j2 | has no host
            x                         | missing.j2           | missing.j2
            """)
    @Tag("full")
    void aFailureIsPostedAndNotApproved(String text, String arguments, String message) throws Exception {
        template(text);
        asAnna("rm /hosts/h1 --field motd --propose");

        job(arguments, 1);

        assertThat(comments().get(0)).startsWith("Rendering FAILED").contains(message);
        assertThat(approvers()).isEmpty();
        assertThat(anna.run("proposals").out()).contains("needs approval");
    }

    @Test
    @Tag("full")
    void aVariableThatOnlyAStoredTemplateUsesIsNamed() throws Exception {
        template("{{ motd }}");
        onMain("set", "/hosts/h1", "motd=frames of {{ mtu }}");
        asAnna("set /groups/web mtu=9000 --propose");

        assertThat(job(0).out()).contains("templates of 1 host (h1) were not evaluated, and hide the effect of: mtu");
    }

    @Test
    @Tag("full")
    void aRepairIsApprovedOnlyOnRequest() throws Exception {
        onMain("rm", "/groups/web", "--field", "mtu");
        asAnna("set /groups/web mtu=9000 --propose");

        job(1);
        assertThat(job("templates/site.j2 --allow-repair", 0).out()).contains("ERROR", "is repaired", "+mtu 9000");
    }

    @Test
    @Tag("full")
    void aFailedTemplateWithdrawsTheApprovalButAMistakeInTheJobDoesNot() throws Exception {
        asAnna("set /groups/web mtu=9000 --propose");
        job(0);

        job("missing.j2", 1);
        assertThat(anna.run("proposals").out()).contains("needs approval");
        template("{{ mistyped }}");
        job(1);
        assertThat(anna.run("proposals", "1", "--json").out()).contains("\"approver\"");

        template("{{ 1 / (9000 - mtu) }}");
        job(1);
        assertThat(anna.run("proposals", "1", "--json").out()).doesNotContain("\"approver\"", "rejected");

        template("mtu {{ mtu }}");
        job(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"comment", "approve"})
    void aChangeThatWasNotRenderedIsNotApproved(String moment) throws Exception {
        asAnna("set /groups/web mtu=9000 --propose");
        beforeCommand = name -> {
            if (name.equals(moment)) {
                asAnna("set /groups/web mtu=90 --branch proposals/1");
            }
        };

        job(1);

        assertThat(approvers()).isEmpty();
        assertThat(reviewed("comments", "outdated")).doesNotContain("false");
    }

    @Test
    @Tag("full")
    void aHostThatChangesDuringTheRunIsNotApproved() throws Exception {
        asAnna("set /groups/web mtu=9000 --propose");
        beforeCommand = name -> {
            if (name.equals("comment")) {
                onMain("set", "/hosts/h1", "motd=meanwhile");
            }
        };

        assertThat(job(1).err()).contains("run this again");
        assertThat(approvers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {{ motd }}                      | 0
            {{ motd }} {{ hostvars.h2.mtu }} | 1
            {{ motd }} {% include 'peers.j2' %} | 1
            {{ motd }} {{ lookup('ansible.builtin.inventory_hostnames', 'web') }} | 1
            {{ motd }} {{ lookup('vars', 'groups').web }} | 1
            """)
    @Tag("full")
    void anotherHostsChangeVoidsTheApprovalOnlyIfATemplateReadsOtherHosts(String text, int voided) throws Exception {
        template(text);
        cli.file("templates/peers.j2", "{{ groups.web | length }}");
        asAnna("set /hosts/h1 motd=bye --propose");
        job(0);

        onMain("rm", "/hosts/h2");

        assertThat(anna.run("proposals", "1").out().lines().filter(line -> line.startsWith("void approval by ci")))
                .hasSize(voided);
    }

    @Test
    @Tag("full")
    void aTemplateMayBeEmptyForSomeHostsAndTellsWhenItBecomesSo() throws Exception {
        template("{% if mtu > 1500 %}jumbo{% endif %}");
        onMain("set", "/hosts/h1", "mtu=9000");
        asAnna("set /hosts/h1 mtu=1400 --propose");

        assertThat(job(0).out()).contains("1 of 2 files differ", "BECOMES EMPTY for 1 host (h1):\n-jumbo");
    }

    @Test
    @Tag("full")
    void aProposalWithConflictsIsLeftAlone() throws Exception {
        asAnna("set /groups/web mtu=9000 --propose");
        onMain("set", "/groups/web", "mtu=1400");

        assertThat(job(1).err()).contains("no change to render", "changed differently");
        assertThat(comments()).isEmpty();
    }

    @Test
    @Tag("full")
    void aHugeDifferenceIsCutAndHidesNoOtherOne() throws Exception {
        cli.file("huge.j2", "{{ mtu }}{{ 'ü' * 50000 }}");
        asAnna("set /groups/web mtu=9000 --propose");

        assertThat(job("huge.j2 templates/site.j2", 0).out()).hasSizeGreaterThan(100_000);
        assertThat(comments().get(0)).contains("[cut;").endsWith("+mtu 9000");
    }
}
