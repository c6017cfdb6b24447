package io.revtree.store.postgres;

/** The names of the tables, which all trees of a schema share. */
record PostgresTables(String blobs, String refs, String moments) {

    /** Returns the tables of a schema, or for the empty name those on the user's search path. */
    static PostgresTables in(String schema) {
        String prefix = schema.isEmpty() ? "" : '"' + schema.replace("\"", "\"\"") + "\".";
        return new PostgresTables(prefix + "revtree_blobs", prefix + "revtree_refs", prefix + "revtree_moments");
    }

    /** Returns a statement with the names in place of {@code {blobs}}, {@code {refs}} and {@code {moments}}. */
    String sql(String template) {
        return template.replace("{blobs}", blobs).replace("{refs}", refs).replace("{moments}", moments);
    }

    /**
     * Returns the statements that create the tables, on one line for errors. No column that changes is indexed, so a moving ref reuses the space of its page. Names
     * of refs are bytes, since the database's encoding may lack their characters.
     */
    String definition() {
        return sql("""
                CREATE TABLE IF NOT EXISTS {blobs} (tree text COLLATE "C", id bytea, written bigint NOT NULL, data bytea NOT NULL,
                    PRIMARY KEY (tree, id)) WITH (toast_tuple_target = 8160);
                CREATE TABLE IF NOT EXISTS {refs} (tree text COLLATE "C", name bytea, value bytea NOT NULL,
                    PRIMARY KEY (tree, name)) WITH (fillfactor = 50);
                CREATE TABLE IF NOT EXISTS {moments} (tree text COLLATE "C" PRIMARY KEY, moment bigint NOT NULL);
                """.replaceAll("\\s+", " "));
    }
}
