//! A Grove client over JSON, with failover. See "Write a client" in the manual.

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};
use ureq::tls::{PemItem, RootCerts, TlsConfig, parse_pem};

/// An error is Grove's reason, such as `NO_NODE`. If no member served the call in time, it is
/// `OUTCOME_UNKNOWN: ` and the last problem. That and `SESSION_EXPIRED` leave a write's outcome open.
pub type Result<T = Value> = std::result::Result<T, String>;

const RETRY_PAUSE: Duration = Duration::from_millis(100);
/// The application's deadline for a call, for the case that heartbeats succeed and the call does not.
const RETRY_LIMIT: Duration = Duration::from_secs(60);

/// How to connect to a secure ensemble. The default is plain HTTP without a credential.
#[derive(Clone, Default)]
pub struct Security {
    pub tls: Option<TlsConfig>,
    /// The value of the `Authorization` header.
    pub authorization: Option<String>,
}

impl Security {
    /// Takes the contents of `ca.crt` and of a user's `.auth` file, which is `digest:USER:SECRET`.
    pub fn new(ca: &str, auth: &str) -> Result<Self> {
        // While the CA is being changed, the file has both the old and the new certificate.
        let mut cas = Vec::new();
        for item in parse_pem(ca.as_bytes()) {
            if let PemItem::Certificate(certificate) = item.map_err(|error| error.to_string())? {
                cas.push(certificate);
            }
        }
        if cas.is_empty() {
            return Err("the CA file has no certificate".into());
        }
        let roots = RootCerts::new_with_certs(&cas);
        let login = auth.trim().strip_prefix("digest:").ok_or("the credential is not digest:USER:SECRET")?;
        Ok(Self {
            tls: Some(TlsConfig::builder().root_certs(roots).build()),
            authorization: Some(format!("Basic {}", BASE64_STANDARD.encode(login))),
        })
    }
}

/// One session. Threads may share it, but only one at a time may lock or unlock a given path.
pub struct Client {
    agent: ureq::Agent,
    scheme: &'static str,
    authorization: Option<String>,
    session: Value,
    timeout: Duration,
    /// The last number used. Its mutex is held during a write, because writes are sent one at a time.
    write_number: Mutex<i64>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// In the order in which to try them.
    members: Vec<String>,
    highest_zxid: i64,
    lease_end: Option<Instant>,
    has_ended: bool,
    /// The locks by path, from `lock` until `unlock`.
    locks: HashMap<String, Held>,
}

struct Held {
    token: Value,
    /// Until when the last check of its znode counts; none once the lock was taken away.
    checked_until: Option<Instant>,
}

#[derive(Default)]
struct Failure {
    reason: String,
    metadata: Value,
    /// Set if the failure is temporary: how long to stay away from the member.
    retry_after: Option<Duration>,
    /// Whether an earlier attempt of the call may have taken effect.
    was_retried: bool,
}

type Outcome = std::result::Result<Value, Failure>;

impl Client {
    /// Opens a session at `host:port,host:port`, with a timeout such as `10s`.
    pub fn open(members: &str, timeout: &str) -> Result<Arc<Self>> {
        Self::open_secure(members, timeout, Security::default())
    }

    /// Opens a session. Threads renew it and check its locks, until it ends or the client is dropped.
    pub fn open_secure(members: &str, timeout: &str, security: Security) -> Result<Arc<Self>> {
        let scheme = security.tls.as_ref().map_or("http", |_| "https");
        let config = ureq::Agent::config_builder().http_status_as_error(false).proxy(None);
        let mut client = Self {
            agent: config.tls_config(security.tls.unwrap_or_default()).build().into(),
            scheme,
            authorization: security.authorization,
            session: Value::Null,
            timeout: duration(&json!(timeout)).ok_or("the timeout is not in seconds, such as 10s")?,
            write_number: Mutex::default(),
            state: Mutex::default(),
        };
        client.state().members = members.split(',').map(String::from).collect();
        let mut opened = client.call("SessionService/OpenSession", json!({"timeout": timeout}))?;
        client.session = opened["session"].take();
        client.timeout = duration(&opened["timeout"]).ok_or("the response has no timeout")?;

        // Heartbeats have their own thread, so that they continue while any other call is retried.
        let client = Arc::new(client);
        client.repeat(|client| drop(client.in_session("SessionService/Heartbeat", json!({}))));
        client.repeat(Self::check_locks);
        Ok(client)
    }

