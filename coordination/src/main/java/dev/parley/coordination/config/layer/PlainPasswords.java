package dev.parley.coordination.config.layer;

import dev.parley.store.data.LayerPath;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Recognizes passwords, tokens and private keys that are not sealed. A change is refused for them, so a doubtful case counts as innocent.
 *
 * <p>A private key, and a URL with a password, are recognized under any name. Anything else needs a name that <em>ends</em> in a word for
 * a secret, which {@code password.min-length} and {@code token-uri} do not. Some of those words are ambiguous: {@code secret} may name an
 * object of Kubernetes, and {@code token} a currency. Their value must also look generated. Placeholders, references, switches and the
 * texts of a user interface are never passwords.
 */
public final class PlainPasswords {
    private static final int CHARS_MIN = 4;

    /** Longer values are only searched for keys and URLs. */
    private static final int CHARS_MAX = 4_096;

    /** Only the end of a name is read, because all elements of a list repeat it. */
    private static final int NAME_CHARS_MAX = 120;

    private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z0-9]++|(?<=[a-z0-9])(?=[A-Z])");

    // The patterns for names match words in lower case, with spaces between them.
    private static final Pattern PASSWORD_NAME = Pattern.compile(
            "(pass ?word|passwd|pass ?phrase|\\b(db|database|datasource"
                    + "|mysql|postgres|mongo|redis|ldap|ftp|smtp|mail|admin|root|user|auth|login|default) ?(pass|pwd))$");
    private static final Pattern CREDENTIAL_NAME =
            Pattern.compile("\\b((client|consumer|app|api|jwt|signing|webhook|session|cookie|shared) ?secret"
                    + "|(api|secret ?access|signing|encryption) ?key|(api|access|auth|refresh|bearer|bot) ?token)$");
    private static final Pattern AMBIGUOUS_NAME =
            Pattern.compile("\\b(secret|token|pwd|(secret|private|access) ?key|secret key base)$");

    /** Precedes the word for a secret in the name of a feature, as in {@code forgot-password}. */
    private static final Pattern ACTION = Pattern.compile(
            "\\b(reset|forgot|forgotten|change|show|hide|mask|use|requires?"
                    + "|allow|enable|has|is|with|without|no|ask|prompt|enter|remember|confirm|min|max|per|existing|invalid|wrong) ?$");

    /** A section whose values describe a secret, as in {@code columns.password} or {@code ttl.access-token}. */
    private static final Pattern DESCRIPTION = Pattern.compile(
            "\\b((label|message|text|title|hint|error|placeholder|translation"
                    + "|locale|form|field|column|attribute|mapping|claim|header|param|parameter|selector|icon|timeout|limit)s?"
                    + "|i18n|l10n|validation|policy|existing|ref|ttl|lifetime|validity|expiry|expiration|iterations)\\b");

    /** Gives an ambiguous word another meaning. */
    private static final Pattern OTHER_MEANING = Pattern.compile("\\b(public|publishable|tls|pull|existing|volumes?|ref"
            + "|page|continuation|resume|sync|fencing|theme|design|colou?rs?|eos|bos|pad|unk|stop)\\b");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?is).*(\\$\\{|\\$\\(|#\\{|\\{\\{).*|\\$\\w+|%.*[%s]|@.*@|__.*__"
                    + "|<.*>|\\[.*]|\\(.*\\)|\\{.*}|[-x*.#_? ]+|(please)?[-_ ]?(change|replace|set|override|fill)[-_ ]?(me|it|this|in)([^a-z].*)?"
                    + "|(your|insert|enter|example|dummy)[-_ ].*|.*[-_ ]here|not?[-_ ]?(set|used|needed|required)"
                    + "|todo|fixme|placeholder|redacted|example|dummy|unset|unused|undefined|empty|none|null|pass"
                    + "|(?-i:[A-Z][A-Z0-9_]*_(PASSWORD|PASS|PWD|SECRET|TOKEN|KEY))");
    private static final Pattern SETTING = Pattern.compile(
            "(?i)true|false|(en|dis)abled?|required|optional|always|never|auto"
                    + "|default|random|generated?|prompt|hidden|masked|string|text|plain(text)?|bcrypt|scrypt|argon2(id?)?|pbkdf2"
                    + "|(scram-)?sha-?\\d+|bearer|basic|header|cookie|query|authorization|x-[a-z-]+"
                    + "|\\d+ ?(ms|s|m|h|d|(second|minute|hour|day)s?)|P(\\d+D|T\\d+[HMS])|\\d+\\.\\d+|\\^.*|0x\\p{XDigit}{40}");

    /** Says where the secret is, or is its hash, or another tool has encrypted it. */
    private static final Pattern REFERENCE = Pattern.compile(
            "(?s)[a-z][a-z0-9+.-]*://.*"
                    + "|(vault|file|classpath|env|arn|ssm|secret|secretsmanager|encrypted):.*|(~|\\.{1,2})?/[\\w./{}:-]*|[A-Za-z]:\\\\.*"
                    + "|projects/.*/secrets/.*|[\\w./-]+\\.(pem|key|crt|der|jks|p8|p12|pfx|json|txt|html?|ya?ml)"
                    + "|ENC[(\\[].*|\\{(?!noop)\\w+}.*|\\$(2[abxy]|argon2\\w*|[156]|apr1|pbkdf2[\\w-]*)\\$.*|\\$ANSIBLE_VAULT;.*");

    private static final Pattern SENTENCE = Pattern.compile(
            "(?s)(?!Bearer |Basic )(\\p{Lu}\\S*+\\s.*|(?=.*\\s)(?=.*(password|token|secret|key|\\P{ASCII})).*)");
    private static final Pattern OBJECT_NAME =
            Pattern.compile("(?=.*\\b(tls|certs?|secrets?|creds?|credentials?|password|key)\\b)[a-z0-9.-]+");

    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-----BEGIN (?:RSA |EC |DSA |OPENSSH )?PRIVATE KEY-----(?:\\s|\\\\n){1,20}+[A-Za-z0-9+/]{40}");
    private static final Pattern URL_PASSWORD = Pattern.compile(
            "://[^\\s/:@]*+:([^\\s/@?#;]{1,200}+)@(?!sha256:)|[?&;](?i:password|pwd)=([^\\s&;\"']{1,200}+)");

    private PlainPasswords() {}

    /** The passwords in the value of an entry. */
    public static List<String> in(String path, JsonNode value) {
        return EntryLeaf.of(entryOf(path), value).stream()
                .filter(leaf -> isPassword(path, leaf))
                .map(leaf -> leaf.value().asString(""))
                .toList();
    }

    /** Returns a copy of an entry's value with each password replaced. */
    public static JsonNode replace(String path, JsonNode value, Function<EntryLeaf, JsonNode> replacement) {
        return EntryLeaf.replace(
                entryOf(path), value, leaf -> isPassword(path, leaf) ? replacement.apply(leaf) : leaf.value());
    }

    /** As {@link #in}, for a scalar whose path is unknown. */
    public static boolean isPassword(EntryLeaf leaf) {
        return isPassword("", leaf);
    }

    private static String entryOf(String path) {
        return LayerPath.split(path).map(LayerPath::entry).orElse(path);
    }

    private static boolean isPassword(String path, EntryLeaf leaf) {
        String text = leaf.value().asString("").strip();
        if (text.length() < CHARS_MIN || leaf.isSealed()) {
            return false;
        }
        return embedsPassword(text)
                || (text.length() <= CHARS_MAX && isNamedPassword(path, words(leaf.parentKey(), leaf.key()), text));
    }

    private static boolean embedsPassword(String text) {
        return PRIVATE_KEY.matcher(text).find()
                || URL_PASSWORD
                        .matcher(text)
                        .results()
                        .map(match -> match.group(match.start(1) < 0 ? 2 : 1))
                        .anyMatch(password -> password.length() >= CHARS_MIN && !isStandIn("password", password));
    }

    private static boolean isNamedPassword(String path, String name, String text) {
        for (Pattern kind : List.of(PASSWORD_NAME, CREDENTIAL_NAME, AMBIGUOUS_NAME)) {
            Matcher noun = kind.matcher(name);
            if (noun.find()) {
                return !ACTION.matcher(name.substring(0, noun.start())).find()
                        && !isStandIn(name, text)
                        && !REFERENCE.matcher(text).matches()
                        && !SENTENCE.matcher(text).matches()
                        && suits(kind, words(path, name), text);
            }
        }
        return false;
    }

    /** @param context the words of the whole path */
    private static boolean suits(Pattern kind, String context, String text) {
        boolean hasDigit = text.chars().anyMatch(Character::isDigit);
        boolean isDescribed = DESCRIPTION.matcher(context).find();
        if (text.chars().allMatch(unit -> Character.isDigit(unit) || unit == '-')) {
            return kind.equals(PASSWORD_NAME) && text.length() > CHARS_MIN && !isDescribed;
        }
        if (!kind.equals(AMBIGUOUS_NAME)) {
            // A word with letters outside ASCII is more likely a translation.
            return hasDigit || (!isDescribed && text.chars().allMatch(unit -> unit < 0x80));
        }
        return hasDigit
                && text.length() >= (text.chars().allMatch(Character::isLetterOrDigit) ? 6 : 12)
                && !OTHER_MEANING.matcher(context).find()
                && !OBJECT_NAME.matcher(text).matches();
    }

    /** A placeholder, a switch, or a mere repetition of the name, as in {@code api-key: apiKey}. */
    private static boolean isStandIn(String name, String text) {
        String letters = text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
        return PLACEHOLDER.matcher(text).matches()
                || SETTING.matcher(text).matches()
                || name.replace(" ", "").endsWith(letters);
    }

    private static String words(String outer, String inner) {
        return WORD_BOUNDARY
                .matcher(tail(outer) + " " + tail(inner))
                .replaceAll(" ")
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    private static String tail(String name) {
        return name.substring(Math.max(0, name.length() - NAME_CHARS_MAX));
    }
}
