package io.revtree.service.shape;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The removal of variables and template expressions from a text, so that only its literal parts are judged. Each leaves a {@link #GAP},
 * followed by its literal default: <code>${USER}:${PW:hunter2}</code> becomes {@code GAP:GAPhunter2}.
 */
final class Placeholders {
    static final String GAP = "\0";

    private static final int NESTING_MAX = 4;

    /** A placeholder without another one of its kind inside. A search ends at the next opening bracket, and so takes linear time. */
    private static final Pattern INNERMOST =
            Pattern.compile("(?s)\\$?\\{\\{(?:(?!\\{\\{|}}).)*+}}|\\{%(?:(?!\\{%|%}).)*+%}|<%(?:(?!<%|%>).)*+%>"
                    + "|(?:\\$\\$?|\\$__\\w++|[%#])\\{[^{}]*+}#?|\\{(?:env:|\\$)\\w++}"
                    + "|\\$\\$?\\([\\w.-]++\\)|\\(\\([\\w./:-]++\\)\\)"
                    // Without brackets, a name must not look like a password, as $uperSecret does.
                    + "|%(?:env\\([\\w:]++\\)|[A-Z_][A-Z\\d_]{2,}+|[a-z_.]{3,}+)%"
                    + "|\\$\\$?(?!uper|ec[ru]|trong)(?:env:\\w++|[A-Z_]++\\d?|[A-Z\\d]++_[A-Z\\d_]++|[a-z]++_[a-z_]++"
                    + "|[A-Za-z]*(?i:pw|pass|password|token|secret|key))(?!\\w)");

    private static final String SOURCE = "(?:env|ENV|sys|ssm|self|opt|param|file|vault|sm):";

    /** A variable of a shell or of Spring with a default. In <code>${env:PW}</code>, the colon follows a source instead. */
    private static final Pattern DEFAULT = Pattern.compile("(?s)\\$++\\{\\s*+(?:" + SOURCE + "[^:]*+:-|(?!" + SOURCE
            + ")(?:[A-Z\\d_]++[-=]|[^{:|,?('\"]++(?::[-=]?+(?![?+])|[|,]++)))(.*)}");

    private static final Pattern TOKEN = Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\w++|[=!]=|[^\\s=]");

    private static final Pattern NUMBER = Pattern.compile("\\d{4,}+");

    /** Operators and functions whose argument is the value itself. Others take the name of a variable or a file, or an option. */
    private static final Pattern TAKES_VALUE = Pattern.compile(
            "(?i)d|default|or|else|return|ternary|coalesce|print|s?quote|b(ase)?64\\w*|sha\\d+\\w*|md5|\\w*crypt|htpasswd");

    /** Functions with several names or options. The second argument of others, such as {@code fetch}, may be a default. */
    private static final Pattern TAKES_NAMES = Pattern.compile(
            "lookup|query|q|in|format|(regex_)?replace|password_hash|hashFiles|contains|\\w+With|\\w+attr");

    /** The tokens before a subscript, and before the text of a comparison. */
    private static final Set<String> BEFORE_NAMES = Set.of("]", ")", "==", "!=");

    private Placeholders() {}

    /** Returns a text with gaps for its placeholders. */
    static String removed(String text) {
        String rest = text;
        for (int i = 0; i < NESTING_MAX && mayHaveAny(rest); i++) {
            Matcher placeholders = INNERMOST.matcher(rest);
            if (!placeholders.find()) {
                break;
            }
            rest = placeholders.replaceAll(found -> Matcher.quoteReplacement(GAP + literal(found.group())));
        }
        return rest;
    }

    private static boolean mayHaveAny(String text) {
        return text.indexOf('$') >= 0 || text.indexOf('{') >= 0 || text.indexOf('%') >= 0 || text.contains("((");
    }

    private static String literal(String placeholder) {
        Matcher variable = DEFAULT.matcher(placeholder);
        return variable.matches() ? variable.group(1) : quotedValues(placeholder);
    }

    /** Returns the quoted texts and long numbers that an expression may yield: of {@code lookup('env', 'PW') | default('x')}, only the last. */
    private static String quotedValues(String expression) {
        StringBuilder values = new StringBuilder();
        Deque<String> calls = new ArrayDeque<>(); // the token before each open bracket
        String before = "";
        for (Matcher tokens = TOKEN.matcher(expression); tokens.find(); before = tokens.group()) {
            String token = tokens.group();
            String call = Objects.requireNonNullElse(calls.peek(), "");
            if (token.equals("(") || token.equals("[")) {
                calls.push(before);
            } else if (token.equals(")") || token.equals("]")) {
                calls.poll();
            } else if (NUMBER.matcher(token).matches()
                    && TAKES_VALUE.matcher(before.equals("(") ? call : before).matches()) {
                values.append(token).append(GAP);
            } else if (token.length() > 2 && (token.startsWith("'") || token.startsWith("\""))) {
                String text = token.substring(1, token.length() - 1);
                // In lookups of Vault, the argument "secret" is a path.
                if (isWord(before) && !before.equals("secret") && LikelySecrets.isSecretName(before)) {
                    values.append(before).append('=').append(text).append(GAP);
                } else if (!isName(before, call) || SecretTexts.isSecret(text.replace("secret=", ""))) {
                    values.append(text).append(GAP);
                }
            }
        }
        return values.toString();
    }

    /** Returns whether a quoted text names something, given the token before it and the function around it. */
    private static boolean isName(String before, String call) {
        String taker = before.equals("(") || before.equals("[") ? call : before;
        if (isWord(taker)) {
            return !TAKES_VALUE.matcher(taker).matches();
        }
        return BEFORE_NAMES.contains(taker) || TAKES_NAMES.matcher(call).matches();
    }

    private static boolean isWord(String token) {
        return !token.isEmpty() && Character.isLetter(token.charAt(0));
    }
}
