package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passes the notes of the driver for Ansible from call to call, for the many ways in which a playbook notifies a handler. */
@Tag("ci")
@Timeout(300)
class AnsibleHandlersTest extends AnsibleLab {

    private static final String LOST = ", \"note\": null";

    /** The members that the last call has left for the input of the next one. */
    private String news = "";

    private String note = "";

    @BeforeEach
    void writeProject() {
        cli.file("ansible.cfg", "[defaults]\ntransport = local\ngathering = explicit");
        // A step is logged unless a file says that it fails, or that it kills the driver.
        cli.file(
                "step",
                "[ ! -e kill-$1 ] || kill -9 $(cat pid); [ ! -e kill-$1 ] && [ ! -e fail-$1 ] && echo $1 >>steps");
        file("included.yml", "[{WRITE, notify: restart}]");
        file("parts.yml", "[{raw: sh step part}, {raw: sh step restart}]");
        file("roles/web/tasks/main.yml", "[{WRITE, notify: 'restart {{ unit | default(1) }}'}]");
        file(
                "roles/web/handlers/main.yml",
                "[{name: 'restart {{ unit | default(1) }}', raw: 'sh step {{ unit | default(\"restart\") }}'}]");
    }

    /** Writes YAML in which WRITE changes something only in its first run, and RESTART and OTHER are handlers. */
    private void file(String name, String yaml) {
        cli.file(
                name,
                yaml.replace(
                                "WRITE",
                                "raw: 'mkdir done{{ unit | default(1) }} || true', register: r, changed_when: '\"exists\" not in r.stdout + r.stderr'")
                        .replace("RESTART", "name: restart, raw: sh step restart")
                        .replace("OTHER", "{name: other, raw: sh step other}"));
    }

    /** Makes a call, and returns its steps. */
    private String call(int attempt, int code) throws Exception {
        cli.file("steps", "");
        cli.file("call", """
                {"path": "/hosts/h1", "wanted": {"word": "restart"}, "removed": false, "attempt": %d, "reads": {}, "native": true%s}
                """.formatted(attempt, news));
        ProgramRun run = ProgramRun.of(
                folder,
                List.of("sh", "-c", "echo $$ >pid; exec \"$0\" site.yml <call >out", SCRIPTS + "/driver"),
                environment());
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        note = Files.readAllLines(folder.resolve("out")).stream()
                .reduce("", (earlier, later) -> later)
                .replace("revtree-note: ", "");
        news = ", \"tried\": {}, \"note\": " + new JsonPrimitive(note);
        return String.join(" ", Files.readAllLines(folder.resolve("steps"))).strip();
    }

