package io.revtree.cli.confirm;

import io.revtree.service.request.TimeText;
import io.revtree.status.Deadline;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reader of the time of a deadline, or of its extension. */
final class TimeToConfirm implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        try {
            return new Deadline(TimeText.duration(text), null).within();
        } catch (IllegalArgumentException e) {
            // The text is not quoted: a slip can make a secret the value of an option.
            throw new TypeConversionException(
                    "the time must be a number followed by s, m or h, such as 10m, from 1s to 24h");
        }
    }
}
