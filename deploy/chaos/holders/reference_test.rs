//! Tests of the Rust reference client. The script `reference` starts the member and runs them.

use grove_example::{Client, Security};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use ureq::tls::{Certificate, ClientCert, PrivateKey, RootCerts, TlsConfig};

fn read(file: &str) -> String {
    std::fs::read_to_string(file).unwrap()
}

fn open_as(security: Security) -> Arc<Client> {
    Client::open_secure(&std::env::var("TEST_MEMBER").unwrap(), "10s", security).unwrap()
}

/// Opens a session of the tenant's user at the real member.
fn open() -> Arc<Client> {
    open_as(Security::new(&read("grove-certs/ca.crt"), &read("secrets/billing.auth")).unwrap())
}

fn open_admin() -> Arc<Client> {
    let certificate = |file| [Certificate::from_pem(read(file).as_bytes()).unwrap()];
    let key = PrivateKey::from_pem(read("grove-certs/admin.key").as_bytes()).unwrap();
    let tls = TlsConfig::builder()
        .root_certs(RootCerts::new_with_certs(&certificate("grove-certs/ca.crt")))
        .client_cert(Some(ClientCert::new_with_certs(&certificate("grove-certs/admin.crt"), key)));
    open_as(Security { tls: Some(tls.build()), authorization: None })
}

fn eventually(condition: impl Fn() -> bool) {
    let deadline = Instant::now() + Duration::from_secs(60);
    while !condition() {
        assert!(Instant::now() < deadline, "the condition never became true");
        std::thread::sleep(Duration::from_millis(10));
    }
}

#[test]
fn every_certificate_of_the_ca_file_is_trusted() {
    let certificates = read("grove-certs/admin.crt") + &read("grove-certs/ca.crt");
    let auth = read("secrets/billing.auth");
    assert!(open_as(Security::new(&certificates, &auth).unwrap()).has_lease());
    assert!(Security::new(&auth, &auth).is_err());
}

#[test]
fn closing_ends_the_lease() {
    let client = open();
    client.lock("/billing/closed", "").unwrap();
    client.close().unwrap();
    assert!(!client.has_lease() && !client.holds("/billing/closed"));
    assert_eq!(client.close(), Ok(()));
}

#[test]
fn learning_of_a_killed_session_ends_the_lease_of_that_session_only() {
    let (client, operator) = (open(), open_admin());
    client.lock("/billing/killed", "").unwrap();
    let kill = json!({"sessionId": operator.holder("/billing/killed").unwrap()["sessionId"], "now": true});
    operator.call("SessionService/KillSession", kill.clone()).unwrap();
    assert_eq!(client.register("/billing/too-late"), Err("SESSION_EXPIRED".into()));
    assert!(!client.has_lease());
    assert!(operator.call("SessionService/KillSession", kill).is_err());
    assert!(operator.has_lease());
}

#[test]
fn a_deleted_znode_is_reported_until_unlock() {
    let client = open();
    client.lock("/billing/kept", "").unwrap();
    let token = client.lock("/billing/deleted", "").unwrap();
    client.write(json!({"delete": {"path": client.holder("/billing/deleted").unwrap()["znode"]}})).unwrap();
    eventually(|| !client.holds("/billing/deleted"));
    assert!(!client.has_lease() && client.holds("/billing/kept"));
    assert_eq!(client.lock("/billing/deleted", ""), Err("NO_NODE".into()));

    client.unlock("/billing/deleted").unwrap();
    assert!(client.has_lease());
    assert_ne!(client.lock("/billing/deleted", "").unwrap(), token);
}

#[test]
fn the_session_outlives_a_release_and_a_rejected_lock() {
    let client = open();
    let token = client.lock("/billing/reused", "").unwrap();
    assert_eq!(client.lock("/billing/reused", "").unwrap(), token);
    client.unlock("/billing/reused").unwrap();
    assert!(!client.holds("/billing/reused") && client.holder("/billing/reused").unwrap().is_null());
    assert_eq!(client.lock("/foreign", ""), Err("NO_AUTH".into()));
    assert_ne!(client.lock("/billing/reused", "").unwrap(), token);
}

#[test]
fn an_election_uses_the_recipe_of_the_libraries() {
    open().elect("/billing/leader", "ash").unwrap();
    assert_eq!(open().lock("/billing/leader", ""), Err("BAD_ARGUMENTS".into()));
}

#[test]
fn a_write_after_many_invalid_ones_is_applied_once() {
    let client = open();
    for _ in 0..250 {
        assert_eq!(client.register("/billing//invalid"), Err("BAD_ARGUMENTS".into()));
    }
    client.register("/billing/valid").unwrap();
    client.register("/billing/next").unwrap();
}

/// The requests that a scripted member has received: the method's name and the body.
type Calls = Arc<Mutex<Vec<(String, Value)>>>;

