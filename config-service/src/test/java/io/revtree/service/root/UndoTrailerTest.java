package io.revtree.service.root;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import org.junit.jupiter.api.Test;

/** Released versions have stored these lines, so they cannot be reworded. */
class UndoTrailerTest {

    private static final String ID = "0123456789abcdef".repeat(4);
    private static final ConfigPath NODE = ConfigPath.parse("/devices/olt-01");
    private static final FieldPath VLAN = FieldPath.parse("vlan");

    @Test
    void theUndoOfAPlaceKeepsItsStoredForm() {
        String stored = "Undoes " + ID + " at /devices/olt-01";
        String message = "any subject\n\n" + stored;

        assertThat(UndoTrailer.ofPlace(ID, NODE)).isEqualTo(stored);
        assertThat(UndoTrailer.undonePlace(message)).isEqualTo(new UndoTrailer.UndonePlace(ID, NODE));
        assertThat(UndoTrailer.undoneCommit(message)).isEqualTo(ID);
        assertThat(UndoTrailer.covers(message, ID, VLAN)).isTrue();
    }

    @Test
    void theUndoOfAValueKeepsItsStoredForm() {
        String stored = "Undoes " + ID + " in vlan of /devices/olt-01";
        String message = "any subject\n\n" + stored;

        assertThat(UndoTrailer.ofValue(ID, VLAN, NODE)).isEqualTo(stored);
        assertThat(UndoTrailer.undonePlace(message)).isNull();
        assertThat(UndoTrailer.undoneCommit(message)).isEqualTo(ID);
        assertThat(UndoTrailer.covers(message, ID, VLAN)).isTrue();
        assertThat(UndoTrailer.covers(message, ID, FieldPath.parse("name"))).isFalse();
    }
}
