package io.revtree.cli.format;

import io.revtree.service.text.Format;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The reader of the option {@code --format}. */
public final class FormatConverter implements ITypeConverter<Format> {

    @Override
    public Format convert(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "json" -> Format.JSON;
            case "yaml", "yml" -> Format.YAML;
            default -> throw new TypeConversionException("'" + text + "' is neither json nor yaml");
        };
    }
}