    /// Whether the session cannot have expired, and none of its locks is known to be lost.
    pub fn has_lease(&self) -> bool {
        let state = self.state();
        state.is_leased() && state.locks.values().all(|held| held.checked_until.is_some())
    }

    /// Whether the session holds this lock or leadership. Check this before each step of work.
    /// It is also false while the lock's znode could not be checked for a session timeout.
    pub fn holds(&self, path: &str) -> bool {
        let state = self.state();
        state.is_leased() && state.locks.get(path).is_some_and(|held| held.checked_until > Some(Instant::now()))
    }

    /// Ends the session, which releases its locks and deletes its registrations.
    pub fn close(&self) -> Result<()> {
        // The lease ends first, because the next holder may start before the response arrives.
        self.state().has_ended = true;
        match self.in_session("SessionService/CloseSession", json!({})) {
            Err(failure) if failure.reason != "SESSION_EXPIRED" => Err(failure.reason),
            _ => Ok(()),
        }
    }

    /// Applies a write exactly once, such as `{"add": {"path": "/count", "delta": 1}}`.
    pub fn write(&self, mut request: Value) -> Result {
        let mut number = self.write_number.lock().unwrap();
        *number += 1;
        request["writeNumber"] = json!(*number);
        let mut filled = 0;
        loop {
            let failure = match self.in_session("SessionService/Write", request.clone()) {
                Ok(response) => return Ok(response),
                Err(failure) => failure,
            };
            // Over 100 numbers in a row never reached the log. An empty commit uses them up. Sending
            // this write with a lower number instead would let a late copy apply it a second time.
            match integer(&failure.metadata["next_write_number"]) {
                Some(next) if next > filled => filled = next + 100,
                _ => return Err(failure.reason),
            }
            let filler = json!({"writeNumber": filled, "commit": {}});
            self.in_session("SessionService/Write", filler).map_err(|failure| failure.reason)?;
        }
    }

    /// Creates a znode that exists as long as the session.
    pub fn register(&self, path: &str) -> Result {
        let (mode, parents) = ("CREATE_MODE_EPHEMERAL", "CREATE_PARENTS_CONTAINER");
        self.write(json!({"create": {"path": path, "mode": mode, "createParents": parents}}))
    }

    /// Waits up to a second for events in a subtree after a zxid, and advances that zxid.
    pub fn watch(&self, path: &str, zxid: &mut Value) -> Result {
        let request = json!({"path": path, "recursive": true, "fromZxid": zxid, "wait": "1s"});
        let mut response = self.call("WatchService/Poll", request)?;
        *zxid = response["header"]["zxid"].take();
        Ok(response["events"].take())
    }

    /// Waits for a lock, and returns its fencing token. Once that lock is lost, fails with `NO_NODE` until `unlock`.
    /// After an error that may leave the session in the lock's queue, the session is closed.
    pub fn lock(&self, path: &str, value: &str) -> Result {
        self.acquire(path, value, "LOCK_RECIPE_LOCK")
    }

    /// Like `lock`, for the leadership of an election. Others read the value with `holder`.
    pub fn elect(&self, path: &str, value: &str) -> Result {
        self.acquire(path, value, "LOCK_RECIPE_ELECTION")
    }

    /// Releases a lock or the leadership. The session continues, unless only closing it can release the lock.
    pub fn unlock(&self, path: &str) -> Result<()> {
        let Some(Held { token, .. }) = self.state().locks.remove(path) else { return Ok(()) };
        match self.in_session("LockService/Unlock", json!({"path": path, "token": token})) {
            Ok(_) => Ok(()),
            Err(failure) => self.abandon(failure),
        }
    }

