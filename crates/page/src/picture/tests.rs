//! Every fact in a drawn decision, card, mark or set is true of the state shown: in each step of each lesson,
//! and in random manual runs.

use super::cluster_view::inbox::source::read_card;
use super::lesson_display_settings::LessonDisplaySettings;
use super::logs::decision::source::choose_decision;
use super::logs::decision::view_model::{ComparedValues, ServerDecisionView};
use super::logs::source::read_rows;
use super::logs::view_model::LogViewOptions;
use crate::state::run_store::membership::{MembershipStatus, displayed_configuration, membership_status};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::{BTreeMap, BTreeSet};
use wavetank_explain::sentences::majority_overlap::{
    CountedGroup, GroupCriterion, MajorityOverlap, PickedGroupRole,
};
use wavetank_explain::story::{CaptionScope, Narrator, caption};
use wavetank_lessons::{Lesson, LessonScript, parse};
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, MessageBody, Node, Rules, ServerId, ServerSet, Term};
use wavetank_sim::{Action, PacketContent, Setup};
use wavetank_timeline::{Run, StartState};

fn read_lessons() -> Vec<Lesson> {
    let folder = ["../../static/lessons/en", "../../static/earlier-lessons/en"]
        .into_iter()
        .flat_map(|it| std::fs::read_dir(it).unwrap());
    let visible =
        folder.map(Result::unwrap).filter(|file| !file.file_name().to_string_lossy().starts_with('.'));
    let paths = visible.map(|file| file.path()).filter(|path| path.extension().unwrap() == "md");
    paths.map(|path| parse(&std::fs::read_to_string(path).unwrap()).unwrap()).collect()
}

pub(super) fn perform(run: &mut Run, command: &str) -> bool {
    let text = format!("# A\nminutes: 1\n\nA.\n\n```solution\n{command}\n```\n");
    parse(&text).unwrap().steps[0].solutions[0].perform(run).is_ok()
}

fn node(run: &Run, id: ServerId) -> &Node {
    &run.world().server(id).unwrap().node
}

fn is_up(run: &Run, id: ServerId) -> bool {
    run.world().server(id).unwrap().up
}

fn list_entries(node: &Node) -> Vec<(Index, Term)> {
    (1..=node.log().last_index().0)
        .filter_map(|index| Some((Index(index), node.log().get(Index(index))?.term)))
        .collect()
}

fn find_members(run: &Run, criterion: GroupCriterion) -> ServerSet {
    let is_member = |id: &ServerId| match criterion {
        GroupCriterion::Stores { index, term } | GroupCriterion::Acknowledged { index, term } => {
            node(run, *id).log().term_at(index) == Some(term)
        }
        GroupCriterion::VotedFor { candidate, term } => {
            (node(run, *id).term(), node(run, *id).voted_for()) == (term, Some(candidate))
        }
    };
    run.world().ids().filter(is_member).collect()
}

/// Follows a run, and checks its picture after each move.
#[derive(Default)]
struct PictureChecker {
    /// Each server's log when it was last seen down.
    crashed_with: BTreeMap<ServerId, Vec<(Index, Term)>>,
    /// The kinds of facts that were checked.
    seen: BTreeSet<&'static str>,
}

impl PictureChecker {
    fn check(&mut self, run: &Run, starts: [u64; 2], focus: Option<ServerSet>, place: &str) {
        let layers = LessonDisplaySettings { focus, ..LessonDisplaySettings::default() };
        for (start, is_at_rest) in starts.into_iter().flat_map(|start| [(start, true), (start, false)]) {
            if let Some(decision) = choose_decision(run, Some(start), None, is_at_rest, Some(&layers)) {
                assert!(self.is_true(run, &decision), "{place}: {decision:?} in {}", run.shorthand());
            }
        }

        let scope = CaptionScope::Lesson { since: starts[0], move_start: Some(starts[0]) };
        let caption = caption(&mut Narrator::default(), run, scope).map(|it| it.text).unwrap_or_default();
        for id in run.world().ids().filter(|id| caption.starts_with(&format!("{id} becomes leader"))) {
            assert!(is_up(run, id) && node(run, id).is_leader(), "{place}: {caption} in {}", run.shorthand());
        }
        self.check_cards(run, place);
        self.check_marks(run, place);
    }

