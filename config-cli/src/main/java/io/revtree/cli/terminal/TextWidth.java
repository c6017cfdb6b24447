package io.revtree.cli.terminal;

import java.util.regex.Pattern;

/** The number of cells that a text takes on a terminal. */
final class TextWidth {

    /** Colours, combining marks and invisible characters. */
    private static final Pattern NO_CELL = Pattern.compile("\\e\\[[0-9;]*m|[\\p{Mn}\\p{Me}\\p{Cf}&&[^\\xad]]");

    /** The East Asian scripts, then the common emoji. The JDK lacks Unicode's property East_Asian_Width. */
    private static final Pattern TWO_CELLS =
            Pattern.compile("[\\u1100-\\u115f\\u2e80-\\u303e\\u3041-\\ua4c6\\ua960-\\ua97c"
                    + "\\uac00-\\ud7a3\\uf900-\\ufad9\\ufe10-\\ufe19\\ufe30-\\ufe6b\\uff01-\\uff60\\uffe0-\\uffe6"
                    + "\\x{16fe0}-\\x{1b2fb}\\x{20000}-\\x{3fffd}"
                    + "\\u231a\\u231b\\u23e9-\\u23ec\\u23f0\\u23f3\\u2614\\u2615\\u26a1\\u26aa\\u26ab\\u26d4\\u2705\\u2728\\u274c"
                    + "\\u274e\\u2753-\\u2755\\u2757\\u2795-\\u2797\\u2b50\\u2b55\\x{1f191}-\\x{1f19a}\\x{1f200}-\\x{1f64f}"
                    + "\\x{1f680}-\\x{1f6ff}\\x{1f7e0}-\\x{1f7f0}\\x{1f90c}-\\x{1f9ff}\\x{1fa70}-\\x{1faff}]");

    private TextWidth() {}

    static int of(String text) {
        String visible = NO_CELL.matcher(text).replaceAll("");
        return visible.codePointCount(0, visible.length())
                + (int) TWO_CELLS.matcher(visible).results().count();
    }
}
