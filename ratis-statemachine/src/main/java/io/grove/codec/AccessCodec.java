package io.grove.codec;

import io.grove.log.v1.AclEntryRecord;
import io.grove.log.v1.AclRecord;
import io.grove.log.v1.IdentityEntry;
import io.grove.log.v1.QuotaRecord;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Converts identities, ACLs and quotas to messages and back. */
final class AccessCodec {
    private static final Identity ENSEMBLE = Caller.ENSEMBLE.identities().getFirst();

    private AccessCodec() {}

    static List<IdentityEntry> encode(Caller caller) {
        List<IdentityEntry> entries = new ArrayList<>(caller.identities().size());
        for (Identity identity : caller.identities()) {
            entries.add(encode(identity));
        }
        return entries;
    }

    static Caller caller(List<IdentityEntry> entries) throws FormatException {
        List<Identity> identities = new ArrayList<>(entries.size());
        for (IdentityEntry entry : entries) {
            identities.add(identity(entry));
        }
        return callerOf(identities);
    }

    static Caller callerOf(List<Identity> identities) {
        return identities.size() == 1 && identities.getFirst().equals(ENSEMBLE)
                ? Caller.ENSEMBLE
                : new Caller(identities);
    }

    static IdentityEntry encode(Identity identity) {
        return IdentityEntry.newBuilder()
                .setScheme(identity.scheme())
                .setId(identity.id())
                .build();
    }

    static Identity identity(IdentityEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new Identity(entry.getScheme(), entry.getId());
    }

    /** {@link Acl#OPEN} is encoded as an absent message, because nearly all ACLs are open. */
    static boolean hasMessage(Acl acl) {
        return !acl.isOpen();
    }

    static AclRecord encode(Acl acl) {
        AclRecord.Builder message = AclRecord.newBuilder();
        for (AclEntry entry : acl.entries()) {
            message.addEntries(AclEntryRecord.newBuilder()
                    .setIdentity(encode(entry.identity()))
                    .setPermissions(entry.permissions()));
        }
        return message.build();
    }

    static Acl acl(boolean isPresent, AclRecord message) throws FormatException {
        if (!isPresent) {
            return Acl.OPEN;
        }
        Acl acl = acl(message);
        if (!hasMessage(acl)) {
            throw new FormatException("an open ACL is written as none");
        }
        return acl;
    }

    static Acl acl(AclRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        List<AclEntry> entries = new ArrayList<>(message.getEntriesCount());
        for (AclEntryRecord entry : message.getEntriesList()) {
            Strict.rejectUnknownFields(entry);
            Strict.require(entry, entry.hasIdentity(), "identity");
            entries.add(entry(entry));
        }
        return new Acl(entries).canonical();
    }

    private static AclEntry entry(AclEntryRecord entry) throws FormatException {
        try {
            return new AclEntry(identity(entry.getIdentity()), entry.getPermissions());
        } catch (IllegalArgumentException e) {
            throw new FormatException("bad entry of an ACL: " + e.getMessage(), e);
        }
    }

    static QuotaRecord encode(Quota quota) {
        QuotaRecord.Builder message = QuotaRecord.newBuilder();
        quota.softCount().ifPresent(message::setSoftCount);
        quota.softBytes().ifPresent(message::setSoftBytes);
        quota.hardCount().ifPresent(message::setHardCount);
        quota.hardBytes().ifPresent(message::setHardBytes);
        return message.build();
    }

    static Quota quota(QuotaRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        try {
            return new Quota(
                    limit(message.hasSoftCount(), message.getSoftCount()),
                    limit(message.hasSoftBytes(), message.getSoftBytes()),
                    limit(message.hasHardCount(), message.getHardCount()),
                    limit(message.hasHardBytes(), message.getHardBytes()));
        } catch (IllegalArgumentException e) {
            throw new FormatException("bad quota: " + e.getMessage(), e);
        }
    }

    private static OptionalLong limit(boolean isPresent, long value) {
        return isPresent ? OptionalLong.of(value) : OptionalLong.empty();
    }
}
