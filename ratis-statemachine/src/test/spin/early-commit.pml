/*
 * Raft with early commits, for the model checker Spin. docs/internals/replication.md explains the rule, and
 * .ci/stages/model checks this file with several bounds.
 *
 * Each step is atomic. There are no channels: a member may act on anything that a leader has ever had in its log or
 * announced, which covers its lost, delayed, repeated and pipelined messages. An acknowledgement counts only while its
 * sender is in the term. Member 0 starts as the leader of term 1.
 *
 * Bounds:    MEMBERS, TERMS, LENGTH (of a log), VOTERS (the first member list, as a bit mask)
 * Features:  POWER_FAILURES (entries are synced in a separate step, and lost before it), CHANGES (of the member list)
 * Sabotage:  each WITHOUT_* macro removes one condition, and must make an assertion fail
 */

#define BIT(member) (1 << (member))
#define HAS(set, member) (((set) & BIT(member)) != 0)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3))
#define IS_MAJORITY(set, voters) (2 * COUNT((set) & (voters)) > COUNT(voters))

/* An entry is its term and the member list that is in effect from there on. Indexes start at 1. */
#define ENTRY(term, voters) (((term) << 4) | (voters))
#define TERM_OF(entry) ((entry) >> 4)
#define VOTERS_OF(entry) ((entry) & 15)
#define AT(log, index) ((index) == 0 -> ENTRY(1, VOTERS) : log.entry[(index) - 1])
#define LAST(log) AT(log, log.length)

typedef Log { byte length; byte entry[LENGTH] }

typedef Member {
  Log log;
  byte term = 1;
  byte synced;
  bool leads;
  byte commitIndex;  /* of a leader */
}

typedef Term {
  Log log;         /* everything that the leader has appended, and so may have sent */
  byte leader;
  byte announced;  /* the highest index that the leader has announced as synced */
}

Member members[MEMBERS];
Term terms[TERMS + 1];
byte lastTerm = 1;

/* The longest log that any member has treated as committed, and so may have shown to a client. */
Log committed;

#define SELF members[m]
#define OWN_TERM terms[SELF.term]
#define IS_READY (SELF.leads && TERM_OF(AT(SELF.log, SELF.commitIndex)) == SELF.term)
#define MATCHES(a, b, index) (a.length >= (index) && b.length >= (index) && AT(a, index) == AT(b, index))
#define CONTAINS_COMMITTED(log) MATCHES(log, committed, committed.length)

/* The member that acts, and the other choices and temporaries of a step. */
byte m, choice, quorum, index, i;

inline copy(target, source, count) {
  target.length = count;
  for (i : 0 .. LENGTH - 1) { target.entry[i] = (i < count -> source.entry[i] : 0) }
}

inline written() {
#ifdef POWER_FAILURES
  skip
#else
  SELF.synced = SELF.log.length;
  if
  :: SELF.leads -> OWN_TERM.announced = SELF.synced
  :: else
  fi
#endif
}

/* Appends an entry with the member list `choice`. */
inline append() {
  SELF.log.entry[SELF.log.length] = ENTRY(SELF.term, choice);
  SELF.log.length++;
  copy(OWN_TERM.log, SELF.log, SELF.log.length);
  written()
}

inline commit(count) {
  if
  :: count > committed.length -> assert(CONTAINS_COMMITTED(SELF.log)); copy(committed, SELF.log, count)
  :: else -> assert(MATCHES(SELF.log, committed, count))
  fi;
  /* Leaders that were elected meanwhile have the entry, too. */
  for (i : SELF.term + 1 .. lastTerm) { assert(MATCHES(terms[i].log, SELF.log, count)) }
}

inline elect() {
  select(choice : 0 .. BIT(MEMBERS) - 1);
  quorum = 0;
  for (i : 0 .. MEMBERS - 1) {
    if
    :: HAS(choice, i) && (TERM_OF(LAST(members[i].log)) < TERM_OF(LAST(SELF.log))
        || (TERM_OF(LAST(members[i].log)) == TERM_OF(LAST(SELF.log)) && members[i].log.length <= SELF.log.length)) ->
      quorum = quorum | BIT(i)
    :: else
    fi
  }
  if
  :: HAS(quorum & VOTERS_OF(LAST(SELF.log)), m) && IS_MAJORITY(quorum, VOTERS_OF(LAST(SELF.log))) ->
    assert(CONTAINS_COMMITTED(SELF.log));
    lastTerm++;
    for (i : 0 .. MEMBERS - 1) {
      if
      :: HAS(quorum, i) -> members[i].term = lastTerm; members[i].leads = false; members[i].commitIndex = 0
      :: else
      fi
    }
    SELF.leads = true;
    OWN_TERM.leader = m;
    copy(OWN_TERM.log, SELF.log, SELF.log.length);
    /* The announcement may come before the first entry of the term. */
    OWN_TERM.announced = SELF.synced
  :: else
  fi
}