    fn is_true(&mut self, run: &Run, decision: &ServerDecisionView) -> bool {
        let log_end = |id| (node(run, id).log().last_term(), node(run, id).log().last_index());
        let (kind, is_true) = match decision {
            ServerDecisionView::Append(request) => {
                let (leader, follower) = request.link.unwrap();
                let log = node(run, follower).log();
                match request.check {
                    Some(check) => {
                        let has_all = request.entries.iter().all(|it| log.term_at(it.index) == Some(it.term));
                        let has_own = log.term_at(request.prev_index) == check.own_term;
                        ("checked", is_up(run, follower) && has_own && (has_all || !check.is_accepted))
                    }
                    None => ("waiting", run.world().network().packets().any(|packet| {
                        let PacketContent::Raft(message) = &packet.content else { return false };
                        (message.from, message.to) == (leader, follower)
                            && matches!(message.body, MessageBody::AppendEntries { prev_index, .. } if prev_index == request.prev_index)
                    })),
                }
            }
            ServerDecisionView::Compare(it) => match it.values {
                ComparedValues::Terms { own, .. } => ("terms", node(run, it.to).term() == own),
                ComparedValues::LogEnds { theirs, own } => {
                    ("ends", (log_end(it.from), log_end(it.to)) == (theirs, own))
                }
                ComparedValues::Vote { voted_for } => {
                    ("vote", node(run, it.to).voted_for() == Some(voted_for))
                }
            },
            // During joint consensus, the count is what the candidate or leader has heard so far.
            ServerDecisionView::Count(group) if group.configuration.is_joint() => {
                let has_moved_on = |id| matches!(group.criterion, GroupCriterion::VotedFor { term, .. } if node(run, id).term() > term);
                ("joint", group.servers.minus(find_members(run, group.criterion)).iter().all(has_moved_on))
            }
            ServerDecisionView::Count(group) => {
                let are_members = group.servers.minus(find_members(run, group.criterion)).is_empty();
                let is_enough =
                    is_quorum(&group.configuration, group.servers) || run.world().rules() != Rules::ALL_ON;
                ("count", are_members && is_enough)
            }
        };
        self.seen.insert(kind);
        is_true
    }

    fn check_cards(&mut self, run: &Run, place: &str) {
        for packet in run.world().network().packets() {
            let PacketContent::Raft(message) = &packet.content else { continue };
            let named = match message.body {
                MessageBody::AppendEntries { prev_index, prev_term, .. } => {
                    ("prevLog", prev_index, prev_term)
                }
                MessageBody::RequestVote { last_index, last_term, .. } => ("lastLog", last_index, last_term),
                _ => continue,
            };
            let card = read_card(run.world(), packet, None, false);
            let drawn = card.named_entry.map(|it| (it.field, it.index, it.term));
            assert_eq!((card.term, drawn), (Some(message.term), (named.1.0 > 0).then_some(named)), "{place}");
            self.seen.insert("card");
        }
    }

    fn check_marks(&mut self, run: &Run, place: &str) {
        let world = run.world();
        let options =
            LogViewOptions { first: 1, last: u64::MAX, pinned: [None; 2], by_sides: false, detailed: false };
        for row in read_rows(run, &options, None, None).iter().filter(|row| !row.retired) {
            let own = node(run, row.id);
            if !row.up {
                self.crashed_with.insert(row.id, list_entries(own));
            }
            assert_eq!(
                row.cells.iter().map(|it| (it.index, it.term)).collect::<Vec<_>>(),
                list_entries(own),
                "{place}"
            );
            assert!(row.cells.iter().all(|cell| cell.committed == (cell.index <= own.commit())), "{place}");

            if row.commit_blocker.is_some() {
                let committed = run.checker().committed_at(row.last).map(|(term, _)| term);
                assert_ne!(
                    committed,
                    Some(own.log().last_term()),
                    "{place}: a committed entry is said to wait"
                );
            }

            let before = self.crashed_with.get(&row.id);
            for cell in row.cells.iter().filter(|cell| cell.is_forgotten) {
                let is_committed = run.checker().committed_at(cell.index).is_some_and(|it| it.0 == cell.term);
                let is_old = before.is_none_or(|entries| entries.contains(&(cell.index, cell.term)));
                assert!(is_committed && is_old, "{place}: {} {} in {}", row.id, cell.index, run.shorthand());
                self.seen.insert("forgotten");
            }
        }

        let displayed = displayed_configuration(world);
        let counting = displayed.members().iter().filter(|id| world.server(*id).is_some_and(|it| it.up));
        for id in counting.flat_map(|member| node(run, member).configuration().all_voters().iter()) {
            let status = world.server(id).map(|server| membership_status(world, &displayed, server));
            assert_ne!(status, Some(MembershipStatus::Outside), "{place}: {id}");
        }
    }
}

