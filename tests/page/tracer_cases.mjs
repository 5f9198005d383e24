// The cases of tracer.test.mjs: members of a server's class, whose `onCommand` is traced.
//
// A comment says what is reported of its line. `//+` is a line that ran, `//~` one that only the page's tracer can see,
// and `//?` one that either may list. Other lines must not be listed. The words after the sign are the fields that the
// line changed, and `io` for its calls; with a `?` after the word, a tracer may report that change without a line.

export const CASES = {
  "a result that the caller assigns": `
    onCommand() {
      this.x = this.f(); //+ x
      this.w = //+ w
        this.f(); //+
      this.commitIndex = //+ commitIndex
        Math.max(this.commitIndex, 1); //+
    }
    f() {
      this.y = 1; //+ y
      return 2; //+
    }`,
  "branches and implicit returns": `
    onCommand(command) {
      if (command === "other") { //+
        this.x = 1;
      } else {
        this.f(); //+
      }
      if (command) //+
        this.x = 2; //+ x
      else
        this.x = 3;
    }
    f() {
      if (this.x) { //+
        this.y = 1; }
    }`,
  "closures and callbacks": `
    onCommand() {
      const add = (n) => //+
        this.sum = (this.sum ?? 0) + n; //+ sum
      const unused = () => //+
        this.never = 1;
      this.all = [1, 2].map(add); //+ all
      this.peers.forEach((peer) => { //+
        this.io.cancelTimer(peer); //+ io
      });
      const last = this.log; //+
      last.push({ term: 1, command: "a" }); //+ log
      const [entry] = last; //+
      entry.command = "b"; //+ log
    }`,
  generators: `
    onCommand() {
      const steps = this.count(); //+
      this.a = steps.next().value; //+ a
      this.b = steps.next(5).value; //+ b
      for (const n of steps) //+
        this.c = n; //+ c
    }
    *count() {
      this.sent = yield 1; //+ sent
      this.d = 1; //+ d
      yield 2; //+
      yield this.e = 3; //+ e
    }`,
  "private fields and accessors": `
    #role = "follower";
    #indexes = {};
    get matchIndex() {
      console.log(Math.random());
      return this.#indexes;
    }
    set match(index) {
      this.#indexes.S2 = index; //+ matchIndex
    }
    get next() {
      return this.n = 1; //+ n
    }
    onCommand() {
      this.match = 4; //+
      this.x = this.next; //+ x
      this.#role = "leader"; //+
      this.luck = Math.random(); //+ luck
    }`,
  "caught exceptions": `
    onCommand() {
      try {
        this.x = [ //+
          this.fail(), //+
          this.never,
        ];
      } catch (error) {
        this.caught = 1; //+ caught
      } finally {
        this.done = 1; //+ done
      }
      this.y = this.tidy(); //+ y
    }
    fail() {
      this.z = 1; //+ z
      throw new Error("no"); //+
    }
    tidy() {
      try {
        return this.a = 1; //+ a
      } finally {
        this.b = 1; //+ b
      }
    }`,
  "an exception that its own function catches": `
    onCommand() {
      try {
        this.x = [this.missing.term, //+
          this.never];
      } catch {}
    }`,
  "an exception that ends the step": `
    onCommand() {
      this.x = 1; //+ x
      this.io.apply(1); //+
      this.y = { //+
        a: this.log.at(3).term, //+
        b: this.x,
      };
    }`,
  "an error that quotes the code": `
    onCommand() {
      this.log.slice().missing(); //+
    }`,
  "loop headers": `
    onCommand() {
      for (this.i = 0; //+ i
        this.i < 2; //+
        this.i++ //+ i
      ) {
        this.body = this.i; //+ body
      }
      this.n = 0; //+ n
      while (this.n++ < 2) { //+ n
        continue; //+
      }
      do { //?
        this.m = this.n; //+ m
      } while (--this.n > 1); //+ n
      for (this.key of [1, 2]) { //+ key?
        this.last = this.key; //+ last
      }
      for (const none of []) //+
        this.never = 1;
    }`,
  "statements of several lines": `
    onCommand(command) {
      if (command && //+
        this.currentTerm === 0 && //~
        this.isFalse() && //+
        this.never
      ) return;
      this.io.send("S2", { //+ io
        type: "Ping", //+
        command, //+
        sure: this.isFalse(), //+
        term: command //+
          ? this.currentTerm //~
          : this.never,
      });
      this.pair = [ //+ pair
        this.isFalse(), //+
        this.n = 1, //+ n
      ];
      this.log //+
        .push({ term: 1, command }); //+ log
    }
    isFalse() {
      return false; //+
    }`,
  "code without semicolons": `
    onCommand() {
      const { log } = this //+
      this.log = log //+
      const length = log.push({ term: 1, command: null }) //+ log
      this.a = length //+ a
      this.a++ //+ a
      ++this.currentTerm //+ currentTerm
      ;[this.b, this.c] = [1, 2] //+ b c
      const text = /["(]/.source + \`{ //+
      \` + "//" //?
      if (text) return //+
      this.never = 1
    }`,
  "labelled statements": `
    onCommand() {
      outer: //?
      for (const a of [1, 2]) { //+
        for (;;) { //?
          this.a = a; //+ a
          continue outer; //+
        }
      }
      block: { //?
        if (this.a) //+
          break block //+
        this.never = 1
      }
    }`,
  switch: `
    onCommand(command) {
      switch (command) { //+
        case "other":
          this.x = 1;
          break;
        case (this.seen = "go"): //+ seen
          this.x = 2; //+ x
        case "next":
          this.y = 1; //+ y
          break; //+
        default:
          this.x = 3;
      }
    }`,
  "default values and optional chains": `
    onCommand() {
      this.r = this.f(); //+ r
      this.missing?.f( //+
        this.never = 1,
      ).g();
      this.size = //+ size
        this.log?.push({ term: 1, command: null }).constructor.name; //+ log?
      (this?.f)(1); //+
      delete this?.r; //+ r
    }
    f(
      n = this.n = 1, //+ n
    ) {
      return this.n + n; //+
    }`,
  "names like the tracers' own": `
    onCommand() {
      const $probe = 1, $probe$Kit = 2, wavetankWatch$7f3a = 3, globalThis = 4, tracer = 5; //+
      this.x = $probe + $probe$Kit + wavetankWatch$7f3a + globalThis + tracer; //+ x
      debugger; //+
      this.y = 1; //+ y
    }`,
  "changes beyond the shortened text": `
    long = { a: { b: { c: { d: 1 } } }, text: "x".repeat(300) };
    onCommand() {
      this.long.a.b.c.d = 2; //+ long
      this.long.text += "y"; //+ long
      this.long.self = this.long; //+ long
      this.currentTerm = 0; //+
    }`,
};

/** Whole files, whose `start` is traced. */
export const STARTS = {
  "inheritance and class fields": `
    import * as kit from "./wavetank.mjs";
    class Base {
      role = "follower"; //+ role
      log = //+ log
        this.empty(); //+
      leader; //? leader?
      constructor(me, io) {
        this.me = me; //+
        this.io = io; //+
        this.votedFor = null; //+ votedFor
      }
      empty() {
        return []; //+
      }
    }
    export default class Server extends Base {
      static uses = [];
      #term = 0; //+ currentTerm
      get currentTerm() {
        return this.#term;
      }
      constructor(me, peers, disk, io) {
        super(me, io); //+
        this.commitIndex = 0; //+ commitIndex
        io.setTimer("election", 150); //+ io
      }
    }
    export { Base };
    kit.run(Server);`,
  "a constructor that is a function": `
    import { run as start } from "./wavetank.mjs";
    export function Server() {
      this.role = "follower"; //+ role
      Object.assign(this, { currentTerm: 0, votedFor: null, log: [], commitIndex: 0 }); //+ currentTerm votedFor log commitIndex
    }
    export default function () {}
    start(Server);`,
};