    /// The holder or leader, with its `value` and `fencingToken`; null if there is none.
    pub fn holder(&self, path: &str) -> Result {
        Ok(self.call("LockService/GetHolders", json!({"path": path}))?["holders"][0].clone())
    }

    /// Makes any call that is safe to repeat. The writes of `TreeService` are not: use `write`.
    pub fn call(&self, method: &str, request: Value) -> Result {
        self.retry(method, &request).map_err(|failure| failure.reason)
    }

    fn acquire(&self, path: &str, value: &str, recipe: &str) -> Result {
        let earlier = self.state().locks.get(path).map(|held| held.token.clone());
        if let Some(token) = earlier {
            return self.check_lock(path, &token).map(|()| token);
        }
        // Every repeat has the same `afterZxid`, so a late copy cannot take the lock again after `unlock`.
        let zxid = self.state().highest_zxid;
        let mut request = json!({"path": path, "value": value, "recipe": recipe, "wait": "1s", "afterZxid": zxid});
        let mut has_contender = false;
        loop {
            match self.in_session("LockService/Lock", request.clone()) {
                // A token is useless without a lease, so wait for a heartbeat to succeed.
                Ok(_) if !self.state().is_leased() => thread::sleep(RETRY_PAUSE),
                Ok(lock) if lock["fencingToken"].is_null() => {}
                Ok(lock) => {
                    let (token, checked_until) = (lock["fencingToken"].clone(), Some(Instant::now() + self.timeout));
                    self.state().locks.insert(path.into(), Held { token: token.clone(), checked_until });
                    return Ok(token);
                }
                // Once there was a contender, NO_NODE means that it was deleted. Beginning again would hide that.
                Err(failure) if !has_contender && !failure.metadata["after_zxid"].is_null() => {
                    request["afterZxid"] = failure.metadata["after_zxid"].clone();
                    continue;
                }
                Err(failure) if failure.reason == "NO_NODE" => return Err(failure.reason),
                Err(failure)
                    if has_contender || failure.was_retried || !failure.metadata["waiting_token"].is_null() =>
                {
                    return self.abandon(failure);
                }
                Err(failure) => return Err(failure.reason),
            }
            has_contender = true;
        }
    }

    /// Closes the session, because its heartbeats would keep a contender alive that nobody releases.
    fn abandon<T>(&self, failure: Failure) -> Result<T> {
        let _ = self.close(); // If this fails too, the session expires.
        Err(failure.reason)
    }

    /// Notices locks whose znode an operator has deleted, which the lease does not cover.
    fn check_locks(&self) {
        let tokens: Vec<_> = self.state().locks.iter().map(|(path, held)| (path.clone(), held.token.clone())).collect();
        for (path, token) in tokens {
            let _ = self.check_lock(&path, &token); // The application learns of a loss from `holds`.
        }
    }

    fn check_lock(&self, path: &str, token: &Value) -> Result<()> {
        let is_held = self.holder(path)?["fencingToken"] == *token;
        // The application may have released this lock meanwhile, and even taken it again.
        if let Some(held) = self.state().locks.get_mut(path).filter(|held| held.token == *token) {
            held.checked_until = is_held.then(|| Instant::now() + self.timeout);
        }
        if is_held { Ok(()) } else { Err("NO_NODE".into()) }
    }

    /// Runs a task four times per session timeout.
    fn repeat(self: &Arc<Self>, task: fn(&Self)) {
        let (weak, pause) = (Arc::downgrade(self), self.timeout / 4);
        thread::spawn(move || {
            loop {
                thread::sleep(pause);
                match weak.upgrade() {
                    Some(client) if !client.state().has_ended => task(&client),
                    _ => return,
                }
            }
        });
    }

    fn in_session(&self, method: &str, mut request: Value) -> Outcome {
        request["session"] = self.session.clone();
        let outcome = self.retry(method, &request);
        if matches!(&outcome, Err(failure) if failure.reason == "SESSION_EXPIRED") {
            self.state().has_ended = true;
        }
        outcome
    }

