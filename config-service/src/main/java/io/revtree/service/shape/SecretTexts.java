package io.revtree.service.shape;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The judgement of a text by itself, whatever its name. Each import passes all its texts, so quick tests come before the patterns. */
public final class SecretTexts {
    /** A variable, an option or a parameter, as in {@code DB_PASSWORD=x} and {@code ?user=u&password=x}. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<![\\w.${-])([\\w.-]{2,100}+)(?: = |=)\\\\?+[\"']?+(?=((?:Bearer |Basic )?+[^\\s&;\"']{1,200}+))");

    /** A value of such an assignment that a program computes, as in {@code token = read(file)}. */
    private static final Pattern CALL = Pattern.compile("await$|new$|[A-Za-z_][\\w.]*+\\((?!\\d)");

    /** The programs whose passwords follow no telling name. Each alternative has the password in a group. */
    private static final Pattern COMMAND_PASSWORD = Pattern.compile(
            "\\b(?:(?:mysql|mariadb)[\\w-]*+ (?:[^\\s;&|]++ ){0,8}?-p|sshpass -p ?|curl (?:[^\\s;&|]++ ){0,8}?(?:-u|--user) [\"']?+[^\\s:]{1,100}+:)"
                    + "[\"']?+([^\\s\"';&|]{1,200}+)|\\becho [\"']?+[^\\s:]{1,100}+:([^\\s\"']{1,200}+)[\"']?+ ?\\| ?chpasswd");

    private static final Pattern URL_PASSWORD =
            Pattern.compile("(?:://|^(?=[^@\\s]++@(?:tcp|unix)\\())[^/:@\\s]*+:([^/@\\s]++)@");
    private static final Pattern WEBHOOK = Pattern.compile(
            "https?://(hooks\\.[^/\\s]++|[^/\\s]++(/api)?/(hooks|webhooks|webhookb2))/\\x00?\\w[^\\s\"']*+");

    /** The beginnings of password hashes, HTTP credentials, JSON Web Tokens, and the tokens of well-known services. */
    private static final Pattern CREDENTIAL =
            Pattern.compile("\\$([15689y]|2[aby]|apr1|argon2\\w+)\\$|Bearer (?!(?i:tokens?|auth[a-z]*+)$)[\\w.~+/=-]++$"
                    + "|Basic (?![A-Z]?[a-z]++$)[A-Za-z\\d+/=]{8,}+$|eyJ[\\w-]++\\.eyJ|AGE-SECRET-KEY-"
                    + "|(gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_live_|AIza|hvs\\.)[\\w-]{20}");

