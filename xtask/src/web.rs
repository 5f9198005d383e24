//! A server for one folder and one machine: what `cargo xtask serve` needs of HTTP, and not more. Each connection brings one
//! request; browsers that have the page open are told of each build.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

/// A longer head of a request comes from no browser, bytes.
const HEAD: u64 = 64 * 1024;

/// How long a request may take to come, and an answer to be taken: a connection that is opened ahead and not used ends.
const PATIENCE: Duration = Duration::from_secs(10);

/// The path at which a page hears of builds, and the script that listens. Pages that come from elsewhere don't have it.
const BUILDS: &str = "/builds";
const RELOAD: &str = r#"// Loads the page again after each build; a build that failed is told of on the console.
const builds = new EventSource("builds");
let lost = false;
builds.onmessage = ({ data }) => (data ? console.error(data) : location.reload());
builds.onerror = () => (lost = true);
// The server was stopped: now that it is back, it has built anew.
builds.onopen = () => lost && location.reload();
"#;

/// What an address answers with.
#[derive(Debug, PartialEq, Eq)]
struct Answer {
    status: &'static str,
    kind: &'static str,
    body: Vec<u8>,
}

/// The pages that listen.
#[derive(Clone, Debug, Default)]
pub struct Listeners(Arc<Mutex<Vec<TcpStream>>>);

impl Listeners {
    /// Has every page load itself again.
    pub fn reload(&self) {
        self.tell("");
    }

    /// Tells every page of something in one line.
    pub fn tell(&self, line: &str) {
        let line = line.replace(['\r', '\n'], " ");
        let mut listeners = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        // Whoever can't be told has left.
        listeners.retain_mut(|page| write!(page, "data: {line}\n\n").is_ok());
    }

    fn add(&self, mut page: TcpStream) -> std::io::Result<()> {
        let head =
            "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\n\r\n: here\n\n";
        // From the moment at which it knows that it listens, it misses nothing.
        let mut listeners = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        page.write_all(head.as_bytes())?;
        listeners.push(page);
        Ok(())
    }
}

/// Serves `folder`, as it is at each request, for as long as the program runs.
pub fn serve(listener: TcpListener, folder: PathBuf) -> Listeners {
    let listeners = Listeners::default();
    let told = listeners.clone();
    thread::spawn(move || {
        for page in listener.incoming().flatten() {
            let (folder, told) = (folder.clone(), told.clone());
            // A page that leaves in the middle of an answer is no trouble of ours.
            thread::spawn(move || drop(converse(page, &folder, &told)));
        }
    });
    listeners
}

/// Reads one request and answers it.
fn converse(mut page: TcpStream, folder: &Path, listeners: &Listeners) -> std::io::Result<()> {
    page.set_read_timeout(Some(PATIENCE))?;
    page.set_write_timeout(Some(PATIENCE))?;
    let mut head = BufReader::new(page.try_clone()?.take(HEAD)).lines();
    let request = head.next().transpose()?.unwrap_or_default();
    // What a browser says of itself is of no interest, but it wants to have said it before it is answered.
    for line in head {
        if line?.is_empty() {
            break;
        }
    }
    let mut words = request.split(' ');
    let (method, address) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let path = address.split(['?', '#']).next().unwrap_or_default();
    if method == "GET" && path == BUILDS {
        return listeners.add(page);
    }
    let Answer { status, kind, body } = answer(folder, method, path);
    let size = body.len();
    write!(
        page,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {size}\r\n\
         Cache-Control: no-store\r\nConnection: close\r\n\r\n"
    )?;
    if method != "HEAD" { page.write_all(&body) } else { Ok(()) }
}

/// The file for a path, or why there is none.
fn answer(folder: &Path, method: &str, path: &str) -> Answer {
    let sentence = |status: &'static str, text: &str| Answer { status, kind: kind("txt"), body: text.into() };
    if !["GET", "HEAD"].contains(&method) {
        return sentence("405 Method Not Allowed", "This server only has files to read.");
    }
    let name = match path.strip_prefix('/') {
        Some("") => Path::new("index.html"),
        Some(name) => Path::new(name),
        None => return sentence("400 Bad Request", "A path starts with a slash."),
    };
    if name == Path::new("reload.js") {
        return Answer { status: "200 OK", kind: kind("js"), body: RELOAD.into() };
    }
    let below = name.components().all(|part| matches!(part, Component::Normal(_)));
    let Some(mut body) = below.then(|| fs::read(folder.join(name)).ok()).flatten() else {
        return sentence("404 Not Found", "There is no such file.");
    };
    if name == Path::new("index.html") {
        let script = "<script src=\"reload.js\" defer></script>\n</head>";
        body = String::from_utf8_lossy(&body).replacen("</head>", script, 1).into_bytes();
    }
    let ending = name.extension().and_then(|ending| ending.to_str()).unwrap_or_default();
    Answer { status: "200 OK", kind: kind(ending), body }
}

