package grove

import (
	"strings"
	"time"

	"grove/client/go/grovev1"
)

// Stat is the metadata of a znode.
type Stat struct {
	// Czxid, Mzxid and Pzxid are the zxids of the writes that created the znode, last set its data, and last created or
	// deleted one of its children.
	Czxid, Mzxid, Pzxid int64
	// Created and Modified are the times of the writes Czxid and Mzxid by the leader's clock, with millisecond
	// precision.
	Created, Modified time.Time
	// Version, Cversion and Aversion count how often its data was set, a child was created or deleted, and its ACL was
	// set.
	Version, Cversion, Aversion int64
	// EphemeralOwner is the session that owns it when it is ephemeral, and 0 otherwise.
	EphemeralOwner int64
	// DataLength in bytes.
	DataLength int
	// NumChildren is the number of its children.
	NumChildren int
	// TTL is its time to live; 0 when it has none.
	TTL time.Duration
}

func statOf(stat *grovev1.Stat) Stat {
	if stat == nil {
		return Stat{}
	}
	return Stat{
		Czxid: stat.Czxid, Mzxid: stat.Mzxid, Pzxid: stat.Pzxid,
		Created: time.UnixMilli(stat.CtimeMs), Modified: time.UnixMilli(stat.MtimeMs),
		Version: stat.Version, Cversion: stat.Cversion, Aversion: stat.Aversion,
		EphemeralOwner: stat.EphemeralOwner,
		DataLength:     int(stat.DataLength), NumChildren: int(stat.NumChildren),
		TTL: time.Duration(stat.TtlMs) * time.Millisecond,
	}
}

// Node is a znode.
type Node struct {
	// Path of the znode.
	Path string
	// Data is nil when the znode has none, which differs from empty data, and when it was not requested.
	Data []byte
	// Stat is its metadata.
	Stat Stat
}

// A CreateOption of [Client.Create] and [OpCreate]: a [Mode], [TTL], [Parents], [IfExists] or [ACL].
type CreateOption interface {
	create(request *grovev1.CreateRequest) error
}

// Mode is the kind, lifetime and naming of a new znode; a [CreateOption].
type Mode int32

// The modes. With the sequential ones, the ensemble appends a sequence number, unique under this parent, to the name.
const (
	Persistent           = Mode(grovev1.CreateMode_CREATE_MODE_PERSISTENT)
	PersistentSequential = Mode(grovev1.CreateMode_CREATE_MODE_PERSISTENT_SEQUENTIAL)
	// Ephemeral znodes live as long as the session, and have no children.
	Ephemeral           = Mode(grovev1.CreateMode_CREATE_MODE_EPHEMERAL)
	EphemeralSequential = Mode(grovev1.CreateMode_CREATE_MODE_EPHEMERAL_SEQUENTIAL)
	// Container znodes are deleted by the ensemble some time after their last child is gone.
	Container = Mode(grovev1.CreateMode_CREATE_MODE_CONTAINER)
)

func (m Mode) create(request *grovev1.CreateRequest) error {
	request.Mode = grovev1.CreateMode(m)
	return nil
}

// TTL makes the ensemble delete the new znode when it has no children and its data was not set for this time; a
// [CreateOption] for persistent znodes, rounded down to milliseconds.
type TTL time.Duration

func (t TTL) create(request *grovev1.CreateRequest) error {
	request.TtlMs = time.Duration(t).Milliseconds()
	if request.TtlMs < 1 {
		return failure(ErrBadArguments, "the TTL must be at least 1 ms, not %v", time.Duration(t))
	}
	return nil
}

// Parents specifies how missing ancestors of a new znode are created; a [CreateOption]. By default they are not
// created.
type Parents int32

// The kinds of new ancestors.
const (
	PersistentParents = Parents(grovev1.CreateParents_CREATE_PARENTS_PERSISTENT)
	ContainerParents  = Parents(grovev1.CreateParents_CREATE_PARENTS_CONTAINER)
)

func (p Parents) create(request *grovev1.CreateRequest) error {
	request.CreateParents = grovev1.CreateParents(p)
	return nil
}

// IfExists specifies what happens when the znode to be created exists; a [CreateOption]. By default the call fails.
type IfExists int32

// What happens to an existing znode.
const (
	KeepExisting = IfExists(grovev1.IfExists_IF_EXISTS_KEEP)
	SetExisting  = IfExists(grovev1.IfExists_IF_EXISTS_SET_DATA)
)

func (e IfExists) create(request *grovev1.CreateRequest) error {
	request.IfExists = grovev1.IfExists(e)
	return nil
}

// ACL is an access control list. It allows what any of its entries allows, and is not inherited. Also a [CreateOption].
type ACL []ACLEntry