    private static final String CREDENTIAL_INITIALS = "$BeAgxsrh";

    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "((sk-)?(ssh|ecdsa)-\\S++ )?AAAA(B3NzaC1|C3NzaC1|E2VjZHNh)|ssh-(rsa|dss|ed25519) |-----BEGIN (CERTIFICATE|(\\w++ )?PUBLIC KEY)");

    private static final String PUNCTUATION = "[\\s:/.,;@&_(){}\\\\\"'`-]*+";

    /** Placeholders with nothing around them but punctuation, their names, the scheme of HTTP, or the rest of a path. */
    private static final Pattern GAPS = Pattern.compile("(?:" + PUNCTUATION
            + "(?:[A-Za-z_.-]++\"?:|[\\w.-]++=|(?i:bearer|basic|token) )?+" + PUNCTUATION + "\\x00)++"
            + "(?:/[\\x00a-z/_-]++|" + PUNCTUATION + ")");

    /** The output of a command, an expression of a program, a blank to fill in, or an address in a store of secrets. */
    private static final Pattern REFERENCE = Pattern.compile(
            "(?s)\\$\\$?\\([a-z_/.][a-z\\d_/.-]*+(\\s.*+)?|`[a-z]++(\\s.*+)?|\\$\\d"
                    + "|(process\\.env|os\\.environ)\\b.*+|[a-z]{2,}+\\.[A-Za-z_.]{3,}+\\(([\\w.]*+([),].*+)?|['\"].*+)|[{\\[]"
                    + "|<[A-Za-z _-]++>|@[a-z]++\\.[a-z.]++@|__[A-Z_]+__"
                    + "|env[/.][A-Z][A-Z\\d_]*+|(env|ENV|vault|file|classpath|ssm|keyring|secretKeyRef|secretsmanager|arn:aws[\\w-]*+):\\S++"
                    + "|(op|sm|ref\\+\\w++)://.++|(secret|kv|projects)/[\\w-]++/\\S++|!secret \\w++|@Microsoft\\.KeyVault\\(.++");

    /** The path of a file. Base64 can begin with a slash too, and my.secret.key is more likely a password. */
    private static final Pattern PATH = Pattern.compile(
            "(~|\\.\\.?|\\.ssh|/(etc|run|var|home|root|opt|usr|srv|mnt|tmp|data|app|config|secrets?|certs?|keys?|Users))/[\\w./@-]*+"
                    + "|/[a-z]{3,}+/[a-z._-]{3}[a-z\\d./_-]*+|[A-Z]:\\\\[\\w.\\\\ -]++|[\\w./@-]*\\.(pub|pem|crt|p12|pfx|jks|gpg|asc|json|ya?ml|txt)"
                    + "|([\\w.@-]*/[\\w./@-]*|tls|ca|server|client)\\.key");

    /** A URL of ordinary words, without a password, a query or an id. */
    private static final Pattern PLAIN_URL = Pattern.compile(
            "https?://([a-z]{0,20}+(\\d{1,3}+[a-z]?+)?+[.-]?+){1,12}+(:\\d*+)?+([/_.-]++([a-z]{2,15}+|v\\d)?+2?+){0,12}+");

    private static final Pattern REMOTE_URL = Pattern.compile(
            "https?://(?![^/]*\\.(local|svc|internal|lan)[:/])[a-z][\\w-]*+\\.[\\w.-]++(:\\d++)?+/\\w[\\w/.-]*+");

    /** The id of a webhook, for which even a word will do. */
    private static final Pattern HOOK_ID = Pattern.compile("(//hooks\\.[^/]*+|hooks?)/(?!services/*+$)\\w");

    private static final Set<String> SWITCHES =
            Set.of("true false yes no on off none null ~ enabled disabled required optional always never on_create"
                    .split(" "));
    private static final Set<String> MODES =
            Set.of("read write inherit include omit same-origin auto build".split(" "));

    private static final Pattern WORDS = Pattern.compile("([a-z]++|\\x00)([-_.]([a-z]++|\\d{1,3}+|\\x00)){0,9}");
    private static final Pattern BLANKS = Pattern.compile("\\s++");

    private static final int RANDOM_LENGTH_MIN = 20;
    private static final Pattern RANDOM = Pattern.compile("(?=(\\D*+\\d){3})(?!/)[\\w+/-]++=*+");

    private SecretTexts() {}

    /** Adds the traits of a text to those of its place. */
    public static void collect(String text, Set<ValueTrait> traits) {
        traits.add(ValueTrait.TEXT);
        if (text.isEmpty()) {
            return;
        }
        if (!traits.contains(ValueTrait.SECRET) && isSecret(text)) {
            traits.add(ValueTrait.SECRET);
        }
        if (text.length() >= RANDOM_LENGTH_MIN
                && !traits.contains(ValueTrait.RANDOM)
                && RANDOM.matcher(text).matches()
                && kindOf(text) != ValueTrait.PUBLIC) {
            traits.add(ValueTrait.RANDOM);
        }
        if (!traits.contains(ValueTrait.OPAQUE)) {
            ValueTrait kind = kindOf(text);
            traits.add(kind);
            if (kind == ValueTrait.PUBLIC && "${%<".indexOf(text.charAt(0)) >= 0) {
                traits.add(ValueTrait.PLACEHOLDER);
            } else if (kind == ValueTrait.PUBLIC && isRemoteUrl(text)) {
                traits.add(ValueTrait.REMOTE_URL);
            }
        }
    }

    /** Returns the trait that tells whether a text is harmless under the name of a secret. */
    static ValueTrait kindOf(String text) {
        String rest = Placeholders.removed(text);
        String literal = rest.replace(Placeholders.GAP, "");
        String word = literal.toLowerCase(Locale.ROOT);
        if (SWITCHES.contains(word)) {
            return ValueTrait.SWITCH;
        } else if (MODES.contains(word)) {
            return ValueTrait.MODE;
        }
        boolean isWords = WORDS.matcher(rest).matches();
        boolean mayBePublic = !isWords || rest.contains(".");
        if ((literal.length() < rest.length() && GAPS.matcher(rest).matches()) || (mayBePublic && isPublic(literal))) {
            return ValueTrait.PUBLIC;
        }
        return isWords ? ValueTrait.WORDS : ValueTrait.OPAQUE;
    }

    private static boolean isRemoteUrl(String text) {
        return text.startsWith("http") && REMOTE_URL.matcher(text).matches();
    }

    private static boolean isPublic(String literal) {
        if (literal.startsWith("http") && PLAIN_URL.matcher(literal).matches()) {
            return !HOOK_ID.matcher(literal).find();
        }
        return REFERENCE.matcher(literal).matches()
                || PATH.matcher(literal).matches()
                || PUBLIC_KEY.matcher(literal).lookingAt();
    }

    /** Returns whether a variable has the name of a secret, and a value that can be one. */
    public static boolean isSecretVariable(String name, String value) {
        if (!LikelySecrets.isSecretName(name)) {
            return false;
        }
        List<ValueTrait> literals = LikelySecrets.literalsUnder(name);
        return literals.contains(value.chars().allMatch(Character::isDigit) ? ValueTrait.NUMBER : kindOf(value))
                || (literals.contains(ValueTrait.REMOTE_URL) && isRemoteUrl(value));
    }

    /** Returns whether two words of a command are an option such as {@code --password}, and a secret. */
    static boolean isSecretArgument(String option, String value) {
        return option.startsWith("--")
                && !option.contains("=")
                && !value.startsWith("--")
                && isSecretVariable(option.substring(2), value);
    }

    static boolean isSecret(String text) {
        return text.contains("PRIVATE KEY-----")
                || text.contains("PRIVATE KEY BLOCK-----")
                || (CREDENTIAL_INITIALS.indexOf(text.charAt(0)) >= 0
                        && CREDENTIAL.matcher(text).lookingAt())
                || ((text.contains("=") || text.contains("://") || text.contains("@") || text.startsWith("--"))
                        && hasSecretPart(Placeholders.removed(text)))
                || ((text.contains(" -") || text.contains("chpasswd"))
                        && hasCommandPassword(Placeholders.removed(text)));
    }

    private static boolean hasCommandPassword(String text) {
        return COMMAND_PASSWORD
                .matcher(text)
                .results()
                .anyMatch(found -> isSecretVariable("password", found.group(found.group(1) == null ? 2 : 1)));
    }

    private static boolean hasSecretArgument(List<String> words) {
        return IntStream.range(1, words.size()).anyMatch(i -> isSecretArgument(words.get(i - 1), words.get(i)));
    }

    private static boolean hasSecretPart(String text) {
        return (text.startsWith("--") && hasSecretArgument(List.of(BLANKS.split(text, -1))))
                || (text.contains("=")
                        && ASSIGNMENT
                                .matcher(text)
                                .results()
                                .anyMatch(found -> isSecretVariable(found.group(1), found.group(2))
                                        && !(found.group().contains(" = ")
                                                && CALL.matcher(found.group(2)).lookingAt())))
                || (text.contains("hook")
                        && WEBHOOK.matcher(text)
                                .results()
                                .anyMatch(found -> kindOf(found.group()) != ValueTrait.PUBLIC))
                || (text.contains("@")
                        && URL_PASSWORD
                                .matcher(text)
                                .results()
                                .anyMatch(found -> kindOf(found.group(1)) != ValueTrait.PUBLIC));
    }
}