/// The type of a file with this ending.
fn kind(ending: &str) -> &'static str {
    match ending {
        "css" => "text/css; charset=utf-8",
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "json" => "application/json; charset=utf-8",
        "svg" => "image/svg+xml; charset=utf-8",
        "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        "woff2" => "font/woff2",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A folder of the test's own, with a page and a secret beside it.
    fn folder(name: &str) -> PathBuf {
        let outside = std::env::temp_dir().join(format!("wavetank-web-{name}-{}", std::process::id()));
        let folder = outside.join("site");
        fs::create_dir_all(folder.join("broken")).unwrap();
        fs::write(outside.join("secret.txt"), "a secret").unwrap();
        fs::write(folder.join("index.html"), "<head></head>").unwrap();
        fs::write(folder.join("page.wasm"), b"\0asm").unwrap();
        fs::write(folder.join("inter.woff2"), b"wOF2").unwrap();
        fs::write(folder.join("broken/one.json"), "{}").unwrap();
        folder
    }

    #[test]
    fn what_is_in_the_folder_is_served_and_nothing_else() {
        let folder = folder("files");
        let cases = [
            ("GET", "/", "200 OK", "text/html; charset=utf-8"),
            ("HEAD", "/index.html", "200 OK", "text/html; charset=utf-8"),
            ("GET", "/page.wasm", "200 OK", "application/wasm"),
            ("GET", "/inter.woff2", "200 OK", "font/woff2"),
            ("GET", "/broken/one.json", "200 OK", "application/json; charset=utf-8"),
            ("GET", "/reload.js", "200 OK", "text/javascript; charset=utf-8"),
            ("GET", "/broken", "404 Not Found", "text/plain; charset=utf-8"),
            ("GET", "/../secret.txt", "404 Not Found", "text/plain; charset=utf-8"),
            ("GET", "/broken/../../secret.txt", "404 Not Found", "text/plain; charset=utf-8"),
            ("GET", "//etc/hostname", "404 Not Found", "text/plain; charset=utf-8"),
            ("GET", "", "400 Bad Request", "text/plain; charset=utf-8"),
            ("POST", "/", "405 Method Not Allowed", "text/plain; charset=utf-8"),
        ];
        for (method, path, status, kind) in cases {
            let answer = answer(&folder, method, path);
            assert_eq!((answer.status, answer.kind), (status, kind), "{method} {path}");
        }
        fs::remove_dir_all(folder.parent().unwrap()).unwrap();
    }

    /// Sends a request, and gives the connection to read the answer from.
    fn ask(address: std::net::SocketAddr, request: &str) -> BufReader<TcpStream> {
        let mut connection = TcpStream::connect(address).unwrap();
        connection.set_read_timeout(Some(PATIENCE)).unwrap();
        connection.write_all(request.as_bytes()).unwrap();
        BufReader::new(connection)
    }

    fn line(from: &mut BufReader<TcpStream>) -> String {
        let mut line = String::new();
        from.read_line(&mut line).unwrap();
        line.trim_end().to_string()
    }

    #[test]
    fn a_page_hears_of_every_build_that_comes_after_it() {
        let folder = folder("builds");
        let listener = TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let address = listener.local_addr().unwrap();
        let listeners = serve(listener, folder.clone());

        let mut page = String::new();
        ask(address, "GET /?seed=7 HTTP/1.1\r\nHost: x\r\n\r\n").read_to_string(&mut page).unwrap();
        assert!(page.starts_with("HTTP/1.1 200 OK\r\n"), "{page}");
        assert!(page.ends_with("<head><script src=\"reload.js\" defer></script>\n</head>"), "{page}");

        let mut head = String::new();
        ask(address, "HEAD / HTTP/1.1\r\n\r\n").read_to_string(&mut head).unwrap();
        assert!(head.ends_with("\r\n\r\n") && head.contains("Cache-Control: no-store"), "{head}");

        let gone = ask(address, "GET /builds HTTP/1.1\r\n\r\n");
        drop(gone);
        let mut builds = ask(address, "GET /builds HTTP/1.1\r\n\r\n");
        while line(&mut builds) != ": here" {}
        listeners.tell("it\nfailed");
        listeners.reload();
        let heard: Vec<String> = (0..4).map(|_| line(&mut builds)).collect();
        assert_eq!(heard, ["", "data: it failed", "", "data:"]);
        fs::remove_dir_all(folder.parent().unwrap()).unwrap();
    }
}
