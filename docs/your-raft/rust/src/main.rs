// A Raft server that answers and votes, but never stands for election. See ../../README.md.
use serde_json::{json, Value};

#[derive(Default)]
#[allow(dead_code)] // Until it stands for election.
struct Server {
    id: u64,
    peers: Vec<u64>,
    random: fastrand::Rng,
    role: &'static str,
    term: u64,
    voted_for: Option<u64>,
}

impl Server {
    fn step(&mut self, got: &Value) -> Value {
        let number = |key: &str| got[key].as_u64().unwrap_or(0);
        let (from, term, mut send) = (number("from"), number("term"), vec![]);
        if term > self.term {
            (self.role, self.term, self.voted_for) = ("follower", term, None);
        }
        if got["type"] == "start" {
            let peers = serde_json::from_value(got["peers"].clone()).unwrap();
            let random = fastrand::Rng::with_seed(number("seed"));
            *self = Server { id: number("id"), peers, random, role: "follower", ..Server::default() };
        } else if got["type"] == "RequestVote" {
            let granted = term == self.term && *self.voted_for.get_or_insert(from) == from;
            send.push(json!({"type": "RequestVoteReply", "to": from, "term": self.term, "voteGranted": granted}));
        } else if got["type"] == "tick" {
            // Begin here: number("ms") have passed. Is it time for an election?
        }
        json!({"role": self.role, "term": self.term, "send": send})
    }
}

fn main() {
    let mut server = Server::default();
    for line in std::io::stdin().lines() {
        println!("{}", server.step(&serde_json::from_str(&line.unwrap()).unwrap()));
    }
}
