/**
 * The JSON of the messages in `grove/v1`, as far as the pages use them. 64-bit numbers are strings, so "0" is truthy.
 * Only empty strings, messages and optional fields can be absent.
 *
 * @typedef {{ zxid?: string, member?: string, cluster?: string }} Header
 *
 * @typedef {{
 *   czxid?: string, mzxid?: string, pzxid?: string, ctimeMs?: string, mtimeMs?: string, version?: string,
 *   cversion?: string, aversion?: string, ephemeralOwner?: string, dataLength?: number, numChildren?: number,
 *   kind?: string, ttlMs?: string
 * }} Stat
 *
 * @typedef {{ header?: Header, data?: string, stat?: Stat }} GetResponse
 *
 * @typedef {{ identity: { scheme: string, id?: string }, permissions?: string[] }} AclEntry
 *
 * @typedef {{ softCount?: string, softBytes?: string, hardCount?: string, hardBytes?: string }} Quota
 *
 * @typedef {{ path: string, quota?: Quota, count?: string, bytes?: string }} QuotaUsage
 *
 * @typedef {{
 *   sessionId: string, clientName?: string, labels?: Record<string, string>, timeout?: string, ephemerals?: string,
 *   attachEpoch?: string, connection?: Connection, tenant?: string
 * }} Session the console adds `connection` if a member holds one
 *
 * @typedef {{ member: string, address: string, identities: string[], moreIdentities: number }} Connection
 *
 * @typedef {{
 *   header?: Header, type?: string, path?: string, zxid?: string, node?: { stat?: Stat, data?: string }
 * }} WatchResponse
 *
 * @typedef {{ name: string, secrets: { id: string, createdMs: string }[] }} User
 *
 * @typedef {{
 *   name: string, members: { scheme: string, id?: string }[], grants: { path: string, permissions: string[] }[],
 *   duties: string[]
 * }} Role
 *
 * @typedef {{ users: User[], roles: Role[], closedPaths: { path: string, mode: string }[] }} Policy
 *
 * The console's own responses:
 *
 * @typedef {{
 *   ensemble: string, member: string, user: string, identities: (string | { scheme: string, id?: string })[],
 *   readOnly: boolean, loginNeeded: boolean, token: string, editable?: boolean, duties: string[], expiresMs?: string,
 *   ownedRoots?: string[], readableRoots?: string[], administratorsNamed?: boolean
 * }} Self
 *
 * @typedef {{
 *   zxid: string, time: string | number, version: string | number, dataBase64: string | null, deleted: boolean
 * }} HistoricalValue
 *
 * @typedef {{
 *   znode: string, session: string, name?: string, client?: string, since: string | number, token: string
 * }} Contender `name`: what it has written into its znode; `client`: the name of its session, for observers
 *
 * @typedef {{ path: string, holders: Contender[], waiting: Contender[] }} Lock
 *
 * @typedef {{
 *   address: string, reachable?: boolean, member?: string, role?: string, leader?: string, term?: string | number,
 *   zxid?: string | number, digest?: string, znodes?: string | number, sessions?: string | number,
 *   connections?: string | number, watches?: string | number, not_ready?: string, uptime_ms?: string | number,
 *   version?: string, commit?: string, feature_level?: number, known_feature_level?: number, voter?: boolean,
 *   lag?: string | number | null, disk_free_bytes?: string | number | null, console?: string | null, zone?: string,
 *   state_bytes?: number, state_bytes_max?: number, history?: { zxid: string, time: string, bytes: number },
 *   certificate_remaining_ms?: number, backups_scheduled?: boolean, backup_age_ms?: number, links?: Link[]
 * }} Member
 *
 * @typedef {{ member: string, raft_address: string, problem: string }} Link `problem` is empty if the link works
 *
 * @typedef {{ severity: string, sentence: string, next?: string }} Finding
 *
 * @typedef {{ members: Member[], findings?: Finding[], production?: Finding[] }} Ensemble
 */

export {};