    private void callThatFailsAt(String step) throws Exception {
        cli.file("fail-" + step, "");
        call(1, 65);
        Files.delete(folder.resolve("fail-" + step));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            restart | restart            | tasks: [{WRITE, notify: topic}], handlers: [{name: a, listen: topic, raw: sh step a}, {listen: topic, raw: sh step restart}, OTHER]
            restart | restart            | tasks: [{WRITE, notify: a}], handlers: [{name: a, raw: sh step a, notify: restart}, {RESTART}, OTHER]
            later   | later restart      | tasks: [{WRITE, notify: '{{ word }}'}, raw: sh step later], handlers: [{RESTART}, OTHER]
            later   | later restart      | tasks: [{WRITE, notify: 're{{ item }}', loop: [start]}, raw: sh step later], handlers: [{RESTART}, OTHER]
            later   | later restart      | tasks: [{block: [{WRITE}], notify: restart}, raw: sh step later], handlers: [{RESTART}, OTHER]
            restart | early restart test | pre_tasks: [raw: sh step early], tasks: [include_tasks: included.yml, meta: flush_handlers, raw: sh step test], handlers: [{RESTART}]
            restart | part restart       | tasks: [{WRITE, notify: all}], handlers: [{name: all, include_tasks: parts.yml}]
            b       | b                  | roles: [{role: web, unit: a}, {role: web, unit: b}]
            later   | later restart      | tasks: [include_role: {name: web}, raw: sh step later]
            restart | restart            | tasks: [include_role: {name: web}, {meta: end_play, when: r is not changed}]
            restart | restart test       | tasks: [debug: ], handlers: [{name: restart, raw: sh step other}]}, {hosts: all, tasks: [{WRITE, notify: restart}], handlers: [{RESTART}]}, {hosts: all, tasks: [raw: sh step test]
            """)
    @Tag("full")
    void theNextCallRunsJustTheOwedHandlers(String failing, String steps, String play) throws Exception {
        file("site.yml", "[{hosts: all, " + play + "}]");
        callThatFailsAt(failing);

        assertThat(call(1, 0)).isEqualTo(steps);
        assertThat(note).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            restart ; restart       ; tasks: [{WRITE, notify: restart}], handlers: [{RESTART, when: r is changed}]
            later   ; later b       ; tasks: [{WRITE, notify: b}, {raw: sh step a, when: r.changed}, raw: sh step later], handlers: [{name: b, raw: sh step b, when: r.changed}]
            a       ; a b           ; tasks: [{WRITE, loop: [a, b, c], when: item != 'c', notify: all}], handlers: [{name: all, raw: 'sh step {{ item.item }}', loop: "{{ r.results | selectattr('changed') | list }}"}]
            later   ; later         ; tasks: [{WRITE}, {raw: sh step seed, when: r is changed}, raw: sh step later]
            later   ; later         ; tasks: [{WRITE}, {block: [include_tasks: parts.yml], when: r is changed}, raw: sh step later]
            later   ; later         ; tasks: [{WRITE}, {raw: sh step seed, when: r is changed}]}, {hosts: localhost, tasks: [raw: sh step later]
            later   ; later         ; tasks: [{WRITE}, {debug: , register: r}, raw: sh step later, {raw: sh step seed, when: r is changed}]
            """)
    @Tag("full")
    void anOwedHandlerSeesItsChangeAndAFinishedFollowUpIsNotRepeated(String failing, String steps, String play)
            throws Exception {
        theNextCallRunsJustTheOwedHandlers(failing, steps, play);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            restart ; tasks: [{WRITE}, {RESTART, when: r is changed}]
            later   ; tasks: [{WRITE}, raw: sh step later, {raw: sh step seed, when: r is changed}]
            later   ; tasks: [{WRITE}, {raw: sh step stop, when: r is changed}, raw: sh step later, {raw: sh step start, when: r is changed}]
            restart ; tasks: [{WRITE}, {include_tasks: parts.yml, when: r is changed}]
            restart ; tasks: [{WRITE}, {set_fact: {again: true}, when: r is changed}, {RESTART, when: again is defined}]
            restart ; tasks: [{WRITE, loop: [a, b]}, {RESTART, loop: '{{ r.results }}', when: item is changed}]
            restart ; tasks: [{stat: path=done1, register: s}, {WRITE, when: not s.stat.exists}, {RESTART, when: r is changed}]
            """)
    @Tag("full")
    void aSkippedFollowUpFailsTheCallUntilTheOperatorRetriesIt(String failing, String play) throws Exception {
        file("site.yml", "[{hosts: all, " + play + "}]");
        callThatFailsAt(failing);

        assertThat(call(1, 65)).isIn("", "later");
        call(1, 65); // for another change
        news = news.replace("\"tried\": {}", "\"tried\": {\"word\": \"restart\"}");
        assertThat(call(1, 0)).isIn("", "later");
    }

    @Test
    void aRegisteredChangeOutlastsKillsFailuresAndEditsUntilItsFollowUpRuns() throws Exception {
        String playbook = """
                - hosts: all
                  tasks:
                  - {raw: sh step first, changed_when: false}
                  - {WRITE}
                  - {RESTART, when: r is changed, changed_when: false}
                """;
        file("site.yml", playbook);
        cli.file("kill-restart", "");
        call(1, 137);
        Files.move(folder.resolve("kill-restart"), folder.resolve("fail-first"));
        call(2, 2);
        Files.delete(folder.resolve("fail-first"));
        file("site.yml", "\n\n" + playbook);
        call(3, 65);

        Files.delete(folder.resolve("done1")); // as if a revert had changed the file
        assertThat(call(1, 0)).isEqualTo("first restart");
    }

    @Test
    @Tag("full")
    void aLostCallIsFollowedOnlyByTheChangesThatHandlersMention() throws Exception {
        file("site.yml", """
                - hosts: all
                  tasks: [{debug: , register: db}, {raw: sh step seed, when: db is changed}, {debug: , register: g, notify: restart}]
                  handlers: [{RESTART, when: g is changed}]
                """);
        news = LOST;

        assertThat(call(1, 0)).isEqualTo("restart");
    }

    @Test
    @Tag("full")
    void debtsOutlastKillsAndFailuresBeforeTheirTasks() throws Exception {
        file("site.yml", """
                - hosts: all
                  tasks: [{raw: sh step first, changed_when: false}, {raw: sh step write, changed_when: false, notify: restart}]
                  handlers: [{RESTART}, OTHER]
                """);
        cli.file("kill-write", "");
        call(1, 137);
        Files.move(folder.resolve("kill-write"), folder.resolve("fail-first"));
        call(2, 2);
        Files.delete(folder.resolve("fail-first"));

        assertThat(call(3, 0)).isEqualTo("first write restart");
    }

    @Test
    @Tag("full")
    void anEditedPlaybookRunsTheHandlersThatItStillHas() throws Exception {
        file("site.yml", "[{hosts: all, tasks: [{WRITE, notify: [restart, other]}], handlers: [{RESTART}, OTHER]}]");
        callThatFailsAt("restart");
        file("site.yml", "\n\n[{hosts: all, tasks: [debug: ], handlers: [{RESTART}]}]");

        assertThat(call(1, 0)).isEqualTo("restart");
        assertThat(note).contains("'other' are dropped");
    }

    @Test
    @Tag("full")
    void aLostCallIsFollowedByAllHandlersThatTasksCanNotify() throws Exception {
        file("site.yml", """
                - hosts: all
                  tasks: [{debug: , notify: a}, include_role: {name: web}, {raw: sh step last, changed_when: false}]
                  handlers: [{name: b, raw: sh step b}, {name: a, raw: sh step a, changed_when: false, notify: b}, OTHER]
                """);
        Files.createDirectory(folder.resolve("done1"));
        cli.file("fail-last", "");
        news = LOST;
        call(1, 2);
        Files.delete(folder.resolve("fail-last"));
        assertThat(call(2, 0)).isEqualTo("last a restart b");

        news = ", \"tried\": {}";
        assertThat(call(2, 0)).as("without notes, as under an agent").isEqualTo("last a restart b");
    }

    @Test
    @Tag("full")
    void anObserverRunsNoHandler() throws Exception {
        file(
                "site.yml",
                "[{hosts: all, tasks: [{debug: , notify: restart}], handlers: [{RESTART, check_mode: false}]}]");
        news = LOST;

        assertThat(call(0, 0)).isEmpty();
    }
}
