package io.revtree.service.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.FieldModifier;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.text.InputException;
import io.revtree.service.yaml.Encoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The texts of a CSV file as spreadsheets save it: in any of their encodings and separators, with a title above the header, and with empty
 * rows and columns. Blanks around a cell are dropped unless it has quotes.
 *
 * @param header the row of the headings, some of which can be empty
 * @param rows the rows below it that are not empty
 * @param advice the guesses that the user should hear of
 * @param isTrimmed whether a cell has lost blanks
 */
public record CsvTable(Row header, List<Row> rows, List<Advice> advice, boolean isTrimmed) {
    private static final String SEPARATORS = ",;\t|";

    /** The first line by which a file tells Excel its separator. It is not a row. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([,;\t|: ])\"?\\R");

    /** The last line of the result of a database query. */
    private static final Pattern ROW_COUNT =
            Pattern.compile("\\(\\d+ rows?( affected)?\\)|\\d+ rows? (selected|in set).*");

    /** The number of rows from which the separator and the header are told. */
    private static final int SAMPLE_ROWS = 100;

    private static final int COLUMNS_MAX = 16_384;
    private static final int CELL_CHARS_MAX = 16 << 20;

    /** The reason for which the parser has stopped. */
    private enum Fault {
        TOO_WIDE(String.format(
                Locale.ROOT, "it has more than %,d columns; remove some, or check the line breaks", COLUMNS_MAX)),
        TOO_LONG(String.format(
                Locale.ROOT, "a cell has more than %,d characters; shorten it, or close its quotes", CELL_CHARS_MAX)),
        QUOTES("the quotes of a cell are not closed at its end; write a quote within quotes as \"\"");

        final String text;

        Fault(String text) {
            this.text = text;
        }

        /** The parser has one type of exception for all faults. */
        static Fault of(CsvParseException e) {
            String message = Objects.requireNonNullElse(e.getCause(), e).toString();
            return message.contains("maximum limit of") ? TOO_WIDE : message.contains(" size of ") ? TOO_LONG : QUOTES;
        }
    }

    private record BrokenRow(int number, Fault fault) {}

    /** The removal of the blanks around cells without quotes. */
    private static final class Trimming implements FieldModifier {
        boolean hasTrimmed;

        @Override
        public String modify(long line, int column, boolean isQuoted, String cell) {
            String text = isQuoted ? cell : Cells.stripped(cell);
            hasTrimmed |= text.length() < cell.length();
            return text;
        }
    }

    /**
     * One row.
     *
     * @param number its number in a spreadsheet, from 1
     * @param cells its texts, which can be fewer or more than the headings
     */
    public record Row(int number, List<String> cells) {
        /** Returns the text in a column; an empty one behind the row's end. */
        public String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        /** Returns the number of columns up to the last one with a text. */
        int width() {
            int width = cells.size();
            while (width > 0 && cells.get(width - 1).isEmpty()) {
                width--;
            }
            return width;
        }
    }

    /** A way to read a file, with the evidence for it: the known headings, and the rows that have the most common length. */
    private record Dialect(char separator, int header, long known, int evenRows, int columns) {}

    /** Returns whether the ending of a file's name is that of a table. */
    public static boolean isTable(String file) {
        return file.matches("(?is).*\\.[ct]sv");
    }

    /**
     * Reads a file.
     *
     * @param name its name in errors
     * @param charset its encoding; null for UTF-8 or UTF-16, and else Windows-1252
     * @param isKnown tells the headings that name fields. Without any, the header is the first row that is as wide as most
     * @throws InputException if the file is not a table
     */
    public static CsvTable read(byte[] bytes, String name, @Nullable Charset charset, Predicate<String> isKnown) {
        List<Advice> advice = new ArrayList<>();
        String whole = decoded(bytes, name, charset, advice);
        if (whole.indexOf('\0') >= 0) {
            throw new InputException(name + " is not a text; save the sheet as CSV UTF-8");
        }
        Matcher declared = SEPARATOR_LINE.matcher(whole);
        boolean isDeclared = declared.lookingAt();
        String text = isDeclared ? whole.substring(declared.end()) : whole;
        Dialect dialect = (isDeclared ? declared.group(1) : SEPARATORS)
                .chars()
                .mapToObj(separator -> dialect(text, (char) separator, isKnown))
                .max(Comparator.comparingLong(Dialect::known)
                        .thenComparingInt(Dialect::evenRows)
                        .thenComparingInt(Dialect::columns))
                .orElseThrow();
        List<Row> rows = new ArrayList<>();
        Trimming trimming = new Trimming();
        BrokenRow broken = parse(text, dialect.separator, trimming, Integer.MAX_VALUE, rows);
        if (broken != null) {
            throw new InputException(name + ", row " + broken.number + ": " + broken.fault.text);
        }
        if (rows.isEmpty()) {
            throw new InputException(name + " is empty; give a row of headings, and a row for each node");
        }
        Row header = rows.get(dialect.header);
        if (dialect.header > 0) {
            advice.add(AdviceCode.IGNORES_INPUT.at(
                    name, name + ": row " + header.number + " has the headings; the rows above it are skipped"));
        }
        List<Row> below = rows.subList(dialect.header + 1, rows.size());
        below.removeIf(row -> header.width() > 1 && row.cells.equals(header.cells)); // as in files that were joined
        Row last = below.isEmpty() ? null : below.get(below.size() - 1);
        if (last != null && last.width() == 1 && ROW_COUNT.matcher(last.cell(0)).matches()) {
            advice.add(AdviceCode.IGNORES_INPUT.at(
                    name, name + ": row " + last.number + " counts the rows, and is skipped"));
            below.remove(below.size() - 1);
        }
        CsvTable table = new CsvTable(header, below, advice, trimming.hasTrimmed);
        if (!table.hasRowNumbers()) {
            return table;
        }
        advice.add(AdviceCode.IGNORES_INPUT.at(
                name, name + ": column 1 numbers the rows, and is skipped; to keep it, give it a heading"));
        return table.withoutColumns(Set.of(0));
    }