// ACLEntry grants permissions to an identity.
type ACLEntry struct {
	// Scheme and ID name the identity, such as world and anyone, or auth and an empty ID for the caller.
	Scheme, ID string
	// Permissions are letters of rwcda: read, write, create, delete, admin.
	Permissions string
}

const permissions = "rwcda" // The letters in the order of the protocol's Permission enum.

func (a ACL) create(request *grovev1.CreateRequest) (err error) {
	request.Acl, err = a.message()
	return err
}

func (a ACL) message() (*grovev1.Acl, error) {
	list := &grovev1.Acl{}
	for _, entry := range a {
		message := &grovev1.AclEntry{Identity: &grovev1.Identity{Scheme: entry.Scheme, Id: entry.ID}}
		for _, letter := range entry.Permissions {
			number := strings.IndexRune(permissions, letter) + 1
			if number == 0 {
				return nil, failure(ErrBadArguments, "%q is not a permission; use r, w, c, d and a", letter)
			}
			message.Permissions = append(message.Permissions, grovev1.Permission(number))
		}
		list.Entries = append(list.Entries, message)
	}
	return list, nil
}

func aclOf(list *grovev1.Acl) ACL {
	acl := make(ACL, 0, len(list.GetEntries()))
	for _, message := range list.GetEntries() {
		entry := ACLEntry{Scheme: message.Identity.GetScheme(), ID: message.Identity.GetId()}
		for _, permission := range message.Permissions {
			if permission > 0 && int(permission) <= len(permissions) {
				entry.Permissions += permissions[permission-1 : permission]
			}
		}
		acl = append(acl, entry)
	}
	return acl
}

// A Condition of a write: [IfVersion] or [IfMzxid]. When it does not hold, the write is rejected with [ErrBadVersion].
type Condition interface {
	require(version, mzxid **int64)
}

// IfVersion requires that the znode has this version; a [Condition].
type IfVersion int64

func (v IfVersion) require(version, _ **int64) {
	*version = new(int64(v))
}

// IfMzxid requires that the znode's data was last set at this zxid; a [Condition].
type IfMzxid int64

func (z IfMzxid) require(_, mzxid **int64) {
	*mzxid = new(int64(z))
}

func require(conditions []Condition, version, mzxid **int64) error {
	if err := checkOptions(conditions); err != nil {
		return err
	}
	for _, condition := range conditions {
		condition.require(version, mzxid)
	}
	return nil
}

// A ReadOption of reads: a [Consistency], [MinZxid] or [AtZxid].
type ReadOption interface {
	read(options *grovev1.ReadOptions)
}

// Consistency specifies how fresh a read must be; a [ReadOption].
type Consistency int32

// The consistency levels, which determine the cost of a read.
const (
	// Session is the default: never older than what this client has seen. The member serves the read locally.
	Session = Consistency(grovev1.Consistency_CONSISTENCY_SESSION)
	// Linearizable reads reflect every write that was acknowledged to any client before the read began.
	Linearizable = Consistency(grovev1.Consistency_CONSISTENCY_LINEARIZABLE)
	// Stale reads return the current state of the member, even without a leader.
	Stale = Consistency(grovev1.Consistency_CONSISTENCY_STALE)
)

func (c Consistency) read(options *grovev1.ReadOptions) {
	options.Consistency = grovev1.Consistency(c)
}

// MinZxid makes a read reflect at least this zxid, such as a zxid that another client has seen; a [ReadOption].
type MinZxid int64

func (z MinZxid) read(options *grovev1.ReadOptions) {
	options.MinZxid = int64(z)
}

// AtZxid reads the historical state at this zxid; a [ReadOption]. The read fails with [ErrCompacted] when the member no
// longer keeps that state.
type AtZxid int64

func (z AtZxid) read(options *grovev1.ReadOptions) {
	options.AtZxid = new(int64(z))
}

func readOptions(options []ReadOption) (*grovev1.ReadOptions, error) {
	if err := checkOptions(options); err != nil || len(options) == 0 {
		return nil, err
	}
	result := &grovev1.ReadOptions{}
	for _, option := range options {
		option.read(result)
	}
	return result, nil
}

// Quota limits a subtree, including its top znode. A nil field means no limit.
type Quota struct {
	// SoftCount and SoftBytes limit the number of znodes and their data size. Exceeding them is only reported.
	SoftCount, SoftBytes *int64
	// HardCount and HardBytes are the limits beyond which writes are rejected with [ErrQuotaExceeded].
	HardCount, HardBytes *int64
}

// QuotaUsage is a quota with its current usage.
type QuotaUsage struct {
	Quota
	// Path is the top of the subtree.
	Path string
	// Count is the number of znodes, and Bytes is their total data size.
	Count, Bytes int64
}