#[test]
fn the_picture_is_true_after_each_command_of_each_lesson() {
    let mut seen = BTreeSet::new();
    for lesson in read_lessons() {
        let mut checker = PictureChecker::default();
        for (at, step) in
            lesson.steps.iter().enumerate().filter(|(at, _)| lesson.steps[*at].scene.majorities.is_none())
        {
            let focus = lesson.steps[at].scene.focus;
            if step.opening.is_some() {
                checker.crashed_with.clear();
            }

            let no_solution = [LessonScript::default()];
            let ways = step.wrong_ways.iter().chain(step.solutions.iter().rev());
            for way in no_solution.iter().chain(ways) {
                let mut run = lesson.opening(at).unwrap();
                let since = run.world().events();
                let place = format!("{} {}", lesson.title, at + 1);
                checker.check(&run, [since; 2], focus, &place);

                let then = step.question.iter().flat_map(|question| &question.then);
                for command in then.chain([way]).flat_map(|script| &script.moves) {
                    let start = run.world().events();
                    LessonScript { moves: vec![command.clone()], ..*way }.perform(&mut run).unwrap();
                    checker.check(&run, [since, start], focus, &format!("{place}, line {}", command.line));
                }
            }
        }
        seen.append(&mut checker.seen);
    }
    assert_eq!(
        Vec::from_iter(seen),
        ["card", "checked", "count", "ends", "forgotten", "joint", "terms", "vote", "waiting"]
    );
}

/// Makes a random move. One that is not possible is left out.
fn move_randomly(run: &mut Run, random: &mut Xoshiro256PlusPlus) {
    let messages: Vec<_> = run.world().network().packets().map(|packet| packet.name).collect();
    if !messages.is_empty() && random.random_ratio(3, 4) {
        let message = messages[random.random_range(..messages.len())];
        let action = match random.random_range(0..12) {
            0 => Action::Drop { message },
            1 => Action::Duplicate { message },
            _ => Action::Deliver { message },
        };
        _ = run.act(action);
        return;
    }

    let servers = run.world().servers();
    let any = servers[random.random_range(..servers.len())].node.id();
    let leaders = servers.iter().filter(|server| server.up && server.node.is_leader());
    let leader = leaders.map(|server| server.node.id()).next_back();
    let command = match (random.random_range(0..12), leader) {
        (0, _) => format!("kill {any}"),
        (1 | 2, _) => format!("restart {any}"),
        (3, _) | (_, None) => format!("timeout {any}"),
        (4, _) => "joint S1 S2".into(),
        (5..=7, Some(leader)) => format!("heartbeat {leader}"),
        (_, Some(leader)) => format!("propose {leader} x=1"),
    };
    perform(run, &command);
}

#[test]
fn the_picture_is_true_in_a_thousand_random_manual_runs() {
    let mut seen = BTreeSet::new();
    for seed in 0..if std::env::var_os("WAVETANK_LONG").is_some() { 1000 } else { 200 } {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let mut run = Run::new(&Setup::new(3 + (seed % 3) as u8, seed)).unwrap();
        run.act(Action::Manual { on: true }).unwrap();

        let mut checker = PictureChecker::default();
        let mut since = 0;
        for number in 0..60 {
            let start = run.world().events();
            move_randomly(&mut run, &mut random);
            checker.check(&run, [since, start], None, &format!("seed {seed}, move {number}"));
            // A button makes several moves at once.
            if number % 6 == 5 {
                since = run.world().events();
            }
        }
        seen.append(&mut checker.seen);
    }
    assert_eq!(
        Vec::from_iter(seen),
        ["card", "checked", "count", "ends", "forgotten", "joint", "terms", "vote"]
    );
}

/// Holds the election with only these servers answering. Returns whether the candidate wins, and its voters.
fn hold_election(mut run: Run, candidate: ServerId, asked: ServerSet) -> (bool, ServerSet) {
    perform(&mut run, "manual");
    let stale: Vec<_> = run.world().network().packets().map(|packet| packet.name).collect();
    stale.into_iter().for_each(|message| _ = run.act(Action::Drop { message }));
    assert!(perform(&mut run, &format!("timeout {candidate}")));
    for voter in asked.iter().filter(|voter| *voter != candidate) {
        assert!(perform(&mut run, &format!("exchange {candidate} {voter}")));
    }
    let criterion = GroupCriterion::VotedFor { candidate, term: node(&run, candidate).term() };
    (node(&run, candidate).is_leader(), find_members(&run, criterion))
}