    /** Returns whether the first column has no heading, and counts from 0 or 1. */
    private boolean hasRowNumbers() {
        return header.cell(0).isEmpty()
                && !rows.isEmpty()
                && IntStream.of(0, 1)
                        .anyMatch(first -> IntStream.range(0, rows.size())
                                .allMatch(i -> rows.get(i).cell(0).equals(Integer.toString(first + i))));
    }

    /** Returns whether any cell of a column has a comma. */
    boolean hasCommas(int column) {
        return rows.stream().anyMatch(row -> row.cell(column).contains(","));
    }

    /** Returns this table with nothing in the columns of some headings. */
    public CsvTable without(List<String> headings) {
        return withoutColumns(IntStream.range(0, header.width())
                .filter(i -> headings.stream().anyMatch(header.cell(i)::equalsIgnoreCase))
                .boxed()
                .collect(Collectors.toSet()));
    }

    private CsvTable withoutColumns(Set<Integer> skipped) {
        UnaryOperator<Row> emptied = row -> new Row(
                row.number,
                IntStream.range(0, row.cells.size())
                        .mapToObj(i -> skipped.contains(i) ? "" : row.cell(i))
                        .toList());
        return skipped.isEmpty()
                ? this
                : new CsvTable(
                        emptied.apply(header),
                        rows.stream()
                                .map(emptied)
                                .filter(row -> row.width() > 0)
                                .toList(),
                        advice,
                        isTrimmed);
    }

    private static String decoded(byte[] bytes, String name, @Nullable Charset given, List<Advice> advice) {
        Encoding found = Encoding.of(bytes);
        Charset charset = given == null || found.markLength() > 0 ? found.charset() : given;
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes).position(found.markLength()))
                    .toString();
        } catch (CharacterCodingException e) {
            if (given != null || found.markLength() > 0) {
                throw new InputException(name + " is not a text in " + charset + "; save the sheet as CSV UTF-8", e);
            }
            advice.add(AdviceCode.MISREADS_TABLE.at(
                    name,
                    name + " is not UTF-8, and is read as Windows-1252; import takes another one with --encoding"));
            return decoded(bytes, name, Charset.forName("windows-1252"), advice);
        }
    }

    private static Dialect dialect(String text, char separator, Predicate<String> isKnown) {
        List<Row> sample = new ArrayList<>();
        BrokenRow broken = parse(text, separator, new Trimming(), SAMPLE_ROWS, sample);
        if (sample.isEmpty() && broken != null && broken.fault == Fault.TOO_WIDE) {
            return new Dialect(separator, 0, 0, 0, COLUMNS_MAX); // else the file would pass for one column
        }
        List<Row> even = sample.stream()
                .filter(row -> row.width() > 1)
                .collect(Collectors.groupingBy(row -> row.cells.size()))
                .values()
                .stream()
                .max(Comparator.<List<Row>>comparingInt(List::size)
                        .thenComparingInt(rows -> rows.get(0).cells.size()))
                // In a file of one column, a few cells can have a separator.
                .filter(rows ->
                        rows.get(0).equals(sample.get(0)) || (rows.size() > 1 && 3 * rows.size() >= sample.size()))
                .orElse(List.of());
        int columns = even.stream()
                .mapToInt(Row::width)
                .sorted()
                .skip(Math.max(0, even.size() - 1) / 2)
                .findFirst()
                .orElse(1);
        List<Long> known = sample.stream()
                .map(row -> row.cells.stream().distinct().filter(isKnown).count())
                .toList();
        long most = known.stream().reduce(0L, Math::max);
        int header = most > 0
                ? known.indexOf(most)
                : (int) sample.stream().takeWhile(row -> row.width() < columns).count();
        return new Dialect(separator, header, most, even.size(), columns);
    }

    /** Adds the rows that are not empty to a list, up to a limit. Returns a malformed row, at which it stops, or else null. */
    private static @Nullable BrokenRow parse(
            String text, char separator, Trimming trimming, int limit, List<Row> rows) {
        Iterator<CsvRecord> records = CsvReader.builder()
                .fieldSeparator(separator)
                .skipEmptyLines(false)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(true)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .build(
                        CsvRecordHandler.of(cells -> cells.fieldModifier(trimming)
                                .maxFields(COLUMNS_MAX)
                                .maxFieldSize(CELL_CHARS_MAX)),
                        text)
                .iterator();
        int number = 1;
        try {
            for (; rows.size() < limit && records.hasNext(); number++) {
                Row row = new Row(number, records.next().getFields());
                if (row.width() > 0) {
                    rows.add(row);
                }
            }
            return null;
        } catch (CsvParseException e) {
            return new BrokenRow(number, Fault.of(e));
        }
    }
}
