package io.revtree.cli.write;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.RuleViolationException;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.SecretInput;
import io.revtree.service.SecretField;
import io.revtree.service.TreeHead;
import io.revtree.service.text.Text;
import io.revtree.service.value.NodeValues;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code seal} command, which prints the sealed text of a value that it reads from stdin. */
@Command(
        name = "seal",
        description = {
            "Seal (encrypt) stdin for one secret field.",
            "The command prints the sealed text, for a file or for set. Nothing is committed.",
            "On a terminal, the value is asked for and not shown. For a string, a byte order mark is removed, and so is the"
                    + " line end of a single line; bytes are sealed unchanged.",
            "The text is valid only at this field of this node, which need not exist yet. No private key is needed."
        },
        footer = {
            "",
            "Examples:",
            "  revtree set /hosts/h1 password=\"$(revtree seal /hosts/h1 password)\" --fail-on removes-secret",
            "  revtree seal /devices/olt-01 tls.private_key < key.pem"
        })
public final class SealCommand extends ServiceCommand {

    private static final ByteString BYTE_ORDER_MARK = ByteString.fromHex("efbbbf");
    private static final Pattern ONE_LINE = Pattern.compile("([^\r\n]*+)\r?\n");

    @Parameters(index = "0", paramLabel = "PATH", description = "The node.")
    private String path = "";

    @Parameters(index = "1", paramLabel = "FIELD", description = "The secret field, such as users[0].password.")
    private String field = "";

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToRead()) {
            FieldPath place = NodeValues.path(field);
            // A wrong field is refused before the user types a value.
            String _ = tree.head().seal(path, place, ByteString.EMPTY);
            boolean isBytes = SecretField.isBytes(tree.head(), path, place);
            ByteString value = ByteString.copyFrom(
                    SecretInput.read(terminal(), Text.plain(path + " " + place) + ": ", TreeHead.SEALED_BYTES_MAX));
            value = isBytes ? value : asString(value);
            if (value.isEmpty()) {
                throw new CommandFault(
                        "the value is empty, and an empty secret is not sealed; give the value on stdin");
            }
            out.line(tree.head().seal(path, place, value));
        } catch (RuleViolationException e) {
            // A caller's $(...) must not take the violations for the text.
            e.violations().forEach(violation -> note(Text.plain(violation.toString())));
            throw new CommandFault("nothing was sealed", e);
        }
    }

    /** Drops the additions of editors and of {@code echo}. A text of several lines, such as a key file, needs its last line end. */
    private static ByteString asString(ByteString input) {
        ByteString text = input.startsWith(BYTE_ORDER_MARK) ? input.substring(BYTE_ORDER_MARK.size()) : input;
        Matcher line = ONE_LINE.matcher(text.toString(StandardCharsets.ISO_8859_1));
        return line.matches() ? text.substring(0, line.end(1)) : text;
    }
}
