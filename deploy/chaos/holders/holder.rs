//! Holds locks with the Rust reference client. README.md describes the protocol.

use grove_example::{Client, Result};
use rustix::time::{ClockId, clock_gettime};
use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

const PAUSE: Duration = Duration::from_millis(10);

/// One session that takes one lock.
#[derive(Default)]
struct Contender {
    id: String,
    client: OnceLock<Arc<Client>>,
    is_stopped: AtomicBool,
    /// Held while a line is checked and written, so that none follows `end`.
    output: Mutex<()>,
}

impl Contender {
    fn contend(&self, servers: &str, path: &str, timeout_ms: f64) -> Result<()> {
        let opened = Client::open(servers, &format!("{:.3}s", timeout_ms / 1000.0))?;
        let client = self.client.get_or_init(|| opened);
        if self.is_stopped.load(Ordering::SeqCst) {
            self.close();
            return Ok(());
        }
        client.lock(path, "")?;
        self.say("got", &now());
        while !self.is_stopped.load(Ordering::SeqCst) {
            let before = now();
            self.say(if client.holds(path) { "yes" } else { "no" }, &before);
            std::thread::sleep(PAUSE);
        }
        Ok(())
    }

    fn say(&self, word: &str, detail: &str) {
        let _guard = self.output.lock().unwrap();
        if !self.is_stopped.load(Ordering::SeqCst) {
            println!("{} {word} {detail}", self.id);
        }
    }

    fn stop(&self) {
        let guard = self.output.lock().unwrap();
        self.is_stopped.store(true, Ordering::SeqCst);
        println!("{} end", self.id);
        drop(guard);
        self.close();
    }

    fn close(&self) {
        if let Some(client) = self.client.get() {
            // If no member is reachable, the session expires instead.
            let _ = client.close();
        }
    }
}

/// The machine's monotonic clock in nanoseconds.
fn now() -> String {
    let time = clock_gettime(ClockId::Monotonic);
    (time.tv_sec * 1_000_000_000 + time.tv_nsec).to_string()
}

fn main() {
    let mut contenders = HashMap::new();
    for line in std::io::stdin().lines().map_while(|line| line.ok()) {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["start", id, servers, path, timeout_ms] => {
                let contender = Arc::new(Contender { id: id.into(), ..Default::default() });
                contenders.insert(id.to_string(), contender.clone());
                let (servers, path) = (servers.to_string(), path.to_string());
                let timeout_ms = timeout_ms.parse().expect("a timeout");
                std::thread::spawn(move || {
                    if let Err(reason) = contender.contend(&servers, &path, timeout_ms) {
                        contender.say("over", &reason);
                    }
                });
            }
            ["stop", id] => {
                let contender = contenders.remove(id).expect("a contender");
                std::thread::spawn(move || contender.stop());
            }
            _ => panic!("{line:?} is no order"),
        }
    }
}
