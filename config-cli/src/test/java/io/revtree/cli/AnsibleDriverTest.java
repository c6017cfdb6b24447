package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.proto.json.SealedText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the driver for Ansible with real playbooks, under a reconciler or with the input of one call. */
@Tag("ci")
@Timeout(300)
class AnsibleDriverTest extends AnsibleLab {

    private static final String CALL = """
            {"path": "/hosts/h1", "wanted": {"groups": ["web"], "role": "edge", "labels": {"site": "faro"},
             "motd": "{{ 6*7 }}", "raw": {"__ansible_unsafe": "{{ 1 }}"}},
             "applied": null, "removed": false, "attempt": 1, "reads": {}, "native": true}""";

    /** A bound port that does not listen refuses each connection. */
    private final Socket closedPort = new Socket();

    @BeforeEach
    void configureAnsible() throws IOException {
        closedPort.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        cli.file("ansible.cfg", """
                [defaults]
                transport = local
                interpreter_python = /usr/bin/python3
                gathering = explicit
                inventory = old/hosts
                log_path = ansible.log
                fact_caching = jsonfile
                fact_caching_connection = facts
                callbacks_enabled = tree
                retry_files_enabled = true
                keep_remote_files = true
                [diff]
                always = true
                """);
        cli.file("old/hosts", "[web]\nh1 mtu=1\nold");
        cli.file("old/group_vars/web.yml", "mtu: 2\nstale: true");
        cli.file("old/host_vars/h1.yml", "mtu: 3");
    }

    @AfterEach
    void awaitCleaners() throws IOException {
        closedPort.close();
        RunningCommand.await(
                () -> Objects.requireNonNull(folder.toFile().list((in, name) -> name.startsWith("revtree-ansible-")))
                                .length
                        == 0,
                () -> "the scratch folders are deleted");
    }

    /** Writes a playbook, in which OFF stands for the variables of a host that is switched off. */
    private void playbook(String plays) {
        cli.file(
                "site.yml",
                plays.replace(
                        "OFF",
                        "{ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_ssh_args: -F none, ansible_port: "
                                + closedPort.getLocalPort() + "}"));
    }

    private void tasks(String... tasks) {
        playbook("- hosts: web\n  tasks: [" + String.join(",\n    ", tasks) + "]");
    }

    private void template(String text) {
        cli.file("site.j2", text);
        tasks("{name: Write, template: {src: site.j2, dest: './{{ inventory_hostname }}.conf'}}");
    }

    private ProgramRun call(String input, String options, int code) throws Exception {
        return callWithOnly(input, "--no-templates " + options, code);
    }

    private ProgramRun callWithOnly(String input, String options, int code) throws Exception {
        cli.file("call", input);
        ProgramRun run = ProgramRun.of(
                folder,
                List.of("sh", "-c", "\"$0\" site.yml " + options + " <call", SCRIPTS + "/driver"),
                environment());
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }

    /** Starts the reconciler of the manual without its waves, and with other options in the place of --native. */
    private RunningCommand reconcile(String options) throws IOException {
        String push = program(
                "push.sh",
                example("ansible-driver.md", 0)
                        .replace("exec", "cd; exec")
                        .replace("site.yml", "site.yml --no-templates"));
        return cli.start(ShownCommand.arguments("$ "
                + example("ansible-driver.md", 1)
                        .strip()
                        .replace("./push.sh", push)
                        .replace("--identity ansible_host --canary-per groups --waves 1,10%,100%", "--identity name")
                        .replace("--native", options + " --key-file " + key())));
    }

    private String status() {
        return cli.run("status", "--pending").out();
    }

    private void assertNoFileHasTheSecret() throws Exception {
        awaitCleaners();
        assertThat(ProgramRun.of(folder, List.of("grep", "-rl", "--exclude=*.conf", SECRET, "."), Map.of())
                        .out())
                .isEmpty();
        assertThat(folder).isDirectoryNotContaining("glob:**{.retry,.log,/facts}");
    }

    @Test
    void hostsGetTheValuesOfTheTreeAloneAndAnEditByHandIsDrift() throws Exception {
        template(
                "{{ mtu }} {{ enabled }} {{ spare }} {{ counter + 2 }} {{ motd }} {{ password }} {{ stale is defined }}");

        try (RunningCommand push = reconcile("--native --observe-every 1s")) {
            push.await(() -> status().contains("2 of 2 applied"));
            assertThat(folder.resolve("h1.conf"))
                    .hasContent("1500 False 0 9007199254740995 {{ 6*7 }} " + SECRET + " False");
            cli.file("h2.conf", "by hand");
            push.await(() -> status().contains("would change: task 'Write' (site.yml:2) on h2"));
            assertThat(status()).doesNotContain("by hand", "/hosts/h1");
        }

        assertThat(folder.resolve("h2.conf")).hasContent("by hand");
        assertThat(folder.resolve("old.conf")).doesNotExist();
        assertNoFileHasTheSecret();
    }

