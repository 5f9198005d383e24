//! The Python kit's `--udp`: real processes on 127.0.0.1.

use super::new_and_test_server::{SOLUTION, assert_says, python, wait_until};
use crate::interpreter::PYTHON;
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A server of a real cluster, with its prompt.
struct ServerProcess(Child, BufReader<std::process::ChildStdout>);

impl ServerProcess {
    fn start(folder: &Path, name: &str, port: u16) -> ServerProcess {
        let mut python = Command::new(PYTHON);
        python.args(["server.py", "--udp", name, "--port", &port.to_string()]).current_dir(folder);
        let mut child = python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let out = BufReader::new(child.stdout.take().unwrap());
        let mut member = ServerProcess(child, out);
        assert_says(&member.line(), &["listens on 127.0.0.1"]);
        member
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        self.1.read_line(&mut line).unwrap();
        line.trim().into()
    }

    fn ask(&mut self, command: &str) -> String {
        writeln!(self.0.stdin.as_mut().unwrap(), "{command}").unwrap();
        self.line()
    }

    /// A client asks again while there is no leader.
    fn until_answered(&mut self, command: &str) -> String {
        let mut answer = String::new();
        wait_until("the cluster answers", || {
            answer = self.ask(command);
            !answer.starts_with("No ")
        });
        answer
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Finds free ports. Tests run in parallel, so each passes a different `from`.
fn free_ports(from: u16) -> u16 {
    let is_free =
        |base: &u16| (1..=3).all(|nth| std::net::UdpSocket::bind(("127.0.0.1", base + nth)).is_ok());
    (from..from + 1000).step_by(10).find(is_free).unwrap()
}

#[test]
fn the_same_class_runs_over_udp_and_keeps_a_write_when_all_are_killed() {
    let folder = python("udp", SOLUTION);
    let port = free_ports(20_000);
    let start = || ["S1", "S2", "S3"].map(|name| ServerProcess::start(&folder, name, port));
    let mut cluster = start();
    assert_eq!(cluster[0].until_answered("set colour deep blue"), "ok");
    assert_says(&cluster[1].ask("status"), &["S2: ", " in term "]);
    drop(cluster);
    assert_eq!(start()[2].until_answered("get colour"), "deep blue");
}

#[test]
fn a_packet_that_lacks_a_part_is_lost_as_a_whole() {
    let script = "from wavetank import _Assembler, _split_packet
one, other = _split_packet(b'a' * 20_000, 1), _split_packet(b'b' * 20_000, 2)
joined = lambda parts: [len(it) for it in map(_Assembler().add, parts) if it]
print(joined(one), joined(one[::-1]), joined(one[1:] * 2), joined(one[:2] + other[2:]), joined([one[0], b'{}', *one[1:]]))";
    let output = Command::new(PYTHON).args(["-c", script]).current_dir(python("udp-parts", "")).output();
    assert_eq!(super::decode_output(output.unwrap()).out.trim(), "[20000] [20000] [] [] [2, 20000]");
}

mod slow {
    use super::*;
    use rand::rngs::Xoshiro256PlusPlus;
    use rand::{RngExt, SeedableRng};

    /// The solution with late replies, and a leader that trusts its own note of where each request ended.
    fn trusting_solution() -> String {
        let changes = [
            ("entries, self.commit_index))", "entries, self.commit_index, end=len(self.log)))"),
            ("m.request.prev_log_index + len(m.request.entries)", "m.request.end"),
            ("self.last_applied = 0", "self.last_applied, self.owed = 0, []"),
            ("self.io.reply(AppendEntriesReply(self.current_term, True))", "self.owe(leader, m)"),
            (
                "    def on_timer(self, name: str) -> None:\n",
                "    def owe(self, leader, m):
        self.owed.append((leader, AppendEntriesReply(self.current_term, True), m))
        self.io.set_timer('flush', 1)

    def on_timer(self, name):
        while name == 'flush' and self.owed:
            leader, reply, request = self.owed.pop(0)
            self.io.send(leader, reply) if self.me == 'S2' else self.io.reply(reply, request)
",
            ),
        ];
        changes.iter().fold(SOLUTION.into(), |source: String, (old, new)| {
            assert!(source.contains(old), "{old}");
            source.replace(old, new)
        })
    }

    #[test]
    #[ignore = "slow"]
    fn no_acknowledged_write_is_lost_through_kills_and_restarts() {
        let (folder, port) = (python("udp-kills", &trusting_solution()), free_ports(21_000));
        let start = |slot: usize| Some(ServerProcess::start(&folder, &format!("S{}", slot + 1), port));
        let dice = &mut Xoshiro256PlusPlus::seed_from_u64(1);
        let (mut cluster, mut down, mut written) = ([start(0), start(1), None], 2, Vec::new());
        for round in 0..8 {
            // Far more than a datagram holds is written while one server is down.
            for nth in 0..dice.random_range(8..16) {
                let (key, value) = (format!("k{round}.{nth}"), "v".repeat(dice.random_range(1000..1900)));
                let member = cluster[(down + 1) % 3].as_mut().unwrap();
                assert_eq!(member.until_answered(&format!("set {key} {value}")), "ok");
                written.push((key, value));
            }
            // Each further write then needs the server that is behind.
            let killed = (down + dice.random_range(1..3)) % 3;
            cluster[killed] = None;
            cluster[down] = start(down);
            down = killed;
        }
        for (key, value) in written {
            let member = cluster[(down + 1) % 3].as_mut().unwrap();
            assert_eq!(member.until_answered(&format!("get {key}")), value, "{key}");
        }
    }
}