/* Takes the next entry of any leader whose term is not older, and truncates a conflicting log. */
inline receive() {
  select(choice : SELF.term .. lastTerm);
  index = 1;
  do
  :: MATCHES(SELF.log, terms[choice].log, index) -> index++
  :: else -> break
  od;
  if
  :: terms[choice].leader != m && index <= terms[choice].log.length ->
    SELF.term = choice;
    SELF.leads = false;
    SELF.commitIndex = 0;
    copy(SELF.log, terms[choice].log, index);
    SELF.synced = (SELF.synced < index -> SELF.synced : index - 1);
    written()
  :: else
  fi
}

inline commitAsLeader() {
  select(index : SELF.commitIndex + 1 .. SELF.synced);
  quorum = 0;
  for (i : 0 .. MEMBERS - 1) {
    if
    :: members[i].term == SELF.term && members[i].synced >= index && MATCHES(members[i].log, SELF.log, index) ->
      quorum = quorum | BIT(i)
    :: else
    fi
  }
  if
  :: TERM_OF(AT(SELF.log, index)) == SELF.term && IS_MAJORITY(quorum, VOTERS_OF(LAST(SELF.log))) ->
    SELF.commitIndex = index;
    commit(index)
  :: else
  fi
}

#ifdef WITHOUT_FOLLOWER_SYNC
#define CONDITION_1 MATCHES(SELF.log, OWN_TERM.log, index)
#else
#define CONDITION_1 (MATCHES(SELF.log, OWN_TERM.log, index) && SELF.synced >= index)
#endif

#ifdef WITHOUT_LEADER_SYNC
#define CONDITION_2 true
#else
#define CONDITION_2 (OWN_TERM.announced >= index)
#endif

#ifdef WITHOUT_OWN_TERM
#define CONDITION_3 true
#else
#define CONDITION_3 (TERM_OF(AT(SELF.log, index)) == SELF.term)
#endif

/* The member list at index `choice` is committed. A real follower learns that later, which allows fewer commits. */
#define IS_PAIR_MAJORITY IS_MAJORITY(BIT(m) | BIT(OWN_TERM.leader), VOTERS_OF(AT(SELF.log, choice)))
#define IS_NEWEST_LIST (VOTERS_OF(AT(SELF.log, choice)) == VOTERS_OF(LAST(SELF.log)))
#if defined(WITHOUT_MAJORITY)
#define CONDITION_4 IS_NEWEST_LIST
#elif defined(WITHOUT_NEWEST_LIST)
#define CONDITION_4 IS_PAIR_MAJORITY
#else
#define CONDITION_4 (IS_PAIR_MAJORITY && IS_NEWEST_LIST)
#endif

inline commitEarly() {
  select(index : 1 .. SELF.log.length);
  select(choice : 0 .. committed.length);
  if
  :: MATCHES(SELF.log, committed, choice) && CONDITION_1 && CONDITION_2 && CONDITION_3 && CONDITION_4 -> commit(index)
  :: else
  fi
}

/* A read that a majority confirms must wait for everything that a client may have seen. */
inline read() {
  quorum = 0;
  for (i : 0 .. MEMBERS - 1) { quorum = quorum | (members[i].term <= SELF.term -> BIT(i) : 0) }
#ifdef WITHOUT_READ_RULE
  index = SELF.commitIndex;
#else
  index = (SELF.commitIndex > OWN_TERM.announced -> SELF.commitIndex : OWN_TERM.announced);
#endif
  assert(!IS_MAJORITY(quorum, VOTERS_OF(LAST(SELF.log))) || index >= committed.length)
}

active proctype ensemble() {
  atomic { members[0].leads = true }
  do
  :: atomic {
    select(m : 0 .. MEMBERS - 1);
    if
    :: lastTerm < TERMS -> elect()
    :: SELF.leads && SELF.log.length < LENGTH -> choice = VOTERS_OF(LAST(SELF.log)); append()
    :: true -> receive()
    :: SELF.leads && SELF.commitIndex < SELF.synced -> commitAsLeader()
    :: !SELF.leads && OWN_TERM.leader != m && SELF.log.length > 0 -> commitEarly()
    :: IS_READY -> read()
#ifdef POWER_FAILURES
    :: SELF.synced < SELF.log.length -> SELF.synced++
    :: SELF.leads -> OWN_TERM.announced = SELF.synced
    :: true -> copy(SELF.log, SELF.log, SELF.synced); SELF.leads = false; SELF.commitIndex = 0
#endif
#ifdef CHANGES
    /* One voter at a time, never the leader, and only after the previous list is committed. */
    :: IS_READY && SELF.log.length < LENGTH && VOTERS_OF(AT(SELF.log, SELF.commitIndex)) == VOTERS_OF(LAST(SELF.log)) ->
      select(choice : 1 .. MEMBERS - 1);
      choice = VOTERS_OF(LAST(SELF.log)) ^ BIT((m + choice) % MEMBERS);
      append()
#endif
    fi;
    m = 0; choice = 0; quorum = 0; index = 0; i = 0
  }
  od
}