    /// Tries one member after the other for the session timeout, and longer while the lease lasts.
    fn retry(&self, method: &str, request: &Value) -> Outcome {
        let began = Instant::now();
        let mut not_before = HashMap::new();
        let mut problem = String::new();
        while began.elapsed() < self.timeout || (self.state().is_leased() && began.elapsed() < RETRY_LIMIT) {
            let is_ready = |member: &&String| not_before.get(*member) <= Some(&Instant::now());
            let ready = self.state().members.iter().find(is_ready).cloned();
            if let Some(member) = ready {
                let (reason, pause) = match self.attempt(&member, method, request) {
                    Ok(response) => return Ok(response),
                    Err(Failure { reason, retry_after: Some(pause), .. }) => (reason, pause),
                    Err(failure) => return Err(Failure { was_retried: !not_before.is_empty(), ..failure }),
                };
                problem = format!("{member}: {reason}");
                self.state().members.sort_by_key(|one| *one == member); // Moves it to the end.
                not_before.insert(member, Instant::now() + pause);
            }
            thread::sleep(RETRY_PAUSE);
        }
        Err(Failure { reason: format!("OUTCOME_UNKNOWN: {problem}"), was_retried: true, ..Failure::default() })
    }

    fn attempt(&self, member: &str, method: &str, request: &Value) -> Outcome {
        let url = format!("{}://{member}/grove.v1.{method}", self.scheme);
        let wait = duration(&request["wait"]).unwrap_or_default();
        let timeout = wait + Duration::from_secs(1).max(self.timeout / 5);
        let mut post = self.agent.post(url).config().timeout_global(Some(timeout)).build();
        if let Some(authorization) = &self.authorization {
            post = post.header("Authorization", authorization);
        }
        let sent = Instant::now();
        let mut response = post.send_json(request)?;
        let status = response.status().as_u16();
        if status == 200 {
            let body: Value = response.body_mut().read_json()?;
            let mut state = self.state();
            let zxid = integer(&body["header"]["zxid"]).unwrap_or(0);
            state.highest_zxid = state.highest_zxid.max(zxid);
            // `call` can also open or renew another session, whose lease does not count.
            if let Some(lease) = body["leaseMs"].as_u64()
                && request["session"] == self.session
            {
                state.lease_end = Some(sent + Duration::from_millis(lease));
            }
            return Ok(body);
        }

        // The error of a proxy is not JSON, and has no reason.
        let body = response.body_mut().read_to_vec()?;
        let body: Value = serde_json::from_slice(&body).unwrap_or_default();
        let details = &body["details"][0]["debug"];
        let header = response.headers().get("Retry-After");
        let seconds = header.and_then(|value| value.to_str().ok()?.parse::<u32>().ok());
        let is_temporary = matches!(status, 502..=504) || (status == 429 && header.is_some());
        Err(Failure {
            reason: details["reason"].as_str().map_or(format!("HTTP {status}"), String::from),
            metadata: details["metadata"].clone(),
            retry_after: is_temporary.then(|| Duration::from_secs(seconds.unwrap_or(0).into())),
            was_retried: false,
        })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }
}

impl State {
    fn is_leased(&self) -> bool {
        !self.has_ended && self.lease_end > Some(Instant::now())
    }
}

impl From<ureq::Error> for Failure {
    /// A call without a response is repeated.
    fn from(error: ureq::Error) -> Self {
        Self { reason: error.to_string(), retry_after: Some(Duration::ZERO), ..Self::default() }
    }
}

/// Parses a 64-bit integer, which is a string in JSON.
fn integer(value: &Value) -> Option<i64> {
    value.as_str()?.parse().ok()
}

/// Parses a duration, such as `"0.5s"`.
fn duration(value: &Value) -> Option<Duration> {
    Duration::try_from_secs_f64(value.as_str()?.strip_suffix('s')?.parse().ok()?).ok()
}
