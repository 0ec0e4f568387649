package io.grove.tree;

/**
 * The attributes of a znode that rarely change after its creation. They are separate from the znode because nearly all
 * znodes have the same ones and share one instance.
 *
 * @param kind its kind
 * @param owner owning session if it is ephemeral, {@link SessionId#NONE} otherwise
 * @param ttlMs its time to live in milliseconds if it has one, 0 otherwise
 * @param acl its access control list
 * @param aversion how often the ACL was set
 */
record ZnodeAttributes(NodeKind kind, SessionId owner, long ttlMs, Acl acl, long aversion) {
    private static final ZnodeAttributes PLAIN =
            new ZnodeAttributes(NodeKind.PERSISTENT, SessionId.NONE, 0, Acl.OPEN, 0);

    /** Throws {@link IllegalArgumentException} if the parts contradict each other. */
    ZnodeAttributes {
        if (owner.isNone() == (kind == NodeKind.EPHEMERAL)) {
            throw new IllegalArgumentException("EPHEMERAL_HAS_LIVE_OWNER: " + kind + " znode with owner " + owner);
        }
        if (kind == NodeKind.TTL ? !Ttl.isValid(ttlMs) : ttlMs != 0) {
            throw new IllegalArgumentException("TTL_OF_ITS_KIND: " + kind + " znode that lives " + ttlMs + " ms");
        }
        if (aversion < 0) {
            throw new IllegalArgumentException("aversion " + aversion + " is negative");
        }
    }

    /** A shared instance for the attributes that most znodes have, otherwise this one. */
    ZnodeAttributes canonical() {
        // A persistent znode has neither an owner nor a time to live.
        return kind == NodeKind.PERSISTENT && aversion == 0 && acl.isOpen() ? PLAIN : this;
    }

    ZnodeAttributes asPersistent() {
        return new ZnodeAttributes(NodeKind.PERSISTENT, SessionId.NONE, 0, acl, aversion).canonical();
    }

    ZnodeAttributes withAcl(Acl aclAfter) {
        return new ZnodeAttributes(kind, owner, ttlMs, aclAfter, aversion + 1);
    }
}
