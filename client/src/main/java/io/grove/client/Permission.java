package io.grove.client;

/** A permission in an access control list. */
public enum Permission {
    /** To read data and metadata, to list children, and to receive events. */
    READ('r'),
    /** To set data. */
    WRITE('w'),
    /** To create children. */
    CREATE('c'),
    /** To delete children. The list of the parent decides who may delete a znode. */
    DELETE('d'),
    /** To set the access control list. */
    ADMIN('a');

    private final char letter;

    Permission(char letter) {
        this.letter = letter;
    }

    /** The letter that represents it in the short form of a list. */
    public char letter() {
        return letter;
    }

    /** The permission with this letter; throws {@link IllegalArgumentException} when there is none. */
    public static Permission ofLetter(char letter) {
        for (Permission permission : values()) {
            if (permission.letter == Character.toLowerCase(letter)) {
                return permission;
            }
        }
        throw new IllegalArgumentException("'" + letter + "' is not a permission; use r, w, c, d and a");
    }
}
