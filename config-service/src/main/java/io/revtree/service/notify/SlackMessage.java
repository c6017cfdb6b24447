package io.revtree.service.notify;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.net.URI;
import java.util.List;

/** The payload for Slack, and for chats that imitate its webhooks. A user's text never becomes markup, a link or a mention. */
final class SlackMessage {

    /** Leaves room for the link within the 2,000 characters that Discord accepts. */
    private static final int TEXT_CHARS_MAX = 1_600;

    private static final String ZERO_WIDTH_SPACE = Character.toString(0x200b);

    private SlackMessage() {}

    /** Slack shows the literal element in {@code blocks}. Its push notifications, Mattermost and Discord show {@code text}. */
    static JsonObject of(String line, URI page, String route) {
        JsonObject text = element("text", "text", new JsonPrimitive(line + " "));
        JsonObject link = element("link", "url", new JsonPrimitive(page + route));
        link.addProperty("text", page.getHost());
        JsonObject section = element("rich_text_section", "elements", array(text, link));
        JsonObject message = new JsonObject();
        message.addProperty("text", codeSpan(line) + " " + page + route);
        message.addProperty("mrkdwn", false);
        message.addProperty("parse", "none");
        message.addProperty("unfurl_links", false);
        message.addProperty("unfurl_media", false);
        message.add("blocks", array(element("rich_text", "elements", array(section))));
        return message;
    }

    /** A code span is literal in every dialect of Markdown. Mentions are broken too, since a server may find them without parsing. */
    private static String codeSpan(String line) {
        String literal = line.replace('`', '\'')
                .replace("@", "@" + ZERO_WIDTH_SPACE)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        return "`" + (literal.length() <= TEXT_CHARS_MAX ? literal : literal.substring(0, TEXT_CHARS_MAX) + "…") + "`";
    }

    private static JsonObject element(String type, String member, JsonElement value) {
        JsonObject element = new JsonObject();
        element.addProperty("type", type);
        element.add(member, value);
        return element;
    }

    private static JsonArray array(JsonObject... elements) {
        JsonArray array = new JsonArray();
        List.of(elements).forEach(array::add);
        return array;
    }
}