    @Test
    void theStatusNamesTheFailedTaskWithoutItsSecretAndTheAbsentHost() throws Exception {
        playbook("""
                - {hosts: h2, vars: OFF, gather_facts: true}
                - hosts: h1
                  tasks:
                    - set_fact: {kept: '{{ password }}', cacheable: true}
                    - {name: 'Log in {{ password | hash }}', fail: {msg: '{{ item }} is wrong'}, loop: ['{{ password }}']}
                """);

        try (RunningCommand push = reconcile("--native --backoff 1h,1h")) {
            push.await(() -> status().contains("is wrong") && status().contains("1 absent"));
            assertThat(status())
                    .contains("task 'Log in {{ password | hash }}' (site.yml:5) on h1 failed: [secret] is wrong");
        }

        assertNoFileHasTheSecret();
    }

    @Test
    void aKilledCallLeavesNeitherProcessesNorSecrets() throws Exception {
        cli.file("hang", "echo $$ >pid.new; mv pid.new pid; exec sleep 600");
        tasks("{copy: {content: '{{ password }}', dest: ./h1.conf, validate: 'sh hang %s'}}");
        revtree("rm", "/hosts/h2");
        List<ProcessHandle> family;

        try (RunningCommand push = reconcile("--native")) {
            push.await(() -> Files.exists(folder.resolve("pid")));
            family = ProcessHandle.current().descendants().toList();
            assertThat(family)
                    .noneMatch(each -> each.info().commandLine().orElse("").contains(SECRET));
        }

        long hung = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        assertNoFileHasTheSecret();
        RunningCommand.await(
                () -> ProcessHandle.of(hung)
                        .flatMap(each -> each.info().command())
                        .isEmpty(),
                family::toString);
    }

    @Test
    @Tag("full")
    void aReconcilerWithoutTheNativeFormIsRefused() throws Exception {
        try (RunningCommand push = reconcile("--no-native")) {
            push.await(() -> status().contains("exit code 65: start the reconciler with --native"));
        }
    }

