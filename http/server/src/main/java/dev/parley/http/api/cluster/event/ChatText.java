package dev.parley.http.api.cluster.event;

import java.util.regex.Pattern;

/**
 * Makes text safe to post in a chat. Chats have no escape syntax in common, and they turn bare host names into links. Each character that
 * could start a mention or a link is therefore replaced with a Unicode look-alike, which NFKC normalization turns back into the original.
 */
final class ChatText {
    /** Line breaks could fake a second message, and format characters could reorder the text or hide markup from the next pattern. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

    private static final Pattern MARKUP = Pattern.compile(String.join(
            "|",
            "[<>\\[\\]@]", // <!channel>, [text](url), @all
            "[#~&](?=\\S)", // #channel, ~channel, &#64;
            ":(?=[^\\s\\d])", // https://host, mailto:name
            "(?<=(?i:tel|sms|mailto)):",
            "\\.(?=\\p{L}{2})", // example.org
            "(?<=(?i:www))\\."));

    private static final Pattern FORMATTING = Pattern.compile(String.join(
            "|",
            "[*`~|\\\\&]", // *bold*, `code`, ~struck~, ||spoiler||, an escape, an entity
            "(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])", // _italic_, but not max_size
            "\\$(?=.*\\$)", // a formula in Mattermost
            "\\{(?=\\{)", // {{DATE(…)}} in an Adaptive Card
            ":(?=\\d\\w*:(?!\\d))", // :100:, but not 10:30:15
            "\\.(?=\\d+\\.\\d+\\.\\d)", // an IP address
            "^[#+-]|(?<=^\\d{1,9})[.)]")); // a heading or a list

    private static final int FULLWIDTH_OFFSET = 0xFEE0;

    /** The fullwidth dot would not do, because it separates the labels of an internationalized host name. */
    private static final int ONE_DOT_LEADER = 0x2024;

    private ChatText() {}

    static String neutralize(String text) {
        return replace(MARKUP, INVISIBLE.matcher(text).replaceAll(" "));
    }

    /** As {@link #neutralize}, and also keeps every chat from formatting the text. */
    static String withoutFormatting(String text) {
        return replace(FORMATTING, neutralize(text).strip());
    }

    private static String replace(Pattern signs, String text) {
        return signs.matcher(text).replaceAll(match -> {
            char sign = match.group().charAt(0);
            return Character.toString(sign == '.' ? ONE_DOT_LEADER : sign + FULLWIDTH_OFFSET);
        });
    }
}
