package io.revtree.leaks;

import java.util.List;

/** Mistakes at or beside a secret, each of which must be refused. {@code %s} stands for the secret. */
final class Slips {

    /** Texts of a device. */
    static final List<String> JSON = filled("""
            {"password": %s}
            {"password": 7%s}
            {"password": "a"%s"}
            {"password": "a", %s}
            {"password": "%s" "vlan": 1}
            {"password": "%s\\q"}
            {"password": "\\u%s"}
            {"password": "%s
            {"password": "%s", "password": "%s"}
            {"password": {"%s": "%s"}}
            {"password": ["%s", "%s"]}
            {"pasword": "%s"}
            {"key": "%s!"}
            {"communities": "%s"}
            {"tokens": "%s"}
            {"login": "%s"}
            {"login": {"seed": "%s!"}}
            {"login": [{"phrase": "%s"}]}
            {"plugin": {"token": "%s"}}
            {"plugin": {"@type": "type.googleapis.com/site.Plugin", "@base64": "%s!"}}
            {"plugins": {"a": "%s"}}
            {"vault": "%s"}
            {"vlan": {"password": "%s"}}
            {"@unknown": "%s!"}
            [{"password": "%s"}]
            "%s"
            """);

    /** Texts of a device, with {@code |} for the end of a line. */
    static final List<String> YAML =
            filled("""
            password: *%s
            password: !%s
            password: !%s!a b
            password: @%s
            password: %s: a
            password: "%s
            password: "\\U%s"
            password: 'a'%s
            password: {%s}
            password: [%s
            password: !!int %s
            password: %s|password: %s
            password: %s|\tvlan: 1
            password:%s
            {password:%s}
            {password: a,%s}
            {password: a,%s, label: b,%s}
            tokens: {a:%s}
            communities: %s
            vlan: 7|  password:%s
            vlan:|  password: %s
            """).stream().map(text -> text.replace('|', '\n')).toList();

    /** Assignments, with {@code |} between two arguments. */
    static final List<List<String>> ASSIGNMENTS =
            filled("""
            password|%s
            password=|%s
            password=|%s==
            password:%s
            password:%s=a
            pasword=%s
            vlan=7 password=%s
            tokens[a=%s
            key=%s!
            login.seed=%s!
            communities=%s
            login.codes=%s
            communities=[%s]
            tokens={"a":%s}
            login=%s
            plugin={"token":"%s"}
            plugins.a.token=%s
            password=%s|password=%s
            """).stream().map(line -> List.of(line.split("\\|", -1))).toList();

    /** Command lines, with {@code |} between two arguments. */
    static final List<List<String>> COMMANDS =
            filled("""
            set|password=%s
            set|{"password":"%s"}
            set|/devices/a|--password=%s
            set|/devices/a|password=|-x%s
            set|/devices/a|--format|password=%s
            set|/devices/a|--expect|password=%s|vlan=1
            set|/devices/a|--branch|password=%s|vlan=1
            set|/devices/a|--field|password|%s
            set|/devices/a|--field|password=%s|--json|1
            set|/devices/a|--field|login.seed|--json|"%s!"
            set|/devices/a|-m|--json={"password":"%s"}
            set|/devices/none|password=%s
            add|/devices|id=a|password=%s
            set|/devices/a|users[token=%s].token=a
            get|/devices/a|--field|users[token=%s]
            find|/devices/*|password=%s
            find|/devices/*|key=%s!
            seal|/devices/a|password|%s
            seal|/devices/a|password=%s
            """).stream().map(line -> List.of(line.split("\\|", -1))).toList();

    /** Bodies of {@code POST /v1/commits}. */
    static final List<String> COMMITS = filled("""
            {"edits": {"op": "put", "value": {"password": "%s"}}}
            {"edits": [{"op": "assign", "path": "/devices/a", "value": "password=%s"}]}
            {"edits": [{"op": "assign", "path": "/devices/a", "value": [{"password": "%s"}]}]}
            {"edits": [{"op": "patch", "path": "/devices/a", "value": "%s"}]}
            {"edits": [{"op": "put", "path": "/devices/a", "field": "tokens", "value": "%s"}]}
            {"edits": [{"op": "put", "path": "/devices/a", "value": {"password": %s}}]}
            [{"op": "replace", "path": "/password", "value": "%s"}]
            """);

    private Slips() {}

    private static List<String> filled(String lines) {
        return lines.replace("%s", Attempt.SECRET).lines().toList();
    }
}
