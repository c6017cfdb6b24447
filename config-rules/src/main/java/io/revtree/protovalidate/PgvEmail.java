package io.revtree.protovalidate;

import build.buf.validate.Rule;
import java.util.List;

/**
 * The rule {@code email} of protoc-gen-validate: a mailbox of RFC 5322, with or without a name, whose domain is a host name. The rule of
 * protovalidate follows HTML instead, which has neither names nor a limit for the local part.
 */
final class PgvEmail {

    private static final String ATOM = "[^\\x00-\\x20\\x7f()<>\\[\\]:;@\\\\,.\"]";
    private static final String QUOTED = "(?:[^\\x00-\\x08\\x0a-\\x1f\\x7f\"\\\\]|\\\\[ -~])";
    private static final String LOCAL = "(?:" + ATOM + "+(?:\\." + ATOM + "+)*|\"" + QUOTED + "+\")";
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final String ADDRESS = LOCAL + "@" + LABEL + "(?:\\." + LABEL + ")*";
    private static final String COMMENT = "\\([^()]*\\)";
    private static final String NAME = "(?:" + ATOM + "|[. \\t]|\"" + QUOTED + "*\"|" + COMMENT + ")*";
    private static final String MAILBOX =
            "^[ \\t]*(?:" + ADDRESS + "|" + NAME + "<" + ADDRESS + ">)(?:[ \\t]|" + COMMENT + ")*$";

    private static final String IS_SHORT =
            "[this.substring(this.lastIndexOf('<') + 1).split('>')[0].split('(')[0].trim()]"
                    + ".all(address, size(bytes(address)) <= 254 && size(bytes(address.split('@')[0])) <= 64)";

    /** The rules, with the ids that protovalidate has for its own. */
    static final List<Rule> RULES = List.of(
            rule("string.email_empty", "value is empty, which is not a valid email address", "this != ''"),
            rule(
                    "string.email",
                    "must be a valid email address",
                    "this == '' || this.matches(r'" + MAILBOX + "') && " + IS_SHORT));

    private PgvEmail() {}

    private static Rule rule(String id, String message, String expression) {
        return Rule.newBuilder()
                .setId(id)
                .setMessage(message)
                .setExpression(expression)
                .build();
    }
}