/// A status with header lines, and a body.
type Response = (&'static str, Value);

/// Takes the method's name, and the requests up to this one.
type Script = fn(&str, &[(String, Value)]) -> Option<Response>;

fn count(calls: &[(String, Value)], method: &str) -> usize {
    calls.iter().filter(|(name, _)| name == method).count()
}

/// Starts a member that responds by a script, or else with success. Its zxid is the number of requests so far.
/// The session timeout sets the pace of the heartbeats; the lease outlasts the test.
fn scripted(timeout: &'static str, script: Script) -> (Arc<Client>, Calls) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let calls = Calls::default();
    let received = calls.clone();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map(|stream| BufReader::new(stream.unwrap())) {
            let head: Vec<_> = (&mut stream).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
            let method = head[0].split(['/', ' ']).nth(3).unwrap();
            let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")).unwrap();
            let request = serde_json::from_reader((&mut stream).take(length.parse().unwrap())).unwrap();
            let mut calls = received.lock().unwrap();
            calls.push((method.into(), request));
            let mut success = json!({"header": {"zxid": calls.len().to_string()}, "fencingToken": "7"});
            success["holders"] = json!([{"fencingToken": "7"}]);
            if matches!(method, "OpenSession" | "Heartbeat") {
                (success["session"], success["timeout"], success["leaseMs"]) =
                    (json!(1), json!(timeout), json!(600_000));
            }
            let (status, body) = script(method, &calls).unwrap_or(("200 OK", success));
            let _ = write!(stream.get_mut(), "HTTP/1.1 {status}\r\nConnection: close\r\n\r\n{body}");
        }
    });
    (Client::open(&address, "60s").unwrap(), calls)
}

fn error(status: &'static str, reason: &str, metadata: Value) -> Response {
    (status, json!({"details": [{"debug": {"reason": reason, "metadata": metadata}}]}))
}

fn field(calls: &Calls, method: &str, name: &str) -> Vec<Value> {
    calls.lock().unwrap().iter().filter(|call| call.0 == method).map(|call| call.1[name].clone()).collect()
}

#[test]
fn heartbeats_continue_under_a_rate_limit() {
    let (client, calls) = scripted("1s", |method, calls| {
        let is_limited = method == "Lock" && count(calls, "Heartbeat") < 5;
        is_limited.then(|| error("429 Too Many Requests\r\nRetry-After: 1", "OVERLOADED", json!({})))
    });
    client.lock("/lock", "").unwrap();
    assert!(field(&calls, "Lock", "afterZxid").windows(2).all(|pair| pair[0] == pair[1]));
}

#[test]
fn a_lock_that_cannot_be_checked_is_not_held_until_it_can() {
    let (client, _) = scripted("1s", |method, calls| {
        let is_limited = method == "GetHolders" && count(calls, "Sync") == 0;
        is_limited.then(|| error("429 Too Many Requests\r\nRetry-After: 1", "OVERLOADED", json!({})))
    });
    client.lock("/lock", "").unwrap();
    eventually(|| !client.holds("/lock"));
    assert!(client.has_lease());
    client.call("TreeService/Sync", json!({})).unwrap();
    eventually(|| client.holds("/lock"));
}

#[test]
fn a_heartbeat_that_finds_the_session_expired_ends_the_lease() {
    let (client, _) = scripted("1s", |method, _| {
        (method == "Heartbeat").then(|| error("400 Bad Request", "SESSION_EXPIRED", json!({})))
    });
    eventually(|| !client.has_lease());
}

#[test]
fn each_acquisition_has_a_newer_zxid_and_begins_again_if_told_to() {
    let (client, calls) = scripted("60s", |method, calls| {
        let is_first = method == "Lock" && count(calls, "Lock") == 1;
        is_first.then(|| error("404 Not Found", "NO_NODE", json!({"after_zxid": "2"})))
    });
    client.lock("/lock", "").unwrap();
    client.unlock("/lock").unwrap();
    client.lock("/lock", "").unwrap();
    let zxids = field(&calls, "Lock", "afterZxid");
    assert_eq!(zxids[1], "2");
    assert!(zxids[2].as_i64() >= Some(4));
}

#[test]
fn a_lock_that_may_have_left_a_contender_closes_the_session() {
    let (client, calls) = scripted("60s", |method, calls| match (method, count(calls, "Lock")) {
        ("Lock", 1) => Some(("502 Bad Gateway", Value::Null)),
        ("Lock", _) => Some(error("403 Forbidden", "NO_AUTH", json!({}))),
        _ => None,
    });
    assert_eq!(client.lock("/lock", ""), Err("NO_AUTH".into()));
    assert_eq!(count(&calls.lock().unwrap(), "CloseSession"), 1);
}

#[test]
fn a_write_keeps_its_number_when_it_skips_too_many() {
    let (client, calls) = scripted("60s", |method, calls| match (method, count(calls, "Write")) {
        ("Write", 1..=101) => Some(error("400 Bad Request", "BAD_ARGUMENTS", json!({}))),
        ("Write", 102) => Some(error("400 Bad Request", "WRITE_OUT_OF_ORDER", json!({"next_write_number": "1"}))),
        _ => None,
    });
    assert_eq!((0..102).filter(|_| client.register("/worker").is_ok()).count(), 1);
    assert_eq!(field(&calls, "Write", "writeNumber")[101..], [102, 101, 102]);
}
