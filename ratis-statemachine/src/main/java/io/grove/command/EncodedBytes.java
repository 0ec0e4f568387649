package io.grove.command;

import io.grove.access.AccessEdit;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import org.jspecify.annotations.Nullable;

/** Computes upper bounds for the bytes that the parts of a command take in the log. */
final class EncodedBytes {
    /** An upper bound for the bytes of all numbers, protobuf tags and lengths in one envelope, command or operation. */
    static final int FIELDS = 96;

    /** An upper bound for the tags and lengths of one fact. */
    private static final int FACT_FIELDS = 12;

    /** Most bytes that a UTF-16 unit takes in UTF-8. */
    private static final int UTF8_BYTES_MAX = 3;

    private EncodedBytes() {}

    static long ofText(String text) {
        return FIELDS + (long) UTF8_BYTES_MAX * text.length();
    }

    static long ofData(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    static long of(Acl acl) {
        if (acl.isOpen()) {
            return 0; // The log omits the default ACL, which allows everything to everyone.
        }
        long bytes = 0;
        for (AclEntry entry : acl.entries()) {
            bytes += of(entry.identity());
        }
        return bytes;
    }

    static long of(Caller caller) {
        long bytes = 0;
        for (Identity identity : caller.identities()) {
            bytes += of(identity);
        }
        return bytes;
    }

    static long of(WriteOrigin origin) {
        return origin.route() == WriteOrigin.Route.MEMBER ? 0 : ofText(origin.member());
    }

    static long of(Explanation explanation) {
        long bytes = (long) UTF8_BYTES_MAX * explanation.text().length();
        for (Explanation.Fact fact : explanation.facts()) {
            bytes += FACT_FIELDS + (long) UTF8_BYTES_MAX * (fact.name() + fact.value()).length();
        }
        return bytes;
    }

    private static long of(Identity identity) {
        return ofText(identity.scheme()) + ofText(identity.id());
    }

    /**
     * The size bound of a policy edit, based on its text form. That text has all its names, but omits secret hashes and
     * password hashes.
     */
    static long of(AccessEdit edit) {
        String text = switch (edit) {
            case AccessEdit.Bind bind -> bind.role() + bind.member();
            case AccessEdit.Unbind unbind -> unbind.role() + unbind.member();
            case AccessEdit.AddUser _, AccessEdit.RemoveUser _, AccessEdit.AddSecret _ -> edit.text();
            case AccessEdit.RemoveSecret _, AccessEdit.AddRole _, AccessEdit.RemoveRole _ -> edit.text();
            case AccessEdit.SetGrant _, AccessEdit.SetDuties _, AccessEdit.SetMode _ -> edit.text();
            case AccessEdit.SetTenant _, AccessEdit.RemoveTenant _ -> edit.text();
        };
        return ofText(text);
    }
}