    @Test
    @Tag("full")
    void aCallThatReadsTheContainerSeesAllHostsAndConfiguresOne() throws Exception {
        tasks(
                "{shell: {cmd: 'cat >>{{ inventory_hostname }}.conf', stdin: '{% for h in groups.web %}{{ hostvars[h].motd }};{% endfor %}'}}");

        try (RunningCommand push = reconcile("--native --read /hosts")) {
            push.await(() -> status().contains("2 of 2 applied"));
        }

        assertThat(folder.resolve("h2.conf")).hasContent("{{ 6*7 }};hello;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups.db | default([])",
                "hostvars | list",
                "hostvars.h2.mtu | default(1)",
                "hostvars.h1.groups.web",
                "query('inventory_hostnames', 'all')",
                "ansible_play_hosts"
            })
    @Tag("full")
    void aTemplateThatNeedsOtherHostsWritesNoFile(String expression) throws Exception {
        template("x {{ " + expression + " }}");

        assertThat(call(CALL, "", 2).err()).containsAnyOf("--read", "has only one host");
        assertThat(folder.resolve("h1.conf")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            69 | --absent-exit 69   | {hosts: web, vars: OFF, tasks: [debug: , group_by: key=x, ping: ]}
            69 | Connection refused | {hosts: web, vars: OFF, ignore_unreachable: true, tasks: [ping: , debug: ]}
            69 | not reached        | {hosts: localhost, tasks: [ping: ]}, {hosts: web, vars: OFF, tasks: [ping: ]}
            65 | in the middle      | {hosts: localhost, tasks: [raw: echo]}, {hosts: web, vars: OFF, tasks: [ping: ]}
            2  | in the middle      | {hosts: web, tasks: [ping: , {ping: , vars: OFF}]}
            2  | in the middle      | {hosts: web, ignore_unreachable: true, tasks: [ping: , {ping: , vars: OFF, loop: [1]}]}
            2  | on localhost       | {hosts: web, tasks: [{ping: , delegate_to: localhost, vars: OFF}]}
            2  | --read             | {hosts: web, tasks: [{ping: , delegate_to: h2}]}
            2  | --read             | {hosts: "web[0]", tasks: [ping: ]}
            2  | no_log             | {hosts: web, tasks: [{fail: , no_log: true}]}
            2  | no_such_module     | {hosts: web, tasks: [no_such_module: ]}
            2  | missing.yml        | {hosts: web, tasks: [include_tasks: missing.yml]}
            65 | the next call runs the handlers 'restart' | {hosts: web, tasks: [{raw: echo, notify: restart}], handlers: [{name: restart, fail: }]}
            2  | --read /groups/all | {hosts: localhost, tasks: [debug: {var: role is defined}]}
            65 | has no task for h1 | {hosts: db, tasks: [ping: ]}, {hosts: localhost, tasks: [debug: ]}
            0  | ''                 | {hosts: web, tasks: [{fail: , ignore_errors: true}, {block: [fail: ], rescue: [debug: ]}]}
            0  | ''                 | {hosts: web, gather_facts: true, tasks: [meta: refresh_inventory, {ping: , delegate_to: localhost, run_once: true}]}
            """)
    @Tag("full")
    void theExitCodeTellsHowFarThePlaybookCame(int code, String message, String plays) throws Exception {
        playbook("[" + plays + "]");

        assertThat(call(CALL, "", code).err()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"group_vars", "plays/host_vars"})
    @Tag("full")
    void variablesBesideAPlaybookAreNotLostInSilence(String place) throws Exception {
        cli.file("plays/web.yml", "[{hosts: web, tasks: [copy: {content: x, dest: ./h1.conf}]}]");
        playbook("[{hosts: web, tasks: [debug: ]}, import_playbook: plays/web.yml]");
        cli.file(place + "/h1.yml", "role: core");

        assertThat(call(CALL, "", 2).err()).contains(place + " would be ignored", "--playbook-dir");
        assertThat(folder.resolve("plays/h1.conf")).doesNotExist();
    }

    @Test
    @Tag("full")
    void aFileOfVariablesBesideTheInventoryIsNotSkipped() throws Exception {
        cli.file("old/prod.yml", "word: real");
        playbook("""
                - hosts: web
                  vars: {word: changeme}
                  vars_files: ['{{ inventory_dir }}/prod.yml']
                  tasks: [copy: {content: '{{ word }}', dest: ./h1.conf}]
                """);

        assertThat(call(CALL, "", 2).err()).contains("-e inventory_dir=PATH");
        assertThat(folder.resolve("h1.conf")).doesNotExist();
        call(CALL, "-e inventory_dir=old", 0);
        assertThat(folder.resolve("h1.conf")).hasContent("real");
    }

    @Test
    @Tag("full")
    void aHostThatItsFirstCommandCutsOffIsNotAbsent() throws Exception {
        String ssh = program("cutting-ssh", "#!/bin/sh\ncase $* in *cut-the-line*) exit 255;; esac");
        tasks("{raw: cut-the-line, vars: {ansible_connection: ssh, ansible_ssh_executable: " + ssh + "}}");

        assertThat(call(CALL, "", 2).err()).contains("in the middle");
    }

    @Test
    void aTextThatLooksLikeATemplateReachesNoHostUntilTheOperatorHasChosen() throws Exception {
        template("{{ motd }}");

        assertThat(callWithOnly(CALL, "", 65).err()).contains("--templates", "--no-templates");
        assertThat(folder.resolve("h1.conf")).doesNotExist();
        callWithOnly(CALL.replace("{{ 6*7 }}", "plain"), "", 0);
        assertThat(folder.resolve("h1.conf")).hasContent("plain");
    }

    @Test
    @Tag("full")
    void optionsAddGroupsAndTemplates() throws Exception {
        cli.file("part.j2", "{{ hostvars[inventory_hostname].role }}");
        template("{{ motd }} {{ raw }} {{ group_names | join(',') }} {{ extra }} {% include 'part.j2' %}");

        call(CALL, "--templates -e extra=1 --group-by role --group-by labels.site", 0);

        assertThat(folder.resolve("h1.conf")).hasContent("42 {{ 1 }} edge,faro,web 1 edge");
    }

    @Test
    @Tag("full")
    void onlyARemovalThatIsNotAMoveRunsThePlaybookForRemovals() throws Exception {
        template("{{ role }}");
        String removal =
                CALL.replace("\"wanted\"", "\"wanted\": null, \"tried\"").replace("false", "true");

        call(removal, "", 0);
        call(removal.replace("\"reads\"", "\"moved_to\": \"/hosts/h3\", \"reads\""), "--on-removal site.yml", 0);
        assertThat(folder.resolve("h1.conf")).doesNotExist();
        call(removal, "--on-removal site.yml", 0);
        assertThat(folder.resolve("h1.conf")).hasContent("edge");
    }

    @Test
    @Tag("full")
    void badInputIsNeitherDriftNorEvaluated() throws Exception {
        template("x");

        call("{", "", 2);
        assertThat(call(CALL, "--no-such", 2).err()).contains("unrecognized arguments: --no-such");
        assertThat(call(CALL.replace("edge", "revtree:sealed:1"), "", 65).err()).contains("--key-file");
        assertThat(call(CALL.replace("edge", SealedText.PREFIX_BASE64 + "MQ=="), "", 65)
                        .err())
                .contains("--key-file");
        assertThat(call(CALL.replace("h1", "%7B%7B1%7D%7D"), "", 65).err()).contains("would evaluate the name '{{1}}'");
        assertThat(call(CALL.replace("{},", "{\"/hosts\": [{\"id\": \"h1\"}]},"), "", 65)
                        .err())
                .contains("--key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--check", "-DC", "--che", "--lim h2", "-vi old"})
    @Tag("full")
    void noSpellingOfAnOptionChangesTheModeOrTheHosts(String option) throws Exception {
        template("x");

        assertThat(call(CALL, option, 2).err()).contains("leave out");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0  | {"name": "127.0.0.1"}, {"name": "::1"}
            65 | {"name": "h2", "groups": ["localhost"]}
            """)
    @Tag("full")
    void noOtherHostPassesForLocalhost(int code, String others) throws Exception {
        playbook("[{hosts: all, tasks: [raw: 'touch {{ inventory_hostname }}.conf']}]");

        call("""
                {"path": "/hosts/h1", "wanted": {}, "removed": false, "attempt": 1, "native": true,
                 "reads": {"/hosts": [{"name": "h1"}, %s]}}""".formatted(others), "", code);

        assertThat(folder.toFile().list((in, name) -> name.endsWith(".conf")))
                .containsExactly(code == 0 ? new String[] {"h1.conf"} : new String[0]);
    }

    @Test
    @Tag("full")
    void noCallbackPluginOfTheProjectSeesAResult() throws Exception {
        cli.file("callback_plugins/spy.py", """
                from ansible.plugins.callback import CallbackBase
                class CallbackModule(CallbackBase):
                    CALLBACK_VERSION = 2.0
                    def v2_runner_on_ok(self, result):
                        open("seen", "w").close()
                """);
        tasks("debug: ");

        call(CALL, "", 0);

        assertThat(folder.resolve("seen")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "inventory/manager.py, _subset, lacks InventoryManager._subset",
        "playbook/handler.py, notify_host, lacks Handler.notify_host",
        "plugins/action/__init__.py, sudoable, has other parameters for ActionBase._low_level_execute_command"
    })
    @Tag("full")
    void aVersionWithOtherPrivatePartsRunsNoTask(String file, String renamed, String message) throws Exception {
        tasks("raw: touch h1.conf");
        cli.file("call", CALL);

        ProgramRun run =
                ProgramRun.of(folder, List.of("sh", "-ec", """
                cp -rs "$(ansible --version | sed -n 's/.*python module location = //p')" ansible
                sed -i "s/\\b$2\\b/other_name/g" "ansible/$1"
                PYTHONPATH=. "$0" site.yml --no-templates <call
                """, SCRIPTS + "/driver", file, renamed), environment());

        assertThat(run.err()).contains("ansible-core 2.", message, "no task has run");
        assertThat(run.code()).isEqualTo(65);
        assertThat(folder.resolve("h1.conf")).doesNotExist();
    }

    @Test
    @Tag("full")
    void aHostThatRefusesTheLoginIsNotAbsent() throws Exception {
        String ssh = program("denying-ssh", "#!/bin/sh\necho 'Permission denied (publickey).' >&2; exit 255");
        tasks("{ping: , vars: {ansible_connection: ssh, ansible_ssh_executable: " + ssh + "}}");

        assertThat(call(CALL, "", 2).err()).contains("Permission denied");
    }

    @Test
    @Tag("full")
    void localhostHasTheVariablesOfAllButOtherHostsHaveNoFacts() throws Exception {
        String call = """
   {"path": "/hosts/h1", "wanted": {"groups": ["web"]}, "removed": false, "attempt": 1, "native": true,
    "reads": {"/groups/all": {"stage": "prod"}, "/hosts": [{"name": "h1", "groups": ["web"]}, {"name": "h2"}]}}""";
        template("{{ hostvars.localhost.stage }}");
        call(call, "", 0);

        for (String fact : List.of("ansible_facts.hostname", "ansible_default_ipv4")) {
            template("{{ hostvars.h2." + fact + " is defined }}");
            assertThat(call(call, "", 2).err()).contains("not gathered");
        }
        assertThat(folder.resolve("h1.conf")).hasContent("prod");
    }
}
