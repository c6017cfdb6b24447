package io.revtree.service.shape;

import java.util.Set;
import java.util.regex.Pattern;

/** The judgement of a text by itself, whatever its name. Each import passes all its texts, so quick tests come before the patterns. */
public final class SecretTexts {
    /** A variable, an option or a parameter, as in {@code DB_PASSWORD=x} and {@code ?user=u&password=x}. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?<![\\w.${-])([\\w.-]{2,100}+)(?: = |=)[\"']?+(?=([^\\s&;\"']{1,200}+))");

    private static final Pattern URL_PASSWORD =
            Pattern.compile("(?:://|^(?=[^@\\s]++@(?:tcp|unix)\\())[^/:@\\s]*+:([^/@\\s]++)@");
    private static final Pattern WEBHOOK =
            Pattern.compile("https?://(hooks\\.[^/\\s]++|[^/\\s]++(/api)?/(hooks|webhooks|webhookb2))/\\w");

    /** The beginnings of password hashes, HTTP credentials, JSON Web Tokens, and the tokens of well-known services. */
    private static final Pattern CREDENTIAL =
            Pattern.compile("\\$([15689y]|2[aby]|apr1|argon2\\w+)\\$|Bearer [\\w.~+/=-]++$"
                    + "|Basic (?![A-Z]?[a-z]++$)[A-Za-z\\d+/=]{8,}+$|eyJ[\\w-]++\\.eyJ|AGE-SECRET-KEY-"
                    + "|(gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_live_|AIza|hvs\\.)[\\w-]{20}");

    private static final String CREDENTIAL_INITIALS = "$BeAgxsrh";

    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "((sk-)?(ssh|ecdsa)-\\S++ )?AAAA(B3NzaC1|C3NzaC1|E2VjZHNh)|ssh-(rsa|dss|ed25519) |-----BEGIN (CERTIFICATE|(\\w++ )?PUBLIC KEY)");

    /** A variable without a default, which might be the secret; a command's output; a template; the path of a key file. */
    private static final Pattern REFERENCE = Pattern.compile(
            "\\$\\$?([A-Z_]++|\\{[\\w.]++((:-?)?}|:-\\$\\(.*+)|\\(\\w++([) ].*+)?)|\\{\\{([^{}'\"]*+}})?"
                    + "|/run/secrets/\\S++|/[\\w./-]+\\.(key|pem)");

    private static final Pattern WORDS = Pattern.compile("[a-z]++([-_.]([a-z]++|\\d{1,3}+)){0,9}");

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
                && !isPublic(text)) {
            traits.add(ValueTrait.RANDOM);
        }
        if (!traits.contains(ValueTrait.OPAQUE)) {
            traits.add(
                    isPublic(text)
                            ? ValueTrait.PUBLIC
                            : WORDS.matcher(text).matches() ? ValueTrait.WORDS : ValueTrait.OPAQUE);
        }
    }

    /** Returns whether a text is harmless even under the name of a secret. */
    static boolean isPublic(String text) {
        return REFERENCE.matcher(text).matches() || PUBLIC_KEY.matcher(text).lookingAt();
    }

    /** Returns whether a variable has the name of a secret, and a value that can be one. */
    static boolean isSecretVariable(String name, String value) {
        return LikelySecrets.isSecretName(name) && !isPublic(value) && !value.matches("(?i)true|false|yes|no");
    }

    private static boolean isSecret(String text) {
        return (text.startsWith("--") && !text.contains("=") && LikelySecrets.isSecretName(text.substring(2)))
                || text.contains("PRIVATE KEY-----")
                || text.contains("PRIVATE KEY BLOCK-----")
                || (CREDENTIAL_INITIALS.indexOf(text.charAt(0)) >= 0
                        && CREDENTIAL.matcher(text).lookingAt())
                || (text.contains("=")
                        && ASSIGNMENT
                                .matcher(text)
                                .results()
                                .anyMatch(found -> isSecretVariable(found.group(1), found.group(2))))
                || ((text.contains("://") || text.contains("@"))
                        && (WEBHOOK.matcher(text).find()
                                || URL_PASSWORD.matcher(text).results().anyMatch(found -> !isPublic(found.group(1)))));
    }
}