#[test]
fn every_pick_in_every_drawing_is_judged_as_a_real_election_goes() {
    let mut winnable = Vec::new();
    for lesson in read_lessons() {
        let blocks =
            lesson.steps.iter().enumerate().filter_map(|(at, it)| Some((at, it.scene.majorities.as_ref()?)));
        for (at, block) in blocks {
            let run = block.create_run().unwrap();
            let overlap = block.compare().unwrap();
            assert_eq!(overlap.given.servers, find_members(&run, overlap.given.criterion));

            let ids: Vec<ServerId> = run.world().ids().collect();
            let picks = (0..1 << ids.len())
                .map(|bits| ids.iter().copied().filter(|id| bits >> id.slot() & 1 == 1).collect());
            let wins: Vec<bool> = picks.map(|picked| check_pick(&run, &overlap, picked)).collect();
            winnable.push((lesson.source.clone(), at + 1, wins.contains(&true)));
        }
    }

    winnable.sort();
    let winnable: Vec<_> =
        winnable.iter().map(|(source, step, wins)| (source.as_str(), *step, *wins)).collect();
    let figure = "§5.4.2, Figure 8";
    let expected = [
        ("§2, §5.1", 5, false),
        ("§5.1, §5.2", 4, false),
        ("§5.2, §5.4", 7, false),
        ("§5.4.1", 5, false),
        ("§5.4.1", 6, false),
        (figure, 5, true),
        (figure, 10, false),
        ("§6, D4", 3, false),
        ("§6, D4", 4, false),
        ("§6, D4", 4, false),
        ("§6, D4", 9, true),
        ("§6, D4", 10, false),
    ];
    assert_eq!(winnable, expected);
}

/// Returns whether the pick elects the candidate.
fn check_pick(run: &Run, overlap: &MajorityOverlap, picked: ServerSet) -> bool {
    let sentence = overlap.judge(picked).0.to_string();
    let place = format!("{picked:?}: {sentence}");
    assert_eq!(sentence.starts_with("Tap"), !is_quorum(&overlap.configuration, picked), "{place}");
    for id in
        run.world().ids().filter(|id| sentence.contains("in both") && sentence.starts_with(&id.to_string()))
    {
        assert!(picked.contains(id) && overlap.given.servers.contains(id), "{place}");
    }

    let PickedGroupRole::Voters(candidate) = overlap.role else { return false };
    let (wins, voters) = hold_election(run.clone(), candidate, picked);
    assert!(!wins || !sentence.contains("loses") && !sentence.contains("doesn't get a majority"), "{place}");
    if !picked.contains(candidate) {
        return false;
    }
    assert_eq!(sentence.contains("gets a majority"), wins, "{place}");
    for server in overlap.servers.iter().filter(|server| picked.contains(server.id)) {
        assert_eq!(server.vote.as_ref().unwrap().0, voters.contains(server.id), "{place}");
    }
    wins
}

#[test]
fn the_majority_that_why_picks_shares_as_few_servers_as_possible() {
    let configuration = wavetank_raft::Configuration::of_first(5);
    for (size, shared) in [(3, 1), (4, 2), (5, 3)] {
        let criterion = GroupCriterion::Acknowledged { index: Index(1), term: Term(1) };
        let overlap = MajorityOverlap::of_group(CountedGroup {
            criterion,
            servers: ServerSet::first(size),
            configuration,
        });
        let picked = overlap.initial_pick();
        assert_eq!((picked.len(), overlap.shared(picked).len()), (3, shared));
    }
}

/// Makes these moves in manual mode as one step of a lesson. Returns its caption and its framed decision.
fn tell_and_frame(state: &str, moves: &str) -> (String, Option<ServerDecisionView>) {
    let setup = Setup::new(state.split('/').count() as u8, 1);
    let mut run = Run::from_start(&setup, StartState::State(state.into())).unwrap();
    assert!(moves.split("; ").all(|command| perform(&mut run, command)));
    let scope = CaptionScope::Lesson { since: 0, move_start: moves.contains("timeout").then_some(0) };
    let told = caption(&mut Narrator::default(), &run, scope).unwrap();
    (told.text.clone(), choose_decision(&run, Some(0), told.event(), true, None))
}

#[test]
fn a_late_vote_does_not_take_the_frame_from_the_election_that_the_caption_tells() {
    let moves = "manual; timeout S2; exchange S2 S3; exchange S2 S4; deliver S2 S5";
    let (caption, frame) = tell_and_frame("S1:F1 1 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", moves);
    assert!(caption.starts_with("S2 becomes leader"), "{caption}");
    let Some(ServerDecisionView::Count(group)) = frame else { panic!("{frame:?}") };
    assert_eq!(Vec::from_iter(group.servers.iter().map(ServerId::number)), [2, 3, 4]);
}

#[test]
fn the_frame_shows_leader_commit_when_a_follower_learns_of_a_commit() {
    let (caption, frame) =
        tell_and_frame("S1:L1 1 c1 / S2:F1 1 / S3:F1 1 c1", "manual; deliver S1 S3; deliver S1 S2");
    assert!(caption.starts_with("S2 learns"), "{caption}");
    let Some(ServerDecisionView::Append(request)) = frame else { panic!("{frame:?}") };
    assert_eq!((request.link.unwrap().1.number(), request.leader_commit), (2, Some(Index(1))));
}
