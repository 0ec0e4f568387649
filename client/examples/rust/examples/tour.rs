//! Uses a session, a registration, a watch, a lock and an election, and checks each result.
//!
//!     cargo run --example tour -- 127.0.0.1:4101,127.0.0.1:4201,127.0.0.1:4301
//!
//! For a secure ensemble, add the CA's certificate, a user's `.auth` file, and a path that this
//! user may write to:
//!
//!     cargo run --example tour -- grove-1.example:4101 ca.crt billing.auth /billing

use grove_example::{Client, Result, Security};
use serde_json::json;

fn main() -> Result<()> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let read = |file| std::fs::read_to_string(file).map_err(|error| format!("{file}: {error}"));
    let (members, security, root) = match &arguments[..] {
        [members] => (members, Security::default(), ""),
        [members, ca, auth, root] => (members, Security::new(&read(ca)?, &read(auth)?)?, &**root),
        _ => return Err("usage: tour MEMBERS [CA_FILE AUTH_FILE PATH]".into()),
    };
    let first = Client::open_secure(members, "10s", security.clone())?;
    let second = Client::open_secure(members, "10s", security)?;
    let worker = &format!("{root}/rust-tour/workers/first");
    let lock = &format!("{root}/rust-tour/lock");
    let leader = &format!("{root}/rust-tour/leader");

    let mut zxid = second.call("TreeService/Sync", json!({}))?["header"]["zxid"].take();
    first.register(worker)?;
    let events = second.watch(worker, &mut zxid)?;
    assert_eq!(events[0]["type"], "EVENT_TYPE_NODE_CREATED");
    println!("registered, and seen by a watch");

    let token = second.lock(lock, "")?;
    assert!(second.holds(lock));
    let znode = second.holder(lock)?["znode"].take();
    let fenced = json!({"commit": {"operations": [
        {"check": {"path": znode, "expectedMzxid": token}},
        {"add": {"path": worker, "delta": 1}},
    ]}});
    first.write(fenced.clone())?;
    second.unlock(lock)?;
    assert_eq!(first.write(fenced), Err("NO_NODE".into()));
    println!("wrote under the lock with token {token}, and not after its release");

    first.elect(leader, "first")?;
    assert_eq!(second.holder(leader)?["value"], "first");
    first.close()?;
    second.elect(leader, "second")?;
    assert_eq!(second.holder(leader)?["value"], "second");
    println!("the leadership passed on when the leader's session was closed");

    second.close()?;
    Ok(())
}
