//! The public paths of all releases. tools/public-paths.mjs adds lines; none is ever changed or removed. The test is that it compiles.

#![allow(dead_code, deprecated, unused_imports, clippy::all)]

#[rustfmt::skip]
fn every_public_path_exists() {
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::action; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::bad_recording; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::error; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::events; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::json; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::number; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::recording; }
    #[cfg(feature = "js")] { let _ = wavetank::js::bridge::target; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::action; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::bad_recording; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::error; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::events; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::json; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::number; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::recording; }
    #[cfg(feature = "js")] { let _ = wavetank::simulation::bridge::target; }
    #[cfg(feature = "js")] { use wavetank::js::bridge::Answer; }
    #[cfg(feature = "js")] { use wavetank::js::bridge::CODES; }
    #[cfg(feature = "js")] { use wavetank::js::bridge::EVENTS_MAX; }
    #[cfg(feature = "js")] { use wavetank::js::bridge::JsResult; }
    #[cfg(feature = "js")] { use wavetank::js::bridge::plain; }
    #[cfg(feature = "js")] { use wavetank::js::bridge; }
    #[cfg(feature = "js")] { use wavetank::simulation::bridge::Answer; }
    #[cfg(feature = "js")] { use wavetank::simulation::bridge::CODES; }
    #[cfg(feature = "js")] { use wavetank::simulation::bridge::EVENTS_MAX; }
    #[cfg(feature = "js")] { use wavetank::simulation::bridge::plain; }
    #[cfg(feature = "js")] { use wavetank::simulation::bridge; }
    #[cfg(feature = "npm")] { use wavetank::js::class::Core as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::from; let _ = T::reach; let _ = T::objections; let _ = T::differs; let _ = T::now_ms; let _ = T::event_count; let _ = T::act; let _ = T::execute; let _ = T::step; let _ = T::run_for; let _ = T::after; let _ = T::step_by_ms; let _ = T::run_until; let _ = T::state; let _ = T::events; let _ = T::check; let _ = T::explain; let _ = T::claims; let _ = T::digest; let _ = T::recording; let _ = T::link; let _ = T::seek; let _ = T::rewind; let _ = T::branch; let _ = T::fail; }
    #[cfg(feature = "npm")] { use wavetank::js::class::Core as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::from; let _ = T::reach; let _ = T::objections; let _ = T::differs; let _ = T::now_ms; let _ = T::event_count; let _ = T::act; let _ = T::step; let _ = T::run_for; let _ = T::after; let _ = T::step_by_ms; let _ = T::run_until; let _ = T::state; let _ = T::events; let _ = T::check; let _ = T::explain; let _ = T::claims; let _ = T::digest; let _ = T::recording; let _ = T::link; let _ = T::seek; let _ = T::rewind; let _ = T::branch; let _ = T::fail; }
    #[cfg(feature = "npm")] { use wavetank::js::class; }
    #[cfg(feature = "npm")] { use wavetank::simulation::class::Core as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::from; let _ = T::reach; let _ = T::objections; let _ = T::differs; let _ = T::now_ms; let _ = T::event_count; let _ = T::act; let _ = T::step; let _ = T::run_for; let _ = T::after; let _ = T::step_by_ms; let _ = T::run_until; let _ = T::state; let _ = T::events; let _ = T::check; let _ = T::explain; let _ = T::claims; let _ = T::digest; let _ = T::recording; let _ = T::link; let _ = T::seek; let _ = T::rewind; let _ = T::branch; let _ = T::fail; }
    #[cfg(feature = "npm")] { use wavetank::simulation::class; }
    #[cfg(feature = "page")] { let _ = wavetank::ui::start; }
    #[cfg(feature = "page")] { use wavetank::ui; }
    #[cfg(feature = "page")] { use wavetank::words::CHINESE; }
    { let _ = wavetank::check::entry_fate::recency; }
    { let _ = wavetank::check::goal::words; }
    { let _ = wavetank::check::linearizability::check; }
    { let _ = wavetank::check::outlook::recency; }
    { let _ = wavetank::console::complete; }
    { let _ = wavetank::console::other_meaning; }
    { let _ = wavetank::console::parse; }
    { let _ = wavetank::console::request; }
    { let _ = wavetank::explain::absent; }
    { let _ = wavetank::explain::action_message; }
    { let _ = wavetank::explain::ballot; }
    { let _ = wavetank::explain::because; }
    { let _ = wavetank::explain::decided_by; }
    { let _ = wavetank::explain::decides; }
    { let _ = wavetank::explain::describe_guard; }
    { let _ = wavetank::explain::describe_replay_status; }
    { let _ = wavetank::explain::describe_workload; }
    { let _ = wavetank::explain::difference; }
    { let _ = wavetank::explain::duration; }
    { let _ = wavetank::explain::election_of; }
    { let _ = wavetank::explain::fold_elections; }
    { let _ = wavetank::explain::forecast_election; }
    { let _ = wavetank::explain::headline; }
    { let _ = wavetank::explain::is_headline; }
    { let _ = wavetank::explain::is_key_event; }
    { let _ = wavetank::explain::is_repeated_refusal; }
    { let _ = wavetank::explain::is_routine; }
    { let _ = wavetank::explain::load; }
    { let _ = wavetank::explain::matters; }
    { let _ = wavetank::explain::members; }
    { let _ = wavetank::explain::option_value; }
    { let _ = wavetank::explain::phrase; }
    { let _ = wavetank::explain::reason; }
    { let _ = wavetank::explain::rules_off; }
    { let _ = wavetank::explain::sentence; }
    { let _ = wavetank::explain::situation; }
    { let _ = wavetank::explain::span; }
    { let _ = wavetank::explain::split_headline; }
    { let _ = wavetank::explain::split_term; }
    { let _ = wavetank::explain::standing; }
    { let _ = wavetank::explain::who_believes; }
    { let _ = wavetank::explain::why_not_committed; }
    { let _ = wavetank::explain::why_vote; }
    { let _ = wavetank::explain::would_vote; }
    { let _ = wavetank::explore::advice; }
    { let _ = wavetank::explore::answer; }
    { let _ = wavetank::explore::at_rest; }
    { let _ = wavetank::explore::bring_to_rest; }
    { let _ = wavetank::explore::check_reachability; }
    { let _ = wavetank::explore::construct_run; }
    { let _ = wavetank::explore::crashed; }
    { let _ = wavetank::explore::extent; }
    { let _ = wavetank::explore::fresh; }
    { let _ = wavetank::explore::goal_of; }
    { let _ = wavetank::explore::measure::preset_names; }
    { let _ = wavetank::explore::new_manual_run; }
    { let _ = wavetank::explore::rule_pair_interactions::extents; }
    { let _ = wavetank::explore::rule_pair_interactions::fewest_steps; }
    { let _ = wavetank::explore::rule_pair_interactions::is_harmless; }
    { let _ = wavetank::explore::rule_pair_interactions::plan_search; }
    { let _ = wavetank::explore::rule_pair_interactions::rows; }
    { let _ = wavetank::explore::rule_pair_interactions::rule_sets; }
    { let _ = wavetank::explore::rule_pair_interactions::run_of; }
    { let _ = wavetank::explore::search_for; }
    { let _ = wavetank::explore::states; }
    { let _ = wavetank::explore::suggest_bounds; }
    { let _ = wavetank::explore::threads; }
    { let _ = wavetank::explore::together::extents; }
    { let _ = wavetank::explore::together::fewest; }
    { let _ = wavetank::explore::together::is_harmless; }
    { let _ = wavetank::explore::together::rows; }
    { let _ = wavetank::explore::together::run_of; }
    { let _ = wavetank::explore::together::sets; }
    { let _ = wavetank::explore::together::worth; }
    { let _ = wavetank::explore::way; }
    { let _ = wavetank::export::describe_event; }
    { let _ = wavetank::export::in_words; }
    { let _ = wavetank::export::replay_into; }
    { let _ = wavetank::export::tell; }
    { let _ = wavetank::export::tla::objection; }
    { let _ = wavetank::file_type::recognise; }
    { let _ = wavetank::foreign::account::place; }
    { let _ = wavetank::foreign::diagram::point_of; }
    { let _ = wavetank::foreign::history::is_history; }
    { let _ = wavetank::foreign::history::read; }
    { let _ = wavetank::foreign::is_read; }
    { let _ = wavetank::foreign::judge; }
    { let _ = wavetank::foreign::notes; }
    { let _ = wavetank::foreign::seek; }
    { let _ = wavetank::foreign::standings; }
    { let _ = wavetank::foreign::story; }
    { let _ = wavetank::foreign::story_ends; }
    { let _ = wavetank::foreign::together; }
    { let _ = wavetank::foreign::view::title; }
    { let _ = wavetank::foreign::view::told; }
    { let _ = wavetank::formats::in_words; }
    { let _ = wavetank::formats::tell; }
    { let _ = wavetank::formats::tla::objection; }
    { let _ = wavetank::i18n::add; }
    { let _ = wavetank::i18n::current_catalogue; }
    { let _ = wavetank::i18n::load_from_source; }
    { let _ = wavetank::i18n::names; }
    { let _ = wavetank::i18n::record_with; }
    { let _ = wavetank::i18n::set_catalogue; }
    { let _ = wavetank::i18n::source; }
    { let _ = wavetank::i18n::speak; }
    { let _ = wavetank::i18n::spoken; }
    { let _ = wavetank::i18n::take_more; }
    { let _ = wavetank::import::account::place; }
    { let _ = wavetank::import::cluster_log::place; }
    { let _ = wavetank::import::diagram::point_of; }
    { let _ = wavetank::import::final_states; }
    { let _ = wavetank::import::find_goal; }
    { let _ = wavetank::import::first_and_last_key_events; }
    { let _ = wavetank::import::has_server_remarks; }
    { let _ = wavetank::import::history::is_history; }
    { let _ = wavetank::import::history::read; }
    { let _ = wavetank::import::history::read_from; }
    { let _ = wavetank::import::is_read; }
    { let _ = wavetank::import::is_supported; }
    { let _ = wavetank::import::judge; }
    { let _ = wavetank::import::key_events; }
    { let _ = wavetank::import::merge_files; }
    { let _ = wavetank::import::notes; }
    { let _ = wavetank::import::nothing_read; }
    { let _ = wavetank::import::other_log; }
    { let _ = wavetank::import::preview; }
    { let _ = wavetank::import::seek; }
    { let _ = wavetank::import::standings; }
    { let _ = wavetank::import::story; }
    { let _ = wavetank::import::story_ends; }
    { let _ = wavetank::import::text; }
    { let _ = wavetank::import::together; }
    { let _ = wavetank::import::unsupported_log_hint; }
    { let _ = wavetank::import::view::describe_file; }
    { let _ = wavetank::import::view::title; }
    { let _ = wavetank::import::view::told; }
    { let _ = wavetank::js::args::action; }
    { let _ = wavetank::js::args::beginning; }
    { let _ = wavetank::js::args::check_reached; }
    { let _ = wavetank::js::args::events_limit; }
    { let _ = wavetank::js::args::has_come_to; }
    { let _ = wavetank::js::args::run_arguments; }
    { let _ = wavetank::js::args::target; }
    { let _ = wavetank::js::reach::objections; }
    { let _ = wavetank::js::reach::reach; }
    { let _ = wavetank::layout::diagram::bands; }
    { let _ = wavetank::layout::diagram::follow; }
    { let _ = wavetank::layout::diagram::picture; }
    { let _ = wavetank::layout::diagram::svg; }
    { let _ = wavetank::layout::diagram::svg_size; }
    { let _ = wavetank::layout::history::drawing; }
    { let _ = wavetank::layout::history::picture; }
    { let _ = wavetank::layout::history::svg; }
    { let _ = wavetank::layout::tape::cut_off; }
    { let _ = wavetank::layout::tape::sides; }
    { let _ = wavetank::layout::term_history::cut_off; }
    { let _ = wavetank::layout::term_history::sides; }
    { let _ = wavetank::learn::author::proposals; }
    { let _ = wavetank::learn::broken::costs_only_availability; }
    { let _ = wavetank::learn::broken::of; }
    { let _ = wavetank::learn::broken_rules::costs_only_availability; }
    { let _ = wavetank::learn::broken_rules::of; }
    { let _ = wavetank::learn::custom_lesson_ids::is_lesson; }
    { let _ = wavetank::learn::custom_lesson_ids::name_of; }
    { let _ = wavetank::learn::custom_lesson_ids::version_of; }
    { let _ = wavetank::learn::figure2::excerpts; }
    { let _ = wavetank::learn::figure2::part_of; }
    { let _ = wavetank::learn::lesson::commands; }
    { let _ = wavetank::learn::lesson::experiment; }
    { let _ = wavetank::learn::lesson::judge; }
    { let _ = wavetank::learn::lesson::judge_presented; }
    { let _ = wavetank::learn::lesson::opening; }
    { let _ = wavetank::learn::lesson::parse; }
    { let _ = wavetank::learn::lesson::parse_built_in; }
    { let _ = wavetank::learn::lesson::parse_presented; }
    { let _ = wavetank::learn::lesson::question; }
    { let _ = wavetank::learn::lesson::shorten; }
    { let _ = wavetank::learn::lesson::sorting; }
    { let _ = wavetank::learn::lesson::unversioned; }
    { let _ = wavetank::learn::lesson::without_solutions; }
    { let _ = wavetank::learn::lesson_recorder::proposals; }
    { let _ = wavetank::learn::own::is_lesson; }
    { let _ = wavetank::learn::own::name_of; }
    { let _ = wavetank::learn::own::version_of; }
    { let _ = wavetank::learn::rule_pairs_report::document; }
    { let _ = wavetank::learn::together::document; }
    { let _ = wavetank::pictures::diagram::bands; }
    { let _ = wavetank::pictures::diagram::follow; }
    { let _ = wavetank::pictures::diagram::picture; }
    { let _ = wavetank::pictures::diagram::svg; }
    { let _ = wavetank::pictures::diagram::svg_size; }
    { let _ = wavetank::pictures::history::drawing; }
    { let _ = wavetank::pictures::history::picture; }
    { let _ = wavetank::pictures::history::svg; }
    { let _ = wavetank::pictures::tape::cut_off; }
    { let _ = wavetank::pictures::tape::sides; }
    { let _ = wavetank::questions::about_client; }
    { let _ = wavetank::questions::about_entry; }
    { let _ = wavetank::questions::about_event; }
    { let _ = wavetank::questions::about_message; }
    { let _ = wavetank::questions::about_server; }
    { let _ = wavetank::questions::arrival; }
    { let _ = wavetank::questions::had; }
    { let _ = wavetank::questions::harmless_leaders; }
    { let _ = wavetank::questions::is_harmless_deletion; }
    { let _ = wavetank::questions::latest; }
    { let _ = wavetank::questions::life; }
    { let _ = wavetank::questions::now; }
    { let _ = wavetank::questions::reply_to; }
    { let _ = wavetank::questions::reset_by; }
    { let _ = wavetank::questions::split_vote; }
    { let _ = wavetank::questions::story; }
    { let _ = wavetank::questions::why; }
    { let _ = wavetank::raft::quorum::is_quorum; }
    { let _ = wavetank::raft::quorum::is_quorum_with; }
    { let _ = wavetank::raft::quorum::majority_of; }
    { let _ = wavetank::raft::quorum::needed; }
    { let _ = wavetank::raft::quorum::vote_result; }
    { let _ = wavetank::recognise::recognise; }
    { let _ = wavetank::sim::chaos::calm; }
    { let _ = wavetank::sim::chaos::calm_majority; }
    { let _ = wavetank::sim::chaos::final_fault; }
    { let _ = wavetank::sim::chaos::heal_all; }
    { let _ = wavetank::sim::chaos::heal_majority; }
    { let _ = wavetank::sim::chaos::heals_a_majority_only; }
    { let _ = wavetank::sim::chaos::last_blow; }
    { let _ = wavetank::sim::chaos::meddle; }
    { let _ = wavetank::sim::chaos::perturb_message; }
    { let _ = wavetank::sim::chaos::plan; }
    { let _ = wavetank::sim::chaos::plan_of_all; }
    { let _ = wavetank::sim::chaos::plan_with_extensions; }
    { let _ = wavetank::sim::cuts_between; }
    { let _ = wavetank::sim::draw; }
    { let _ = wavetank::sim::happens; }
    { let _ = wavetank::sim::notation::entry; }
    { let _ = wavetank::sim::notation::objections; }
    { let _ = wavetank::sim::notation::of_world; }
    { let _ = wavetank::sim::notation::parse; }
    { let _ = wavetank::sim::notation::unreachable; }
    { let _ = wavetank::sim::notation::with_terms; }
    { let _ = wavetank::sim::notation::write; }
    { let _ = wavetank::sim::options::rows; }
    { let _ = wavetank::sim::sample; }
    { let _ = wavetank::sim::sites::list_link_updates; }
    { let _ = wavetank::sim::sites::parse_site_letter; }
    { let _ = wavetank::sim::sites::site_letter; }
    { let _ = wavetank::sim::vote_refused; }
    { let _ = wavetank::sim::within; }
    { let _ = wavetank::simulation::asked::action; }
    { let _ = wavetank::simulation::asked::beginning; }
    { let _ = wavetank::simulation::asked::events_limit; }
    { let _ = wavetank::simulation::asked::has_come_to; }
    { let _ = wavetank::simulation::asked::target; }
    { let _ = wavetank::simulation::reach::objections; }
    { let _ = wavetank::simulation::reach::reach; }
    { let _ = wavetank::timeline::digest_event; }
    { let _ = wavetank::timeline::link::is_link; }
    { let _ = wavetank::timeline::link::lesson; }
    { let _ = wavetank::timeline::link::link_of; }
    { let _ = wavetank::timeline::link::link_of_lesson; }
    { let _ = wavetank::timeline::moment; }
    { let _ = wavetank::timeline::saved_run_list::name_of_copy; }
    { let _ = wavetank::timeline::saved_run_list::runs_in; }
    { let _ = wavetank::timeline::saved_run_list::runs_to_evict; }
    { let _ = wavetank::timeline::shelf::name_of_copy; }
    { let _ = wavetank::timeline::shelf::runs_in; }
    { let _ = wavetank::timeline::shelf::surplus; }
    { let _ = wavetank::why_questions::about_client; }
    { let _ = wavetank::why_questions::about_entry; }
    { let _ = wavetank::why_questions::about_event; }
    { let _ = wavetank::why_questions::about_message; }
    { let _ = wavetank::why_questions::about_server; }
    { let _ = wavetank::why_questions::arrival; }
    { let _ = wavetank::why_questions::entry_before; }
    { let _ = wavetank::why_questions::entry_history; }
    { let _ = wavetank::why_questions::glossary_terms; }
    { let _ = wavetank::why_questions::harmless_leaders; }
    { let _ = wavetank::why_questions::is_harmless_deletion; }
    { let _ = wavetank::why_questions::latest; }
    { let _ = wavetank::why_questions::now; }
    { let _ = wavetank::why_questions::reply_to; }
    { let _ = wavetank::why_questions::request_events; }
    { let _ = wavetank::why_questions::reset_by; }
    { let _ = wavetank::why_questions::split_vote; }
    { let _ = wavetank::why_questions::why; }
    { let _ = wavetank::words::add; }
    { let _ = wavetank::words::names; }
    { let _ = wavetank::words::record_with; }
    { let _ = wavetank::words::source; }
    { let _ = wavetank::words::speak; }
    { let _ = wavetank::words::spoken; }
    { let _ = wavetank::words::take_more; }
    { use wavetank::check::Checker as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::look; let _ = T::violations; let _ = T::leaders; let _ = T::leader_of; let _ = T::committed_at; let _ = T::entry_committed_at; let _ = T::committed; let _ = T::undecided; let _ = T::promised; let _ = T::leaders_due; let _ = T::looked; }
    { use wavetank::check::Fact as T; let _ = |value: &T| match value { T { label: _, text: _ } => () }; }
    { use wavetank::check::Property as T; let _ = |value: &T| match value { T::ElectionSafety { .. } | T::LeaderAppendOnly { .. } | T::LogMatching { .. } | T::LeaderCompleteness { .. } | T::StateMachineSafety { .. } | T::Monotone { .. } | T::DurableCommit { .. } | T::OneVote { .. } | T::Order { .. } | T::LatestConfiguration { .. } | T::AtMostOnce { .. } | T::Linearizability { .. } | T::Liveness { .. } => () }; let _ = T::ALL; let _ = T::FIGURE_3; let _ = T::word; let _ = T::name; let _ = T::sentence; }
    { use wavetank::check::PropertyChecker as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::check_step; let _ = T::violations; let _ = T::leaders; let _ = T::leader_of; let _ = T::committed_at; let _ = T::entry_committed_at; let _ = T::committed; let _ = T::undecided; let _ = T::healthy_majority; let _ = T::leaders_due; let _ = T::steps_checked; let _ = T::look; let _ = T::looked; let _ = T::promised; }
    { use wavetank::check::Violation as T; let _ = |value: &T| match value { T { property: _, event: _, at_us: _, servers: _, index: _, values: _, events: _, sentence: _ } => () }; }
    { use wavetank::check::ViolationDetail as T; let _ = |value: &T| match value { T { label: _, text: _ } => () }; }
    { use wavetank::check::entry_fate::ElectableLogs as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of; let _ = T::is_complete; let _ = T::fate; }
    { use wavetank::check::entry_fate::EntryFate as T; let _ = |value: &T| match value { T::Safe { .. } | T::Open { .. } | T::Doomed { .. } | T::Unknown { .. } | _ => () }; }
    { use wavetank::check::entry_fate; }
    { use wavetank::check::goal::Committed as T; let _ = |value: &T| match value { T { happened: _, of: _, within: _ } => () }; }
    { use wavetank::check::goal::Evidence; }
    { use wavetank::check::goal::GOAL_MAX; }
    { use wavetank::check::goal::Goal as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::remembers; let _ = T::names_servers; let _ = T::names_old_terms; let _ = T::fits_search; let _ = T::fits; }
    { use wavetank::check::goal::GoalContext; }
    { use wavetank::check::goal::GoalError as T; let _ = |value: &T| match value { T { column: _, what: _ } => () }; }
    { use wavetank::check::goal::GoalMemory as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::check::goal::GoalMonitor as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; }
    { use wavetank::check::goal::GoalParseError as T; let _ = |value: &T| match value { T { column: _, what: _ } => () }; }
    { use wavetank::check::goal::Inquiry as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::look; let _ = T::missing; }
    { use wavetank::check::goal::Known as T; let _ = |value: &T| match value { T { up: _, role: _, term: _, vote: _, leader: _, last: _, commit: _, voters: _ } => () }; }
    { use wavetank::check::goal::Lookout as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; }
    { use wavetank::check::goal::MEMORY_MAX; }
    { use wavetank::check::goal::Memory as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::check::goal::NumericGoalExpr as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::check::goal::PartialClusterState; }
    { use wavetank::check::goal::PartialCommitInfo as T; let _ = |value: &T| match value { T { happened: _, of: _, within: _ } => () }; }
    { use wavetank::check::goal::PartialServerState as T; let _ = |value: &T| match value { T { up: _, role: _, term: _, vote: _, leader: _, last: _, commit: _, voters: _ } => () }; }
    { use wavetank::check::goal::Quantity as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::check::goal::Scene; }
    { use wavetank::check::goal::ThreeValuedGoalMonitor as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::observe; let _ = T::missing; let _ = T::look; }
    { use wavetank::check::goal::can_win; }
    { use wavetank::check::goal; }
    { use wavetank::check::history::Answer as T; let _ = |value: &T| match value { T::Output(_) | T::Mismatch { .. } => () }; }
    { use wavetank::check::history::ClientHistory as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::parse; let _ = T::check_clients; let _ = T::to_json; }
    { use wavetank::check::history::Done as T; let _ = |value: &T| match value { T { at_us: _, answer: _ } => () }; }
    { use wavetank::check::history::History as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::parse; let _ = T::check_clients; let _ = T::to_json; }
    { use wavetank::check::history::HistoryOperation as T; let _ = |value: &T| match value { T { client: _, op: _, call_us: _, done: _ } => () }; let _ = T::describe; let _ = T::describe_with_client; let _ = T::told; let _ = T::told_of; }
    { use wavetank::check::history::Operation as T; let _ = |value: &T| match value { T { client: _, op: _, call_us: _, done: _ } => () }; let _ = T::told; let _ = T::told_of; }
    { use wavetank::check::history::OperationResult as T; let _ = |value: &T| match value { T::Output(_) | T::Mismatch { .. } => () }; }
    { use wavetank::check::history::OperationReturn as T; let _ = |value: &T| match value { T { at_us: _, answer: _ } => () }; }
    { use wavetank::check::history; }
    { use wavetank::check::linearizability::BYTES; }
    { use wavetank::check::linearizability::Bound as T; let _ = |value: &T| match value { T::Steps { .. } | T::Memory { .. } | T::Stopped { .. } => () }; }
    { use wavetank::check::linearizability::Bounds as T; let _ = |value: &T| match value { T { steps: _, bytes: _ } => () }; }
    { use wavetank::check::linearizability::Failure as T; let _ = |value: &T| match value { T { key: _, of_key: _, order: _, nowhere: _, operations: _, sentence: _, .. } => () }; let _ = T::sentence_with; }
    { use wavetank::check::linearizability::Judgement as T; let _ = |value: &T| match value { T { verdict: _, keys: _, progress: _ } => () }; }
    { use wavetank::check::linearizability::KeyLinearizabilityResult as T; let _ = |value: &T| match value { T { key: _, order: _, bound: _ } => () }; }
    { use wavetank::check::linearizability::LinearizabilityFailure as T; let _ = |value: &T| match value { T { key: _, of_key: _, order: _, nowhere: _, operations: _, sentence: _, .. } => () }; let _ = T::sentence_with; }
    { use wavetank::check::linearizability::LinearizabilityLimits as T; let _ = |value: &T| match value { T { steps: _, bytes: _ } => () }; }
    { use wavetank::check::linearizability::LinearizabilityProgress as T; let _ = |value: &T| match value { T { keys: _, judged: _, steps: _, bytes: _ } => () }; }
    { use wavetank::check::linearizability::LinearizabilityReport as T; let _ = |value: &T| match value { T { verdict: _, keys: _, progress: _ } => () }; }
    { use wavetank::check::linearizability::LinearizabilityStopReason as T; let _ = |value: &T| match value { T::Steps { .. } | T::Memory { .. } | T::Stopped { .. } => () }; }
    { use wavetank::check::linearizability::LinearizabilityVerdict as T; let _ = |value: &T| match value { T::Yes { .. } | T::No(_) | T::Undecided { .. } => () }; }
    { use wavetank::check::linearizability::OfKey as T; let _ = |value: &T| match value { T { key: _, order: _, bound: _ } => () }; }
    { use wavetank::check::linearizability::Progress as T; let _ = |value: &T| match value { T { keys: _, judged: _, steps: _, bytes: _ } => () }; }
    { use wavetank::check::linearizability::STEPS; }
    { use wavetank::check::linearizability::Verdict as T; let _ = |value: &T| match value { T::Yes { .. } | T::No(_) | T::Undecided { .. } => () }; }
    { use wavetank::check::linearizability::judge; }
    { use wavetank::check::linearizability; }
    { use wavetank::check::outlook::EntryFate as T; let _ = |value: &T| match value { T::Safe { .. } | T::Open { .. } | T::Doomed { .. } | T::Unknown { .. } | _ => () }; }
    { use wavetank::check::outlook::Outlook as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of; let _ = T::is_complete; let _ = T::fate; }
    { use wavetank::check::outlook; }
    { use wavetank::check; }
    { use wavetank::collections::Map; }
    { use wavetank::collections::Set; }
    { use wavetank::collections; }
    { use wavetank::console::COMMANDS; }
    { use wavetank::console::Command as T; let _ = |value: &T| match value { T::Status { .. } | T::Ask(_, _, _) | T::ShowLog(_) | T::Kill(_) | T::Restart(_) | T::Pause(_) | T::Resume(_) | T::Timeout(_) | T::State(_, _) | T::Shorthand { .. } | T::Open(_) | T::Partition(_) | T::Cut(_, _) | T::Mend(_, _) | T::Schedule(_, _, _) | T::Schedules { .. } | T::Calm { .. } | T::Workload(_) | T::Send(_, _, _) | T::Heal { .. } | T::Links(_) | T::Change(_) | T::Boot(_) | T::Configurations { .. } | T::Transfer(_) | T::Snapshot(_) | T::Tear(_) | T::Wipe(_) | T::Clock(_, _) | T::Disk(_, _) | T::Set(_) | T::Fuzz(_, _) | T::Options { .. } | T::Rule(_, _) | T::Rules { .. } | T::History { .. } | T::Help(_) | T::Clear { .. } | T::Nothing { .. } => () }; }
    { use wavetank::console::CommandHelp as T; let _ = |value: &T| match value { T { name: _, aliases: _, .. } => () }; let _ = T::of; let _ = T::usage; let _ = T::does; let _ = T::names; }
    { use wavetank::console::ConsoleCommand as T; let _ = |value: &T| match value { T::Status { .. } | T::Ask(_, _, _) | T::ShowLog(_) | T::Kill(_) | T::Restart(_) | T::Pause(_) | T::Resume(_) | T::Timeout(_) | T::State(_, _) | T::Shorthand { .. } | T::Open(_) | T::Partition(_) | T::Cut(_, _) | T::Mend(_, _) | T::Schedule(_, _, _) | T::Schedules { .. } | T::Calm { .. } | T::Workload(_) | T::Send(_, _, _) | T::Heal { .. } | T::Links(_) | T::Change(_) | T::Boot(_) | T::Configurations { .. } | T::Transfer(_) | T::Snapshot(_) | T::Tear(_) | T::Wipe(_) | T::Clock(_, _) | T::Disk(_, _) | T::Set(_) | T::Fuzz(_, _) | T::Options { .. } | T::Rule(_, _) | T::Rules { .. } | T::History { .. } | T::Help(_) | T::Clear { .. } | T::Nothing { .. } => () }; }
    { use wavetank::console::ConsoleOutput as T; let _ = |value: &T| match value { T::Text(_) | T::Error(_) | T::Table { head: _, rows: _ } | T::Clear { .. } | T::Begin(_) | T::Hunt(_, _) => () }; }
    { use wavetank::console::ConsoleShell as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::set_updates_links; let _ = T::attach; let _ = T::execute; let _ = T::execute_noting; let _ = T::poll; let _ = T::older; let _ = T::newer; }
    { use wavetank::console::Help as T; let _ = |value: &T| match value { T { name: _, aliases: _, .. } => () }; let _ = T::of; let _ = T::usage; let _ = T::does; let _ = T::names; }
    { use wavetank::console::LINE_MAX; }
    { use wavetank::console::Line as T; let _ = |value: &T| match value { T::Text(_) | T::Error(_) | T::Table { head: _, rows: _ } | T::Clear { .. } | T::Begin(_) | T::Hunt(_, _) => () }; }
    { use wavetank::console::OptionAssignment as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::console::ParsedClientRequest; }
    { use wavetank::console::Request; }
    { use wavetank::console::RequestedServerRole as T; let _ = |value: &T| match value { T::Follower { .. } | T::Candidate { .. } | T::Leader { .. } => () }; }
    { use wavetank::console::Setting as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::console::Shell as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::attach; let _ = T::execute; let _ = T::execute_noting; let _ = T::poll; let _ = T::older; let _ = T::newer; }
    { use wavetank::console::Target as T; let _ = |value: &T| match value { T::Follower { .. } | T::Candidate { .. } | T::Leader { .. } => () }; }
    { use wavetank::console; }
    { use wavetank::explain::About as T; let _ = |value: &T| match value { T { event: _, server: _, message: _, index: _ } => () }; }
    { use wavetank::explain::Ballot as T; let _ = |value: &T| match value { T { term: _, granted: _, refused: _, silent: _, wins: _, unanimous: _, led: _ } => () }; let _ = T::why_not; }
    { use wavetank::explain::Because as T; let _ = |value: &T| match value { T::HigherTerm { saw: _, own: _ } | T::Leader { leader: _, term: _ } | T::Votes { .. } | T::Voted { candidate: _ } | T::Timeout { .. } | T::Asked { leader: _ } | T::NoQuorum { .. } | T::Removed { .. } | T::Hand { .. } => () }; }
    { use wavetank::explain::Claim as T; let _ = |value: &T| match value { T::Role { server: _, role: _, term: _, because: _ } | T::Term { server: _, from: _, to: _ } | T::Vote { voter: _, candidate: _, asked: _, granted: _, pre: _ } | T::Votes { candidate: _, voters: _, stale: _, counted: _, majority: _, pre: _ } | T::Append { follower: _, leader: _, accepted: _ } | T::Entries { server: _, from: _, to: _, fate: _ } | T::Commit { server: _, from: _, to: _ } | T::Copies { leader: _, index: _, on: _, majority: _ } | T::Retries { leader: _, follower: _, lowered: _ } | T::Heard { leader: _, heard: _, majority: _ } | T::ElectionTimer { server: _ } | T::Unchanged { server: _ } | T::Waits { server: _ } | T::Sends { server: _, to: _ } | T::Durable { server: _, what: _, lies: _ } | T::Configuration { server: _, configuration: _, committed: _ } | T::Snapshot { server: _, upto: _, installed: _ } | T::Transfer { leader: _, to: _, caught_up: _ } | T::Read { server: _, client: _, confirmed: _ } | T::Asks { client: _, server: _, again: _ } | T::Up { server: _, up: _ } => () }; }
    { use wavetank::explain::ClusterProgressObstacle as T; let _ = |value: &T| match value { T::TooFewRunning { running: _ } | T::StuckWrite { leader: _, index: _, reached: _ } | T::NoMajorityConnected { .. } | T::TwoLeaders { old: _, new: _ } | T::LeaderCutOff { leader: _, reached: _ } | T::ClientWaits { server: _ } | T::SplitVote { term: _ } | T::CannotWin { candidate: _ } | _ => () }; let _ = T::said; }
    { use wavetank::explain::ClusterProgressObstacle as T; let _ = |value: &T| match value { T::TooFewRunning { running: _ } | T::StuckWrite { leader: _, index: _, reached: _ } | T::NoMajorityConnected { .. } | T::TwoLeaders { old: _, new: _ } | T::LeaderCutOff { leader: _, reached: _ } | T::ClientWaits { server: _ } | T::SplitVote { term: _ } | _ => () }; let _ = T::said; }
    { use wavetank::explain::DiskWriteKind as T; let _ = |value: &T| match value { T::Log { upto: _ } | T::Term { term: _, vote: _ } | T::Snapshot { upto: _ } | T::Other { .. } => () }; }
    { use wavetank::explain::ElectionForecast as T; let _ = |value: &T| match value { T { term: _, granted: _, refused: _, silent: _, wins: _, unanimous: _, led: _ } => () }; let _ = T::why_not; }
    { use wavetank::explain::EventCategory as T; let _ = |value: &T| match value { T::Election { .. } | T::Replication { .. } | T::Commit { .. } | T::Client { .. } | T::Network { .. } | T::Disk { .. } | T::Action { .. } | T::Fault { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::explain::EventDescriptionContext as T; let _ = |value: &T| match value { T { servers: _, trace: _ } => () }; let _ = T::of; let _ = T::event; let _ = T::before; }
    { use wavetank::explain::EventFilter as T; let _ = |value: &T| match value { T { server: _, story: _, .. } => () }; let _ = T::passes; let _ = T::retold; let _ = T::ALL; let _ = T::STORY; let _ = T::shows; let _ = T::toggled; let _ = T::toggled_key_events; let _ = T::of; }
    { use wavetank::explain::EventFilter as T; let _ = |value: &T| match value { T { server: _, story: _, .. } => () }; let _ = T::retold; let _ = T::ALL; let _ = T::STORY; let _ = T::shows; let _ = T::toggled; let _ = T::toggled_key_events; let _ = T::of; let _ = T::passes; }
    { use wavetank::explain::EventSentence as T; let _ = |value: &T| match value { T { text: _, sections: _, kind: _, servers: _, about: _, claims: _, acted: _, submitted: _, commits: _ } => () }; let _ = T::citation; }
    { use wavetank::explain::Fate as T; let _ = |value: &T| match value { T::Stored { .. } | T::Present { .. } | T::Deleted { .. } | T::Cut { .. } | T::Kept { .. } | T::Lost { .. } => () }; }
    { use wavetank::explain::Filter as T; let _ = |value: &T| match value { T { server: _, story: _, .. } => () }; let _ = T::ALL; let _ = T::STORY; let _ = T::shows; let _ = T::toggled; let _ = T::retold; let _ = T::of; let _ = T::passes; }
    { use wavetank::explain::Headline as T; let _ = |value: &T| match value { T::Found(_) | T::NoNews { .. } | T::Unknown { .. } => () }; }
    { use wavetank::explain::HeadlineLookupResult as T; let _ = |value: &T| match value { T::Found(_) | T::NoNews { .. } | T::Unknown { .. } => () }; }
    { use wavetank::explain::KeyEventGroup as T; let _ = |value: &T| match value { T { lines: _, main: _, summary: _, .. } => () }; }
    { use wavetank::explain::Kind as T; let _ = |value: &T| match value { T::Election { .. } | T::Replication { .. } | T::Commit { .. } | T::Client { .. } | T::Network { .. } | T::Disk { .. } | T::Action { .. } | T::Fault { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::explain::LogEntriesChange as T; let _ = |value: &T| match value { T::Stored { .. } | T::Present { .. } | T::Deleted { .. } | T::Cut { .. } | T::Kept { .. } | T::Lost { .. } => () }; }
    { use wavetank::explain::RoleChangeCause as T; let _ = |value: &T| match value { T::HigherTerm { saw: _, own: _ } | T::Leader { leader: _, term: _ } | T::Votes { .. } | T::Voted { candidate: _ } | T::Timeout { .. } | T::Asked { leader: _ } | T::NoQuorum { .. } | T::Removed { .. } | T::Hand { .. } => () }; }
    { use wavetank::explain::Scene as T; let _ = |value: &T| match value { T { servers: _, trace: _ } => () }; let _ = T::of; let _ = T::event; let _ = T::before; }
    { use wavetank::explain::Sentence as T; let _ = |value: &T| match value { T { text: _, sections: _, kind: _, servers: _, about: _, claims: _, acted: _, submitted: _, commits: _ } => () }; let _ = T::citation; }
    { use wavetank::explain::SentenceClaim as T; let _ = |value: &T| match value { T::Role { server: _, role: _, term: _, because: _ } | T::Term { server: _, from: _, to: _ } | T::Vote { voter: _, candidate: _, asked: _, granted: _, pre: _ } | T::Votes { candidate: _, voters: _, stale: _, counted: _, majority: _, pre: _ } | T::Append { follower: _, leader: _, accepted: _ } | T::Entries { server: _, from: _, to: _, fate: _ } | T::Commit { server: _, from: _, to: _ } | T::Copies { leader: _, index: _, on: _, majority: _ } | T::Retries { leader: _, follower: _, lowered: _ } | T::Heard { leader: _, heard: _, majority: _ } | T::ElectionTimer { server: _ } | T::Unchanged { server: _ } | T::Waits { server: _ } | T::Sends { server: _, to: _ } | T::Durable { server: _, what: _, lies: _ } | T::Configuration { server: _, configuration: _, committed: _ } | T::Snapshot { server: _, upto: _, installed: _ } | T::Transfer { leader: _, to: _, caught_up: _ } | T::Read { server: _, client: _, confirmed: _ } | T::Asks { client: _, server: _, again: _ } | T::Up { server: _, up: _ } => () }; }
    { use wavetank::explain::SentenceReferences as T; let _ = |value: &T| match value { T { event: _, server: _, message: _, index: _ } => () }; }
    { use wavetank::explain::Situation as T; let _ = |value: &T| match value { T::TooFewRunning { running: _ } | T::StuckWrite { leader: _, index: _, reached: _ } | T::NoMajorityConnected { .. } | T::TwoLeaders { old: _, new: _ } | T::LeaderCutOff { leader: _, reached: _ } | T::ClientWaits { server: _ } | T::SplitVote { term: _ } | _ => () }; let _ = T::said; }
    { use wavetank::explain::StoryItem as T; let _ = |value: &T| match value { T { lines: _, main: _, summary: _, .. } => () }; }
    { use wavetank::explain::Verdict as T; let _ = |value: &T| match value { T { granted: _, guards: _, refused_by: _, sentence: _ } => () }; }
    { use wavetank::explain::Vote as T; let _ = |value: &T| match value { T { voter: _, candidate: _, granted: _, guard: _, sentence: _ } => () }; }
    { use wavetank::explain::VoteExplanation as T; let _ = |value: &T| match value { T { voter: _, candidate: _, granted: _, guard: _, sentence: _ } => () }; }
    { use wavetank::explain::VoteForecast as T; let _ = |value: &T| match value { T { granted: _, guards: _, refused_by: _, sentence: _ } => () }; }
    { use wavetank::explain::Written as T; let _ = |value: &T| match value { T::Log { upto: _ } | T::Term { term: _, vote: _ } | T::Snapshot { upto: _ } | T::Other { .. } => () }; }
    { use wavetank::explain::list; }
    { use wavetank::explain; }
    { use wavetank::explore::Answer as T; let _ = |value: &T| match value { T { state: _, steps: _, objections: _, choices: _, .. } => () }; }
    { use wavetank::explore::Ask as T; let _ = |value: &T| match value { T { from: _, to: _, heartbeat: _ } => () }; let _ = T::all; let _ = T::heartbeat; }
    { use wavetank::explore::Bound as T; let _ = |value: &T| match value { T::Terms { .. } | T::Logs { .. } | T::Restarts { .. } | T::Messages { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::explore::BoundSet as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::has; let _ = T::iter; }
    { use wavetank::explore::Bounds as T; let _ = |value: &T| match value { T { term_max: _, log_max: _, restarts_max: _, messages_max: _, drops: _, heartbeats: _, misled_max: _ } => () }; let _ = T::of; }
    { use wavetank::explore::Calmed as T; let _ = |value: &T| match value { T::Everyone { .. } | T::Majority { majority: _, disturbed: _ } => () }; }
    { use wavetank::explore::Counts as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::count; let _ = T::add; let _ = T::of; let _ = T::iter; let _ = T::decided; let _ = T::happened; let _ = T::subsided; let _ = T::ended; }
    { use wavetank::explore::Dirty as T; let _ = |value: &T| match value { T { durable: _, writes: _ } => () }; }
    { use wavetank::explore::ENDING_US; }
    { use wavetank::explore::Ended as T; let _ = |value: &T| match value { T::Found { .. } | T::Exhausted { .. } | T::Steps { .. } | T::States { .. } | T::Memory { .. } | T::Cancelled { .. } => () }; }
    { use wavetank::explore::Ending as T; let _ = |value: &T| match value { T::Drawn { .. } | T::Healed { .. } | T::Majority { .. } | T::Never { .. } => () }; }
    { use wavetank::explore::EventCounts as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::subsided; let _ = T::count; let _ = T::add; let _ = T::of; let _ = T::iter; let _ = T::decided; let _ = T::happened; let _ = T::count_healing; let _ = T::ended; }
    { use wavetank::explore::FAULT_DURATION_US; }
    { use wavetank::explore::FaultRunObserver; }
    { use wavetank::explore::FaultScript; }
    { use wavetank::explore::Fingerprint as T; let _ = |value: &T| match value { T { property: _, rule: _, kinds: _ } => () }; let _ = T::of; }
    { use wavetank::explore::Found as T; let _ = |value: &T| match value { T { run: _, ended: _, progress: _, met: _ } => () }; }
    { use wavetank::explore::FuzzConfig as T; let _ = |value: &T| match value { T { seeds: _, from: _, plan: _, servers: _, until_us: _, ending: _, off: _, target: _, all: _, stop: _ } => () }; let _ = T::new; }
    { use wavetank::explore::FuzzExampleRun as T; let _ = |value: &T| match value { T { seed: _, violation: _, recording: _ } => () }; }
    { use wavetank::explore::FuzzFeatureSet as T; let _ = |value: &T| match value { T::Figure2 { .. } | T::All { .. } => () }; }
    { use wavetank::explore::FuzzReport as T; let _ = |value: &T| match value { T { runs: _, simulated_us: _, counts: _, hits: _, violations: _, first: _, held: _, cancelled: _ } => () }; }
    { use wavetank::explore::Gesture as T; let _ = |value: &T| match value { T::Timeout(_) | T::Rpc(_) | T::Request(_, _) | T::Restart(_) | T::HoldRequest(_) | T::HoldReply(_) | T::Release(_) | T::Mislead(_, _, _) | T::Beat(_) | T::Send(_) | T::Deliver(_) | T::Drop(_) => () }; let _ = T::said; }
    { use wavetank::explore::Grain as T; let _ = |value: &T| match value { T::Gesture { .. } | T::Message { .. } => () }; }
    { use wavetank::explore::HealedServers as T; let _ = |value: &T| match value { T::Everyone { .. } | T::Majority { majority: _, disturbed: _ } => () }; }
    { use wavetank::explore::HealingMode as T; let _ = |value: &T| match value { T::Drawn { .. } | T::Healed { .. } | T::Majority { .. } | T::Never { .. } => () }; }
    { use wavetank::explore::Hit as T; let _ = |value: &T| match value { T { seed: _, violation: _, recording: _ } => () }; }
    { use wavetank::explore::Hunt as T; let _ = |value: &T| match value { T { seeds: _, from: _, plan: _, servers: _, until_us: _, ending: _, off: _, target: _, all: _, stop: _ } => () }; let _ = T::new; }
    { use wavetank::explore::Judge; }
    { use wavetank::explore::Local as T; let _ = |value: &T| match value { T { node: _, up: _, retired: _, dirty: _ } => () }; let _ = T::new; let _ = T::with_disk; let _ = T::step; let _ = T::term_on_disk; let _ = T::restart; let _ = T::time_out; let _ = T::beat; let _ = T::request; let _ = T::receive; }
    { use wavetank::explore::Model as T; let _ = |value: &T| match value { T { servers: _, messages: _, past: _ } => () }; let _ = T::new; let _ = T::of; }
    { use wavetank::explore::ModelServer as T; let _ = |value: &T| match value { T { node: _, up: _, retired: _, dirty: _ } => () }; let _ = T::beat; let _ = T::new; let _ = T::with_disk; let _ = T::step; let _ = T::term_on_disk; let _ = T::restart; let _ = T::time_out; let _ = T::on_heartbeat_timeout; let _ = T::request; let _ = T::receive; }
    { use wavetank::explore::ModelState as T; let _ = |value: &T| match value { T { servers: _, messages: _, past: _ } => () }; let _ = T::new; let _ = T::of; }
    { use wavetank::explore::ModelStateView as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::servers; let _ = T::past; }
    { use wavetank::explore::NotShrunk as T; let _ = |value: &T| match value { T::Recording(_) | T::NotThere(_) | T::CalledOff { .. } => () }; }
    { use wavetank::explore::Past as T; let _ = |value: &T| match value { T { leaders: _, committed: _, violated: _, restarts: _, misled: _, memory: _ } => () }; }
    { use wavetank::explore::Plan as T; let _ = |value: &T| match value { T::Figure2 { .. } | T::All { .. } => () }; }
    { use wavetank::explore::Progress as T; let _ = |value: &T| match value { T { states: _, steps: _, depth: _, frontier: _, bytes: _ } => () }; }
    { use wavetank::explore::ReachabilityAnswer as T; let _ = |value: &T| match value { T { state: _, steps: _, objections: _, choices: _, .. } => () }; }
    { use wavetank::explore::ReplayError as T; let _ = |value: &T| match value { T::Refused(_) | T::NothingThere { .. } => () }; }
    { use wavetank::explore::Report as T; let _ = |value: &T| match value { T { runs: _, simulated_us: _, counts: _, hits: _, violations: _, first: _, held: _, cancelled: _ } => () }; }
    { use wavetank::explore::RpcToSend as T; let _ = |value: &T| match value { T { from: _, to: _, heartbeat: _ } => () }; let _ = T::all; let _ = T::heartbeat; }
    { use wavetank::explore::STORM_US; }
    { use wavetank::explore::SafetyHistory as T; let _ = |value: &T| match value { T { leaders: _, committed: _, violated: _, restarts: _, misled: _, memory: _ } => () }; }
    { use wavetank::explore::Script; }
    { use wavetank::explore::Search as T; let _ = |value: &T| match value { T { from: _, goal: _, rules: _, grain: _, bounds: _, steps_max: _, states_max: _, bytes_max: _, threads: _, stop: _, symmetry: _ } => () }; let _ = T::new; }
    { use wavetank::explore::SearchBoundKind as T; let _ = |value: &T| match value { T::Terms { .. } | T::Logs { .. } | T::Restarts { .. } | T::Messages { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::explore::SearchBounds as T; let _ = |value: &T| match value { T { term_max: _, log_max: _, restarts_max: _, messages_max: _, drops: _, heartbeats: _, misled_max: _ } => () }; let _ = T::of; }
    { use wavetank::explore::SearchConfig as T; let _ = |value: &T| match value { T { from: _, goal: _, rules: _, grain: _, bounds: _, steps_max: _, states_max: _, bytes_max: _, threads: _, stop: _, symmetry: _ } => () }; let _ = T::new; }
    { use wavetank::explore::SearchProgress as T; let _ = |value: &T| match value { T { states: _, steps: _, depth: _, frontier: _, bytes: _ } => () }; }
    { use wavetank::explore::SearchResult as T; let _ = |value: &T| match value { T { run: _, ended: _, progress: _, met: _ } => () }; }
    { use wavetank::explore::SearchStep as T; let _ = |value: &T| match value { T::Timeout(_) | T::Rpc(_) | T::Request(_, _) | T::Restart(_) | T::HoldRequest(_) | T::HoldReply(_) | T::Release(_) | T::Mislead(_, _, _) | T::Beat(_) | T::Send(_) | T::Deliver(_) | T::Drop(_) => () }; let _ = T::said; let _ = T::describe; }
    { use wavetank::explore::SearchStepGranularity as T; let _ = |value: &T| match value { T::Gesture { .. } | T::Message { .. } => () }; }
    { use wavetank::explore::SearchStepReplayError as T; let _ = |value: &T| match value { T::Refused(_) | T::NothingThere { .. } => () }; }
    { use wavetank::explore::SearchStopReason as T; let _ = |value: &T| match value { T::Found { .. } | T::Exhausted { .. } | T::Steps { .. } | T::States { .. } | T::Memory { .. } | T::Cancelled { .. } => () }; }
    { use wavetank::explore::ShrinkError as T; let _ = |value: &T| match value { T::Recording(_) | T::NotThere(_) | T::CalledOff { .. } => () }; }
    { use wavetank::explore::ShrinkResult as T; let _ = |value: &T| match value { T { recording: _, replays: _, complete: _ } => () }; }
    { use wavetank::explore::Shrunk as T; let _ = |value: &T| match value { T { recording: _, replays: _, complete: _ } => () }; }
    { use wavetank::explore::SoughtViolationOrGoal as T; let _ = |value: &T| match value { T::Any { .. } | T::Property(_) | T::Goal(_) | T::Like(_) => () }; }
    { use wavetank::explore::Target as T; let _ = |value: &T| match value { T::Any { .. } | T::Property(_) | T::Goal(_) | T::Like(_) => () }; }
    { use wavetank::explore::UnsyncedDisk as T; let _ = |value: &T| match value { T { durable: _, writes: _ } => () }; }
    { use wavetank::explore::View as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::servers; let _ = T::past; }
    { use wavetank::explore::ViolationFingerprint as T; let _ = |value: &T| match value { T { property: _, rule: _, kinds: _ } => () }; let _ = T::of; }
    { use wavetank::explore::arrive; }
    { use wavetank::explore::first_violations; }
    { use wavetank::explore::for_seeds; }
    { use wavetank::explore::fuzz_seeds; }
    { use wavetank::explore::heal_and_settle; }
    { use wavetank::explore::hunt; }
    { use wavetank::explore::inject_faults; }
    { use wavetank::explore::measure::CumulativePlot as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::distributions; let _ = T::locate; let _ = T::find_nearest; let _ = T::find; let _ = T::to_svg; let _ = T::colour_index; }
    { use wavetank::explore::measure::Curve as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::label; let _ = T::name; let _ = T::values; let _ = T::distribution; }
    { use wavetank::explore::measure::Distribution as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::count; let _ = T::unfinished; let _ = T::get; let _ = T::rank; let _ = T::value; let _ = T::badness; let _ = T::mean; }
    { use wavetank::explore::measure::Experiment as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::from_world; let _ = T::parse; let _ = T::parse_interactive; let _ = T::with_metric; let _ = T::parameter_names; let _ = T::with_slider_at; let _ = T::name; let _ = T::parameters; let _ = T::text; let _ = T::expanded; let _ = T::metric; let _ = T::settings; let _ = T::slider; let _ = T::slider_curve; let _ = T::trials; let _ = T::seed; }
    { use wavetank::explore::measure::Experiment as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::parse; let _ = T::parse_interactive; let _ = T::with_slider_at; let _ = T::name; let _ = T::parameters; let _ = T::text; let _ = T::expanded; let _ = T::metric; let _ = T::settings; let _ = T::slider; let _ = T::slider_curve; let _ = T::trials; let _ = T::seed; }
    { use wavetank::explore::measure::ExperimentError as T; let _ = |value: &T| match value { T { line: _, what: _, .. } => () }; }
    { use wavetank::explore::measure::ExperimentResults as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::caveats; let _ = T::headline; let _ = T::to_svg; let _ = T::title; let _ = T::conditions; let _ = T::slider_label; let _ = T::finding; let _ = T::describe; let _ = T::to_csv; let _ = T::new; let _ = T::reused_for; let _ = T::add; let _ = T::add_outcomes; let _ = T::experiment; let _ = T::curves; let _ = T::progress; let _ = T::is_complete; let _ = T::replay; }
    { use wavetank::explore::measure::INTERACTIVE_TRIALS_MAX; }
    { use wavetank::explore::measure::MeasuredClaim as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::parse; let _ = T::holds; let _ = T::fill_in; }
    { use wavetank::explore::measure::Metric as T; let _ = |value: &T| match value { T::Failover { .. } | T::Commit { .. } | T::Availability { .. } | _ => () }; let _ = T::name; let _ = T::unit; let _ = T::exact; let _ = T::rounded; let _ = T::describe; }
    { use wavetank::explore::measure::ParameterSlider as T; let _ = |value: &T| match value { T { name: _, range: _, at: _, .. } => () }; }
    { use wavetank::explore::measure::PercentileStatistic as T; let _ = |value: &T| match value { T::Best { .. } | T::Median { .. } | T::P99 { .. } | T::Worst { .. } | _ => () }; }
    { use wavetank::explore::measure::Plot as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::distributions; let _ = T::locate; let _ = T::find_nearest; let _ = T::find; let _ = T::to_svg; let _ = T::colour_index; }
    { use wavetank::explore::measure::PlotPoint as T; let _ = |value: &T| match value { T { curve: _, rank: _, .. } => () }; let _ = T::new; }
    { use wavetank::explore::measure::ResultFocus as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::for_lesson_step; let _ = T::statistic_name; let _ = T::value; let _ = T::target; }
    { use wavetank::explore::measure::Results as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::title; let _ = T::conditions; let _ = T::slider_label; let _ = T::finding; let _ = T::describe; let _ = T::to_csv; let _ = T::new; let _ = T::reused_for; let _ = T::add; let _ = T::experiment; let _ = T::curves; let _ = T::progress; let _ = T::is_complete; let _ = T::replay; let _ = T::to_svg; }
    { use wavetank::explore::measure::SETTINGS_MAX; }
    { use wavetank::explore::measure::SettingTrialResults as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::label; let _ = T::name; let _ = T::values; let _ = T::distribution; }
    { use wavetank::explore::measure::Slider as T; let _ = |value: &T| match value { T { name: _, range: _, at: _, .. } => () }; }
    { use wavetank::explore::measure::Statistic as T; let _ = |value: &T| match value { T::Best { .. } | T::Median { .. } | T::P99 { .. } | T::Worst { .. } | _ => () }; }
    { use wavetank::explore::measure::SweepCoverage as T; let _ = |value: &T| match value { T::Attempts { .. } | T::WholeCurve { .. } | _ => () }; }
    { use wavetank::explore::measure::SweepPlot as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::metric; let _ = T::slider_extent; let _ = T::distributions; let _ = T::find_curve; let _ = T::colour_index; let _ = T::list_points; let _ = T::find_worst; let _ = T::locate; let _ = T::find_nearest; let _ = T::to_svg; }
    { use wavetank::explore::measure::SweepResults as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::to_svg; let _ = T::new; let _ = T::is_sweep_of; let _ = T::reused_for; let _ = T::keep_attempt; let _ = T::current; let _ = T::positions; let _ = T::coverage; let _ = T::add_outcomes; let _ = T::progress; let _ = T::is_complete; }
    { use wavetank::explore::measure::TRIALS_MAX; }
    { use wavetank::explore::measure::TRIAL_EVENTS_MAX; }
    { use wavetank::explore::measure::TrialDistribution as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::count; let _ = T::unfinished; let _ = T::get; let _ = T::rank; let _ = T::value; let _ = T::badness; let _ = T::mean; }
    { use wavetank::explore::measure::TrialMetric as T; let _ = |value: &T| match value { T::Failover { .. } | T::Commit { .. } | T::Availability { .. } | _ => () }; let _ = T::name; let _ = T::unit; let _ = T::exact; let _ = T::rounded; let _ = T::describe; }
    { use wavetank::explore::measure::TrialOutcome as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::value; }
    { use wavetank::explore::measure::TrialResult as T; let _ = |value: &T| match value { T { trial: _, value: _, .. } => () }; }
    { use wavetank::explore::measure::TrialRun as T; let _ = |value: &T| match value { T { recording: _, from: _, lasts_us: _, value: _, .. } => () }; let _ = T::to_document; }
    { use wavetank::explore::measure::TrialSetting as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::measure; let _ = T::run_trial; }
    { use wavetank::explore::measure::TrialSetting as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::measure; }
    { use wavetank::explore::measure; }
    { use wavetank::explore::replay; }
    { use wavetank::explore::replay_to_state; }
    { use wavetank::explore::rule_pair_interactions::EXTENTS; }
    { use wavetank::explore::rule_pair_interactions::InterdependentRulePair as T; let _ = |value: &T| match value { T { kind: _, off: _, property: _, gestures: _, alone: _ } => () }; let _ = T::name; }
    { use wavetank::explore::rule_pair_interactions::PROPERTIES; }
    { use wavetank::explore::rule_pair_interactions::RULES; }
    { use wavetank::explore::rule_pair_interactions::RuleDependencyKind as T; let _ = |value: &T| match value { T::Together { .. } | T::Masked { .. } | T::Besides { .. } => () }; }
    { use wavetank::explore::rule_pair_interactions::RulePairSearchBounds as T; let _ = |value: &T| match value { T { terms: _, logs: _, restarts: _, held: _ } => () }; let _ = T::bounds; }
    { use wavetank::explore::rule_pair_interactions::RulePairSearchResult as T; let _ = |value: &T| match value { T { off: _, within: _, wanted: _, steps: _, whole: _, states: _, violated: _ } => () }; }
    { use wavetank::explore::rule_pair_interactions::SERVERS; }
    { use wavetank::explore::rule_pair_interactions::search_without; }
    { use wavetank::explore::rule_pair_interactions; }
    { use wavetank::explore::search; }
    { use wavetank::explore::sheet::AnswerSheet as T; let _ = |value: &T| match value { T { can_occur: _, steps: _, objections: _, choices: _, elections: _, entries: _, repairs: _, .. } => () }; let _ = T::of; let _ = T::within; let _ = T::sections; let _ = T::assumptions; }
    { use wavetank::explore::sheet::AnswerSheet as T; let _ = |value: &T| match value { T { can_occur: _, steps: _, objections: _, choices: _, elections: _, entries: _, repairs: _, names: _, .. } => () }; let _ = T::of; let _ = T::within; let _ = T::labelled_steps; let _ = T::reading; let _ = T::sections; let _ = T::assumptions; }
    { use wavetank::explore::sheet::AnswerSheet as T; let _ = |value: &T| match value { T { can_occur: _, steps: _, objections: _, choices: _, elections: _, entries: _, repairs: _, names: _, .. } => () }; let _ = T::of; let _ = T::within; let _ = T::sections; let _ = T::assumptions; }
    { use wavetank::explore::sheet::Candidacy as T; let _ = |value: &T| match value { T { server: _, can_win: _, votes: _, restarts: _, .. } => () }; }
    { use wavetank::explore::sheet::EntryOutlook as T; let _ = |value: &T| match value { T { index: _, term: _, servers: _, fate: _, .. } => () }; }
    { use wavetank::explore::sheet::FollowerLogRepairSteps as T; let _ = |value: &T| match value { T { leader: _, follower: _, requests: _, deposes_leader: _, deleted: _, surplus: _, .. } => () }; }
    { use wavetank::explore::sheet::LogRepairRequest as T; let _ = |value: &T| match value { T { prev_log_index: _, prev_log_term: _, entries: _, success: _, .. } => () }; }
    { use wavetank::explore::sheet::Repair as T; let _ = |value: &T| match value { T { leader: _, follower: _, requests: _, deposes_leader: _, deleted: _, surplus: _, .. } => () }; }
    { use wavetank::explore::sheet::Request as T; let _ = |value: &T| match value { T { prev_log_index: _, prev_log_term: _, entries: _, success: _, .. } => () }; }
    { use wavetank::explore::sheet::Section as T; let _ = |value: &T| match value { T { question: _, answers: _, .. } => () }; }
    { use wavetank::explore::sheet::ServerElectability as T; let _ = |value: &T| match value { T { server: _, can_win: _, votes: _, restarts: _, .. } => () }; }
    { use wavetank::explore::sheet::SheetQuestionAndAnswer as T; let _ = |value: &T| match value { T { question: _, answers: _, .. } => () }; }
    { use wavetank::explore::sheet; }
    { use wavetank::explore::shrink; }
    { use wavetank::explore::subside; }
    { use wavetank::explore::together::EXTENTS; }
    { use wavetank::explore::together::Extent as T; let _ = |value: &T| match value { T { terms: _, logs: _, restarts: _, held: _ } => () }; let _ = T::bounds; }
    { use wavetank::explore::together::Fact as T; let _ = |value: &T| match value { T { off: _, within: _, wanted: _, steps: _, whole: _, states: _, violated: _ } => () }; }
    { use wavetank::explore::together::Kind as T; let _ = |value: &T| match value { T::Together { .. } | T::Masked { .. } | T::Besides { .. } => () }; }
    { use wavetank::explore::together::PROPERTIES; }
    { use wavetank::explore::together::RULES; }
    { use wavetank::explore::together::Row as T; let _ = |value: &T| match value { T { kind: _, off: _, property: _, gestures: _, alone: _ } => () }; let _ = T::name; }
    { use wavetank::explore::together::SERVERS; }
    { use wavetank::explore::together::look; }
    { use wavetank::explore::together; }
    { use wavetank::explore::weather; }
    { use wavetank::explore; }
    { use wavetank::export::EventReplayError as T; let _ = |value: &T| match value { T::Recording(_) | T::Listener(_) => () }; }
    { use wavetank::export::ExportFormat as T; let _ = |value: &T| match value { T::Words(_) | T::Trace { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::Etcd { .. } | T::Itf { .. } | T::Tlc { .. } | T::Tla { .. } | T::Perfetto { .. } | T::Sequence { dialect: _, from_us: _ } => () }; let _ = T::about; let _ = T::objection; let _ = T::ALL; let _ = T::file; let _ = T::description; let _ = T::unsupported_reason; let _ = T::writer; }
    { use wavetank::export::Form as T; let _ = |value: &T| match value { T::Words(_) | T::Trace { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::Etcd { .. } | T::Itf { .. } | T::Tlc { .. } | T::Tla { .. } | T::Perfetto { .. } | T::Sequence { dialect: _, from_us: _ } => () }; let _ = T::ALL; let _ = T::file; let _ = T::about; let _ = T::objection; let _ = T::writer; }
    { use wavetank::export::Listener; }
    { use wavetank::export::Moment as T; let _ = |value: &T| match value { T { world: _, event: _, checker: _, trace: _ } => () }; }
    { use wavetank::export::ReplayFinalState as T; let _ = |value: &T| match value { T { world: _, checker: _, digest: _ } => () }; }
    { use wavetank::export::ReplayListener; }
    { use wavetank::export::ReplayedEvent as T; let _ = |value: &T| match value { T { world: _, event: _, checker: _, trace: _ } => () }; }
    { use wavetank::export::TellError as T; let _ = |value: &T| match value { T::Recording(_) | T::Listener(_) => () }; }
    { use wavetank::export::Telling; }
    { use wavetank::export::TextExporter; }
    { use wavetank::export::Told as T; let _ = |value: &T| match value { T { world: _, checker: _, digest: _ } => () }; }
    { use wavetank::export::etcd::etcd; }
    { use wavetank::export::etcd; }
    { use wavetank::export::history::BufferedHistoryExporter; }
    { use wavetank::export::history::ClientHistoryExporter; }
    { use wavetank::export::history::History; }
    { use wavetank::export::history::Whole; }
    { use wavetank::export::history; }
    { use wavetank::export::itf::Itf; }
    { use wavetank::export::itf::ItfExporter; }
    { use wavetank::export::itf::Notation as T; let _ = |value: &T| match value { T::Itf { .. } | T::Tlc { .. } => () }; }
    { use wavetank::export::itf::TlaJsonNotation as T; let _ = |value: &T| match value { T::Itf { .. } | T::Tlc { .. } => () }; }
    { use wavetank::export::itf; }
    { use wavetank::export::jepsen::write; }
    { use wavetank::export::jepsen; }
    { use wavetank::export::perfetto::Perfetto; }
    { use wavetank::export::perfetto::PerfettoExporter; }
    { use wavetank::export::perfetto; }
    { use wavetank::export::porcupine::write; }
    { use wavetank::export::porcupine; }
    { use wavetank::export::sequence::Dialect as T; let _ = |value: &T| match value { T::Mermaid { .. } | T::Plantuml { .. } => () }; }
    { use wavetank::export::sequence::LINES_MAX; }
    { use wavetank::export::sequence::Sequence; }
    { use wavetank::export::sequence::SequenceDiagramDialect as T; let _ = |value: &T| match value { T::Mermaid { .. } | T::Plantuml { .. } => () }; }
    { use wavetank::export::sequence::SequenceDiagramExporter; }
    { use wavetank::export::sequence; }
    { use wavetank::export::shiviz::Clock; }
    { use wavetank::export::shiviz::EndpointVectorClock; }
    { use wavetank::export::shiviz::PARSER; }
    { use wavetank::export::shiviz::Shiviz; }
    { use wavetank::export::shiviz::ShivizExporter; }
    { use wavetank::export::shiviz; }
    { use wavetank::export::tla::FILE; }
    { use wavetank::export::tla::tla; }
    { use wavetank::export::tla; }
    { use wavetank::export::trace::FORMAT; }
    { use wavetank::export::trace::Trace; }
    { use wavetank::export::trace::TraceExporter; }
    { use wavetank::export::trace::VERSION; }
    { use wavetank::export::trace; }
    { use wavetank::export; }
    { use wavetank::file_type::DetectedFileType as T; let _ = |value: &T| match value { T::Empty { .. } | T::Run { .. } | T::Trace { .. } | T::Words { .. } | T::Hunt { .. } | T::Way { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::EtcdTrace { .. } | T::Ovsdb { .. } | T::EtcdLog { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::Hashicorp { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } | T::Json { .. } | T::Binary { .. } | T::Text { .. } => () }; let _ = T::instead_of_a_run; let _ = T::instead_of_a_history; }
    { use wavetank::file_type::Kind as T; let _ = |value: &T| match value { T::Empty { .. } | T::Run { .. } | T::Trace { .. } | T::Words { .. } | T::Hunt { .. } | T::Way { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::EtcdTrace { .. } | T::Ovsdb { .. } | T::EtcdLog { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::Hashicorp { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } | T::Json { .. } | T::Binary { .. } | T::Text { .. } => () }; let _ = T::instead_of_a_run; let _ = T::instead_of_a_history; }
    { use wavetank::file_type; }
    { use wavetank::foreign::Account; }
    { use wavetank::foreign::Fact; }
    { use wavetank::foreign::Field as T; let _ = |value: &T| match value { T::Term { .. } | T::Role { .. } | T::Leader { .. } | T::Vote { .. } | T::Last { .. } | T::Commit { .. } => () }; let _ = T::ALL; }
    { use wavetank::foreign::Intake as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::take; let _ = T::finish; }
    { use wavetank::foreign::Judgement as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, facts: _ } => () }; }
    { use wavetank::foreign::Line as T; let _ = |value: &T| match value { T { fact: _, sentence: _ } => () }; }
    { use wavetank::foreign::PREVIEW; }
    { use wavetank::foreign::Question as T; let _ = |value: &T| match value { T::UpToDateVotes { .. } | T::Property(_) => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::foreign::Reading as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::foreign::Server; }
    { use wavetank::foreign::Sought as T; let _ = |value: &T| match value { T { fact: _, refuted: _, undecided: _, missing: _ } => () }; let _ = T::sentence; }
    { use wavetank::foreign::Standing as T; let _ = |value: &T| match value { T { server: _, term: _, role: _, leader: _, vote: _, last: _, commit: _ } => () }; }
    { use wavetank::foreign::System; }
    { use wavetank::foreign::Verdict as T; let _ = |value: &T| match value { T::Held { .. } | T::Violated { .. } | T::Unknown { .. } => () }; }
    { use wavetank::foreign::View; }
    { use wavetank::foreign::What; }
    { use wavetank::foreign::account::Account as T; let _ = |value: &T| match value { T { system: _, cluster: _, files: _, servers: _, clocks: _, facts: _ } => () }; let _ = T::name; let _ = T::place; let _ = T::system_of; let _ = T::leaders; }
    { use wavetank::foreign::account::Damage as T; let _ = |value: &T| match value { T { at: _, what: _, usual: _ } => () }; }
    { use wavetank::foreign::account::Fact as T; let _ = |value: &T| match value { T { server: _, at_us: _, file: _, at: _, what: _ } => () }; let _ = T::leader; }
    { use wavetank::foreign::account::File as T; let _ = |value: &T| match value { T { name: _, system: _, facts: _, left_out: _, damage: _ } => () }; }
    { use wavetank::foreign::account::Kind as T; let _ = |value: &T| match value { T::Data { .. } | T::Configuration { .. } | T::Noop { .. } => () }; }
    { use wavetank::foreign::account::Last as T; let _ = |value: &T| match value { T { index: _, term: _ } => () }; let _ = T::is_up_to_date; }
    { use wavetank::foreign::account::Leader as T; let _ = |value: &T| match value { T { server: _, fact: _, by_votes: _ } => () }; }
    { use wavetank::foreign::account::LeftOut as T; let _ = |value: &T| match value { T { what: _, count: _ } => () }; }
    { use wavetank::foreign::account::Message as T; let _ = |value: &T| match value { T { kind: _, from: _, to: _, term: _, index: _, log_term: _, commit: _, entries: _, reject: _ } => () }; }
    { use wavetank::foreign::account::Named as T; let _ = |value: &T| match value { T { name: _, id: _ } => () }; }
    { use wavetank::foreign::account::Role as T; let _ = |value: &T| match value { T::Follower { .. } | T::PreCandidate { .. } | T::Candidate { .. } | T::Leader { .. } => () }; }
    { use wavetank::foreign::account::Server; }
    { use wavetank::foreign::account::Shift as T; let _ = |value: &T| match value { T { server: _, by_us: _ } => () }; }
    { use wavetank::foreign::account::System as T; let _ = |value: &T| match value { T::Ovsdb { .. } | T::EtcdWal { .. } | T::EtcdLog { .. } | T::EtcdTrace { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::PySyncObj { .. } | T::Hashicorp { .. } | T::Shiviz { .. } | T::Tester { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } => () }; let _ = T::name; let _ = T::file; let _ = T::is_a_log; let _ = T::tells_logs; let _ = T::tells_terms; }
    { use wavetank::foreign::account::What as T; let _ = |value: &T| match value { T::Started { .. } | T::Crashed { .. } | T::Partition { groups: _ } | T::Remark { text: _ } | T::Term { term: _ } | T::Role { role: _, term: _ } | T::Vote { term: _, candidate: _, logs: _ } | T::PreVote { term: _, candidate: _, granted: _ } | T::Refused { term: _, candidate: _ } | T::Follows { term: _, leader: _ } | T::Snapshot { last: _ } | T::Entry { last: _, kind: _, content: _ } | T::LogEnd { index: _ } | T::Commit { index: _ } | T::Voters { voters: _ } | T::Transfer { to: _ } | T::Left { .. } | T::Sent { message: _ } | T::Received { message: _ } | T::Event { text: _, clock: _ } => () }; }
    { use wavetank::foreign::account; }
    { use wavetank::foreign::diagram::Arrow as T; let _ = |value: &T| match value { T { from: _, certain: _ } => () }; }
    { use wavetank::foreign::diagram::POINTS_MAX; }
    { use wavetank::foreign::diagram::Point as T; let _ = |value: &T| match value { T { fact: _, server: _, label: _, sentence: _, place: _, left_out: _, arrows: _ } => () }; }
    { use wavetank::foreign::diagram; }
    { use wavetank::foreign::history::Account as T; let _ = |value: &T| match value { T { history: _, clients: _, places: _, annotations: _, remarks: _ } => () }; let _ = T::of; let _ = T::client; let _ = T::sentence; let _ = T::told; }
    { use wavetank::foreign::history::Annotation as T; let _ = |value: &T| match value { T { from_us: _, to_us: _, text: _ } => () }; }
    { use wavetank::foreign::history::UNANSWERED; }
    { use wavetank::foreign::history; }
    { use wavetank::foreign::view::Found as T; let _ = |value: &T| match value { T { sentence: _, step: _ } => () }; }
    { use wavetank::foreign::view::Judged as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, step: _ } => () }; }
    { use wavetank::foreign::view::Row as T; let _ = |value: &T| match value { T { standing: _, entries: _, down: _, group: _, .. } => () }; let _ = T::place; }
    { use wavetank::foreign::view::Step as T; let _ = |value: &T| match value { T { fact: _, at_us: _, server: _, sentence: _, place: _, violates: _, starts: _, left_out: _, changed: _ } => () }; }
    { use wavetank::foreign::view::View as T; let _ = |value: &T| match value { T { title: _, servers: _, files: _, notes: _, steps: _, diagram: _, is_raft: _, verdicts: _, goal: _ } => () }; let _ = T::of; let _ = T::with_goal; }
    { use wavetank::foreign::view::goal_names; }
    { use wavetank::foreign::view; }
    { use wavetank::foreign; }
    { use wavetank::formats::Form as T; let _ = |value: &T| match value { T::Words(_) | T::Trace { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::Etcd { .. } | T::Itf { .. } | T::Tlc { .. } | T::Tla { .. } | T::Perfetto { .. } | T::Sequence { dialect: _, from_us: _ } => () }; let _ = T::ALL; let _ = T::file; let _ = T::about; let _ = T::objection; let _ = T::writer; }
    { use wavetank::formats::Listener; }
    { use wavetank::formats::Moment as T; let _ = |value: &T| match value { T { world: _, event: _, checker: _, trace: _ } => () }; }
    { use wavetank::formats::TellError as T; let _ = |value: &T| match value { T::Recording(_) | T::Listener(_) => () }; }
    { use wavetank::formats::Telling; }
    { use wavetank::formats::Told as T; let _ = |value: &T| match value { T { world: _, checker: _, digest: _ } => () }; }
    { use wavetank::formats::etcd::etcd; }
    { use wavetank::formats::etcd; }
    { use wavetank::formats::history::History; }
    { use wavetank::formats::history::Whole; }
    { use wavetank::formats::history; }
    { use wavetank::formats::itf::Itf; }
    { use wavetank::formats::itf::Notation as T; let _ = |value: &T| match value { T::Itf { .. } | T::Tlc { .. } => () }; }
    { use wavetank::formats::itf; }
    { use wavetank::formats::jepsen::write; }
    { use wavetank::formats::jepsen; }
    { use wavetank::formats::perfetto::Perfetto; }
    { use wavetank::formats::perfetto; }
    { use wavetank::formats::porcupine::write; }
    { use wavetank::formats::porcupine; }
    { use wavetank::formats::sequence::Dialect as T; let _ = |value: &T| match value { T::Mermaid { .. } | T::Plantuml { .. } => () }; }
    { use wavetank::formats::sequence::LINES_MAX; }
    { use wavetank::formats::sequence::Sequence; }
    { use wavetank::formats::sequence; }
    { use wavetank::formats::shiviz::Clock; }
    { use wavetank::formats::shiviz::PARSER; }
    { use wavetank::formats::shiviz::Shiviz; }
    { use wavetank::formats::shiviz; }
    { use wavetank::formats::tla::FILE; }
    { use wavetank::formats::tla::tla; }
    { use wavetank::formats::tla; }
    { use wavetank::formats::trace::FORMAT; }
    { use wavetank::formats::trace::Trace; }
    { use wavetank::formats::trace::VERSION; }
    { use wavetank::formats::trace; }
    { use wavetank::formats; }
    { use wavetank::i18n::Arg as T; let _ = |value: &T| match value { T::Name(_) | T::Number(_) | T::Time(_) | T::Moment(_) | T::Said(_) | T::All(_) => () }; }
    { use wavetank::i18n::CHINESE; }
    { use wavetank::i18n::LocalizedText as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::set; let _ = T::name; let _ = T::args; let _ = T::each_name; }
    { use wavetank::i18n::LocalizedTextArgument as T; let _ = |value: &T| match value { T::Name(_) | T::Number(_) | T::Time(_) | T::Moment(_) | T::Said(_) | T::All(_) => () }; }
    { use wavetank::i18n::Said as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::set; let _ = T::name; let _ = T::args; let _ = T::each_name; }
    { use wavetank::i18n::all; }
    { use wavetank::i18n::clauses; }
    { use wavetank::i18n; }
    { use wavetank::import::Account; }
    { use wavetank::import::ClusterLogView; }
    { use wavetank::import::Fact; }
    { use wavetank::import::Field as T; let _ = |value: &T| match value { T::Term { .. } | T::Role { .. } | T::Leader { .. } | T::Vote { .. } | T::Last { .. } | T::Commit { .. } => () }; let _ = T::ALL; }
    { use wavetank::import::ImportedClusterLog; }
    { use wavetank::import::ImportedKeyEvent as T; let _ = |value: &T| match value { T { fact: _, sentence: _ } => () }; }
    { use wavetank::import::ImportedLogCheckKind as T; let _ = |value: &T| match value { T::UpToDateVotes { .. } | T::Property(_) => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::import::ImportedLogCheckResult as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, facts: _ } => () }; }
    { use wavetank::import::ImportedLogFormat; }
    { use wavetank::import::ImportedServerState as T; let _ = |value: &T| match value { T { server: _, term: _, role: _, leader: _, vote: _, last: _, commit: _ } => () }; }
    { use wavetank::import::Intake as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::take; let _ = T::finish; }
    { use wavetank::import::Judgement as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, facts: _ } => () }; }
    { use wavetank::import::Line as T; let _ = |value: &T| match value { T { fact: _, sentence: _ } => () }; }
    { use wavetank::import::LogFact; }
    { use wavetank::import::LogFactKind; }
    { use wavetank::import::LogGoalSearchResult as T; let _ = |value: &T| match value { T { fact: _, refuted: _, undecided: _, missing: _ } => () }; let _ = T::sentence; }
    { use wavetank::import::LogPropertyVerdict as T; let _ = |value: &T| match value { T::Held { .. } | T::Violated { .. } | T::Unknown { .. } => () }; }
    { use wavetank::import::PREVIEW; }
    { use wavetank::import::ParsedLogFile as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::import::Question as T; let _ = |value: &T| match value { T::UpToDateVotes { .. } | T::Property(_) => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::import::Reading as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::import::Server; }
    { use wavetank::import::ServerIndex; }
    { use wavetank::import::ServerStateField as T; let _ = |value: &T| match value { T::Term { .. } | T::Role { .. } | T::Leader { .. } | T::Vote { .. } | T::Last { .. } | T::Commit { .. } => () }; let _ = T::ALL; }
    { use wavetank::import::Sought as T; let _ = |value: &T| match value { T { fact: _, refuted: _, undecided: _, missing: _ } => () }; let _ = T::sentence; }
    { use wavetank::import::Standing as T; let _ = |value: &T| match value { T { server: _, term: _, role: _, leader: _, vote: _, last: _, commit: _ } => () }; }
    { use wavetank::import::StreamingLogImporter as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::take; let _ = T::finish; }
    { use wavetank::import::System; }
    { use wavetank::import::Verdict as T; let _ = |value: &T| match value { T::Held { .. } | T::Violated { .. } | T::Unknown { .. } => () }; }
    { use wavetank::import::View; }
    { use wavetank::import::What; }
    { use wavetank::import::account::Account as T; let _ = |value: &T| match value { T { system: _, cluster: _, files: _, servers: _, clocks: _, facts: _ } => () }; let _ = T::name; let _ = T::limit; let _ = T::place; let _ = T::system_of; let _ = T::leaders; }
    { use wavetank::import::account::Account as T; let _ = |value: &T| match value { T { system: _, cluster: _, files: _, servers: _, clocks: _, facts: _ } => () }; let _ = T::name; let _ = T::place; let _ = T::system_of; let _ = T::leaders; }
    { use wavetank::import::account::Damage as T; let _ = |value: &T| match value { T { at: _, what: _, usual: _ } => () }; }
    { use wavetank::import::account::Fact as T; let _ = |value: &T| match value { T { server: _, at_us: _, file: _, at: _, what: _ } => () }; let _ = T::leader; }
    { use wavetank::import::account::File as T; let _ = |value: &T| match value { T { name: _, system: _, facts: _, left_out: _, damage: _ } => () }; }
    { use wavetank::import::account::Kind as T; let _ = |value: &T| match value { T::Data { .. } | T::Configuration { .. } | T::Noop { .. } => () }; }
    { use wavetank::import::account::Last as T; let _ = |value: &T| match value { T { index: _, term: _ } => () }; let _ = T::is_up_to_date; }
    { use wavetank::import::account::Leader as T; let _ = |value: &T| match value { T { server: _, fact: _, by_votes: _ } => () }; }
    { use wavetank::import::account::LeftOut as T; let _ = |value: &T| match value { T { what: _, count: _ } => () }; }
    { use wavetank::import::account::Message as T; let _ = |value: &T| match value { T { kind: _, from: _, to: _, term: _, index: _, log_term: _, commit: _, entries: _, reject: _ } => () }; }
    { use wavetank::import::account::Named as T; let _ = |value: &T| match value { T { name: _, id: _ } => () }; }
    { use wavetank::import::account::Role as T; let _ = |value: &T| match value { T::Follower { .. } | T::PreCandidate { .. } | T::Candidate { .. } | T::Leader { .. } => () }; }
    { use wavetank::import::account::Server; }
    { use wavetank::import::account::Shift as T; let _ = |value: &T| match value { T { server: _, by_us: _ } => () }; }
    { use wavetank::import::account::System as T; let _ = |value: &T| match value { T::Ovsdb { .. } | T::EtcdWal { .. } | T::EtcdLog { .. } | T::EtcdTrace { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::PySyncObj { .. } | T::Hashicorp { .. } | T::Shiviz { .. } | T::Tester { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } => () }; let _ = T::name; let _ = T::file; let _ = T::is_a_log; let _ = T::tells_logs; let _ = T::tells_terms; }
    { use wavetank::import::account::What as T; let _ = |value: &T| match value { T::Started { .. } | T::Crashed { .. } | T::Partition { groups: _ } | T::Remark { text: _ } | T::Term { term: _ } | T::Role { role: _, term: _ } | T::Vote { term: _, candidate: _, logs: _ } | T::PreVote { term: _, candidate: _, granted: _ } | T::Refused { term: _, candidate: _ } | T::Follows { term: _, leader: _ } | T::Snapshot { last: _ } | T::Entry { last: _, kind: _, content: _ } | T::LogEnd { index: _ } | T::Commit { index: _ } | T::Voters { voters: _ } | T::Transfer { to: _ } | T::Left { .. } | T::Sent { message: _ } | T::Received { message: _ } | T::Event { text: _, clock: _ } => () }; }
    { use wavetank::import::account; }
    { use wavetank::import::cluster_log::ClockCorrection as T; let _ = |value: &T| match value { T { server: _, by_us: _ } => () }; }
    { use wavetank::import::cluster_log::FileDamage as T; let _ = |value: &T| match value { T { at: _, what: _, usual: _ } => () }; }
    { use wavetank::import::cluster_log::ImportedClusterLog as T; let _ = |value: &T| match value { T { system: _, cluster: _, files: _, servers: _, clocks: _, facts: _ } => () }; let _ = T::name; let _ = T::limit; let _ = T::place; let _ = T::system_of; let _ = T::leaders; }
    { use wavetank::import::cluster_log::ImportedEntryKind as T; let _ = |value: &T| match value { T::Data { .. } | T::Configuration { .. } | T::Noop { .. } => () }; }
    { use wavetank::import::cluster_log::ImportedFile as T; let _ = |value: &T| match value { T { name: _, system: _, facts: _, left_out: _, damage: _ } => () }; }
    { use wavetank::import::cluster_log::ImportedLeader as T; let _ = |value: &T| match value { T { server: _, fact: _, by_votes: _ } => () }; }
    { use wavetank::import::cluster_log::ImportedLogFormat as T; let _ = |value: &T| match value { T::Ovsdb { .. } | T::EtcdWal { .. } | T::EtcdLog { .. } | T::EtcdTrace { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::PySyncObj { .. } | T::Hashicorp { .. } | T::Shiviz { .. } | T::Tester { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } => () }; let _ = T::is_a_log; let _ = T::tells_logs; let _ = T::tells_terms; let _ = T::name; let _ = T::file; let _ = T::records_disk_state; let _ = T::reports_log_positions; let _ = T::reports_terms; }
    { use wavetank::import::cluster_log::ImportedMessage as T; let _ = |value: &T| match value { T { kind: _, from: _, to: _, term: _, index: _, log_term: _, commit: _, entries: _, reject: _ } => () }; }
    { use wavetank::import::cluster_log::ImportedRole as T; let _ = |value: &T| match value { T::Follower { .. } | T::PreCandidate { .. } | T::Candidate { .. } | T::Leader { .. } => () }; }
    { use wavetank::import::cluster_log::IndexAndTerm as T; let _ = |value: &T| match value { T { index: _, term: _ } => () }; let _ = T::is_up_to_date; }
    { use wavetank::import::cluster_log::LogFact as T; let _ = |value: &T| match value { T { server: _, at_us: _, file: _, at: _, what: _ } => () }; let _ = T::leader; }
    { use wavetank::import::cluster_log::LogFactKind as T; let _ = |value: &T| match value { T::Started { .. } | T::Crashed { .. } | T::Partition { groups: _ } | T::Remark { text: _ } | T::Term { term: _ } | T::Role { role: _, term: _ } | T::Vote { term: _, candidate: _, logs: _ } | T::PreVote { term: _, candidate: _, granted: _ } | T::Refused { term: _, candidate: _ } | T::Follows { term: _, leader: _ } | T::Snapshot { last: _ } | T::Entry { last: _, kind: _, content: _ } | T::LogEnd { index: _ } | T::Commit { index: _ } | T::Voters { voters: _ } | T::Transfer { to: _ } | T::Left { .. } | T::Sent { message: _ } | T::Received { message: _ } | T::Event { text: _, clock: _ } => () }; }
    { use wavetank::import::cluster_log::ServerIdentity as T; let _ = |value: &T| match value { T { name: _, id: _ } => () }; }
    { use wavetank::import::cluster_log::ServerIndex; }
    { use wavetank::import::cluster_log::SkippedInputCount as T; let _ = |value: &T| match value { T { what: _, count: _ } => () }; }
    { use wavetank::import::cluster_log; }
    { use wavetank::import::diagram::Arrow as T; let _ = |value: &T| match value { T { from: _, certain: _ } => () }; }
    { use wavetank::import::diagram::ImportedDiagramEvent as T; let _ = |value: &T| match value { T { fact: _, server: _, label: _, sentence: _, place: _, left_out: _, arrows: _ } => () }; }
    { use wavetank::import::diagram::ImportedMessageArrow as T; let _ = |value: &T| match value { T { from: _, certain: _ } => () }; }
    { use wavetank::import::diagram::POINTS_MAX; }
    { use wavetank::import::diagram::Point as T; let _ = |value: &T| match value { T { fact: _, server: _, label: _, sentence: _, place: _, left_out: _, arrows: _ } => () }; }
    { use wavetank::import::diagram; }
    { use wavetank::import::history::Account as T; let _ = |value: &T| match value { T { history: _, clients: _, places: _, annotations: _, remarks: _ } => () }; let _ = T::of; let _ = T::client; let _ = T::sentence; let _ = T::told; }
    { use wavetank::import::history::Annotation as T; let _ = |value: &T| match value { T { from_us: _, to_us: _, text: _ } => () }; }
    { use wavetank::import::history::ImportedHistory as T; let _ = |value: &T| match value { T { history: _, clients: _, places: _, annotations: _, remarks: _ } => () }; let _ = T::of; let _ = T::client; let _ = T::sentence; let _ = T::describe; let _ = T::told; }
    { use wavetank::import::history::TimeIntervalNote as T; let _ = |value: &T| match value { T { from_us: _, to_us: _, text: _ } => () }; }
    { use wavetank::import::history::UNANSWERED; }
    { use wavetank::import::history; }
    { use wavetank::import::view::ClusterLogView as T; let _ = |value: &T| match value { T { title: _, servers: _, files: _, notes: _, steps: _, diagram: _, is_raft: _, verdicts: _, goal: _ } => () }; let _ = T::of; let _ = T::with_goal; }
    { use wavetank::import::view::Found as T; let _ = |value: &T| match value { T { sentence: _, step: _ } => () }; }
    { use wavetank::import::view::GoalSearchResultView as T; let _ = |value: &T| match value { T { sentence: _, step: _ } => () }; }
    { use wavetank::import::view::ImportedKeyEventView as T; let _ = |value: &T| match value { T { fact: _, at_us: _, server: _, sentence: _, place: _, violates: _, starts: _, left_out: _, changed: _ } => () }; }
    { use wavetank::import::view::ImportedServerView as T; let _ = |value: &T| match value { T { standing: _, entries: _, down: _, group: _, .. } => () }; let _ = T::place; }
    { use wavetank::import::view::Judged as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, step: _ } => () }; }
    { use wavetank::import::view::PropertyVerdictView as T; let _ = |value: &T| match value { T { question: _, verdict: _, sentence: _, step: _ } => () }; }
    { use wavetank::import::view::Row as T; let _ = |value: &T| match value { T { standing: _, entries: _, down: _, group: _, .. } => () }; let _ = T::place; }
    { use wavetank::import::view::Step as T; let _ = |value: &T| match value { T { fact: _, at_us: _, server: _, sentence: _, place: _, violates: _, starts: _, left_out: _, changed: _ } => () }; }
    { use wavetank::import::view::View as T; let _ = |value: &T| match value { T { title: _, servers: _, files: _, notes: _, steps: _, diagram: _, is_raft: _, verdicts: _, goal: _ } => () }; let _ = T::of; let _ = T::with_goal; }
    { use wavetank::import::view::goal_names; }
    { use wavetank::import::view; }
    { use wavetank::import; }
    { use wavetank::js::args::Beginning as T; let _ = |value: &T| match value { T { setup: _, start: _ } => () }; }
    { use wavetank::js::args::RunArguments as T; let _ = |value: &T| match value { T { setup: _, start: _ } => () }; }
    { use wavetank::js::args; }
    { use wavetank::js::reach::ReachabilityResult as T; let _ = |value: &T| match value { T { recording: _, steps: _, objections: _, sentence: _ } => () }; }
    { use wavetank::js::reach::Reached as T; let _ = |value: &T| match value { T { recording: _, steps: _, objections: _, sentence: _ } => () }; }
    { use wavetank::js::reach; }
    { use wavetank::js; }
    { use wavetank::kv::Applied as T; let _ = |value: &T| match value { T { output: _, carried_out: _ } => () }; }
    { use wavetank::kv::ClientSession as T; let _ = |value: &T| match value { T { serial: _, output: _, used: _, life: _, ended: _ } => () }; }
    { use wavetank::kv::Command as T; let _ = |value: &T| match value { T { client: _, serial: _, session: _, op: _ } => () }; let _ = T::encode; let _ = T::decode; }
    { use wavetank::kv::KvApplyResult as T; let _ = |value: &T| match value { T { output: _, carried_out: _ } => () }; }
    { use wavetank::kv::KvCommand as T; let _ = |value: &T| match value { T { client: _, serial: _, session: _, op: _ } => () }; let _ = T::encode; let _ = T::decode; }
    { use wavetank::kv::KvOutput as T; let _ = |value: &T| match value { T::Done { .. } | T::Value(_) | T::Cas { swapped: _, was: _ } | T::NoSession { .. } | T::Outdated { .. } => () }; let _ = T::in_sentence; }
    { use wavetank::kv::KvStore as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::get; let _ = T::iter; let _ = T::submitted; let _ = T::sessions; let _ = T::encode; let _ = T::decode; let _ = T::without_sessions; let _ = T::apply; let _ = T::carry_out; }
    { use wavetank::kv::Op as T; let _ = |value: &T| match value { T::Put { key: _, value: _ } | T::Get { key: _ } | T::Delete { key: _ } | T::Append { key: _, value: _ } | T::Cas { key: _, expect: _, value: _ } | T::Set { value: _ } | T::Submit { text: _ } | T::Increment { key: _ } | T::Register { life: _ } => () }; let _ = T::key; let _ = T::as_typed; let _ = T::is_placeholder; let _ = T::in_sentence; }
    { use wavetank::kv::Op as T; let _ = |value: &T| match value { T::Put { key: _, value: _ } | T::Get { key: _ } | T::Delete { key: _ } | T::Append { key: _, value: _ } | T::Cas { key: _, expect: _, value: _ } | T::Set { value: _ } | T::Submit { text: _ } | T::Increment { key: _ } | T::Register { life: _ } => () }; let _ = T::key; let _ = T::in_sentence; }
    { use wavetank::kv::Output as T; let _ = |value: &T| match value { T::Done { .. } | T::Value(_) | T::Cas { swapped: _, was: _ } | T::NoSession { .. } | T::Outdated { .. } => () }; let _ = T::in_sentence; }
    { use wavetank::kv::Output as T; let _ = |value: &T| match value { T::Done { .. } | T::Value(_) | T::Cas { swapped: _, was: _ } | T::NoSession { .. } | T::Outdated { .. } => () }; }
    { use wavetank::kv::Session as T; let _ = |value: &T| match value { T { serial: _, output: _, used: _, life: _, ended: _ } => () }; }
    { use wavetank::kv::Store as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::get; let _ = T::iter; let _ = T::submitted; let _ = T::sessions; let _ = T::encode; let _ = T::decode; let _ = T::without_sessions; let _ = T::apply; let _ = T::carry_out; }
    { use wavetank::kv::TEXT_MAX; }
    { use wavetank::kv; }
    { use wavetank::layout::diagram::Axis as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::extent; let _ = T::width; let _ = T::x; let _ = T::us; }
    { use wavetank::layout::diagram::BAND_MIN; }
    { use wavetank::layout::diagram::BAND_PX; }
    { use wavetank::layout::diagram::Band as T; let _ = |value: &T| match value { T { first: _, end: _, from_us: _, to_us: _ } => () }; let _ = T::count; }
    { use wavetank::layout::diagram::CausalCone as T; let _ = |value: &T| match value { T { of: _, relation: _, past: _, future: _, .. } => () }; let _ = T::contains; let _ = T::is_past; let _ = T::is_future; let _ = T::has_line; }
    { use wavetank::layout::diagram::CausalRelation as T; let _ = |value: &T| match value { T::HappenedBefore { .. } | T::Causes { .. } => () }; }
    { use wavetank::layout::diagram::Colour as T; let _ = |value: &T| match value { T::Term(_) | T::OnTerm(_) | T::Ink { .. } | T::Soft { .. } | T::Faint { .. } | T::Accent { .. } | T::Good { .. } | T::Bad { .. } | T::Warn { .. } | T::Ground { .. } => () }; let _ = T::of; }
    { use wavetank::layout::diagram::Cone as T; let _ = |value: &T| match value { T { of: _, relation: _, past: _, future: _, .. } => () }; let _ = T::contains; let _ = T::is_past; let _ = T::is_future; let _ = T::has_line; }
    { use wavetank::layout::diagram::Dash; }
    { use wavetank::layout::diagram::DashPattern; }
    { use wavetank::layout::diagram::DeliveryOutcome as T; let _ = |value: &T| match value { T::Received(_) | T::Lost(_, _) | T::OnWay { .. } => () }; let _ = T::place; }
    { use wavetank::layout::diagram::Diagram as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::cone; let _ = T::new; let _ = T::by_steps; let _ = T::events; let _ = T::rows; let _ = T::points; let _ = T::on_row; let _ = T::lines; let _ = T::line; let _ = T::spans; let _ = T::place; let _ = T::stretch_us; let _ = T::places_within; let _ = T::lines_within; }
    { use wavetank::layout::diagram::DiagramColour as T; let _ = |value: &T| match value { T::Term(_) | T::OnTerm(_) | T::Ink { .. } | T::Soft { .. } | T::Faint { .. } | T::Accent { .. } | T::Good { .. } | T::Bad { .. } | T::Warn { .. } | T::Ground { .. } => () }; let _ = T::of; }
    { use wavetank::layout::diagram::DiagramDrawList as T; let _ = |value: &T| match value { T { strokes: _, marks: _, folds: _, words: _, names: _ } => () }; }
    { use wavetank::layout::diagram::DiagramEventPoint as T; let _ = |value: &T| match value { T { row: _, takes_part: _, at_us: _, kind: _, term: _, commit: _ } => () }; }
    { use wavetank::layout::diagram::DiagramHighlight as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of_cone; let _ = T::of_follow; }
    { use wavetank::layout::diagram::DiagramHit as T; let _ = |value: &T| match value { T::Event(_) | T::Line(_) | T::Band(_) => () }; }
    { use wavetank::layout::diagram::DiagramLabel as T; let _ = |value: &T| match value { T { x: _, y: _, starts: _, bold: _, size: _, colour: _, text: _ } => () }; }
    { use wavetank::layout::diagram::DiagramMarkerShape as T; let _ = |value: &T| match value { T::Disc { .. } | T::Triangle { .. } | T::Square { .. } | T::Diamond { .. } | T::Ring { .. } | T::Cross { .. } | T::Bars { .. } | T::Check { .. } | T::Badge { .. } => () }; }
    { use wavetank::layout::diagram::DiagramMarkerStyle as T; let _ = |value: &T| match value { T { layer: _, faded: _, shape: _, colour: _, filled: _, tenths: _ } => () }; }
    { use wavetank::layout::diagram::DiagramMessageLine as T; let _ = |value: &T| match value { T { message: _, from: _, to: _, kind: _, reply: _, agrees: _, term: _, start_us: _, end_us: _, sent_by: _, end: _, waits: _, held: _ } => () }; }
    { use wavetank::layout::diagram::DiagramRow as T; let _ = |value: &T| match value { T::Client(_) | T::Server(_) | T::Hand { .. } => () }; }
    { use wavetank::layout::diagram::DiagramViewport as T; let _ = |value: &T| match value { T { diagram: _, .. } => () }; let _ = T::look_as; let _ = T::new; let _ = T::bands; let _ = T::is_folded; let _ = T::hidden_in; let _ = T::scale; let _ = T::size; let _ = T::x; let _ = T::us; let _ = T::y; let _ = T::at; let _ = T::ends; let _ = T::band_edges; let _ = T::places; let _ = T::lines; let _ = T::folded_in_sight; let _ = T::is_hidden; let _ = T::hit; let _ = T::resize; let _ = T::fit; let _ = T::pan; let _ = T::zoom; let _ = T::reveal; let _ = T::align_with; let _ = T::sees_end; let _ = T::go_to_end; let _ = T::show; let _ = T::fold; let _ = T::fold_all; }
    { use wavetank::layout::diagram::EVENTS_MAX; }
    { use wavetank::layout::diagram::End as T; let _ = |value: &T| match value { T::Received(_) | T::Lost(_, _) | T::OnWay { .. } => () }; let _ = T::place; }
    { use wavetank::layout::diagram::EntryLifecycle as T; let _ = |value: &T| match value { T { index: _, term: _, steps: _, more: _, messages: _ } => () }; }
    { use wavetank::layout::diagram::EntryLifecycleEvent as T; let _ = |value: &T| match value { T { place: _, event: _, at_us: _, who: _, kind: _, message: _ } => () }; }
    { use wavetank::layout::diagram::EntryLifecycleEventKind as T; let _ = |value: &T| match value { T::Asked { .. } | T::Appended { .. } | T::Sent { .. } | T::Lost { .. } | T::Stored { .. } | T::Known { .. } | T::Durable { .. } | T::Covered { .. } | T::Committed { .. } | T::Applied { .. } | T::Gone { .. } | T::Answered { .. } | T::Heard { .. } => () }; }
    { use wavetank::layout::diagram::EventPointKind as T; let _ = |value: &T| match value { T::Timer { .. } | T::Delivery { .. } | T::Write { .. } | T::Action { .. } | T::Client { .. } | T::Lost { .. } | T::Waits { .. } => () }; }
    { use wavetank::layout::diagram::Fold as T; let _ = |value: &T| match value { T { left: _, right: _, text: _ } => () }; }
    { use wavetank::layout::diagram::FoldedTimeAxis as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::extent; let _ = T::width; let _ = T::x; let _ = T::us; }
    { use wavetank::layout::diagram::Follow as T; let _ = |value: &T| match value { T { index: _, term: _, steps: _, more: _, messages: _ } => () }; }
    { use wavetank::layout::diagram::GUTTER_PX; }
    { use wavetank::layout::diagram::Hit as T; let _ = |value: &T| match value { T::Event(_) | T::Line(_) | T::Band(_) => () }; }
    { use wavetank::layout::diagram::IdlePeriod as T; let _ = |value: &T| match value { T { first: _, end: _, from_us: _, to_us: _ } => () }; let _ = T::count; }
    { use wavetank::layout::diagram::IdlePeriodPlaceholder as T; let _ = |value: &T| match value { T { left: _, right: _, text: _ } => () }; }
    { use wavetank::layout::diagram::Light as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of_cone; let _ = T::of_follow; }
    { use wavetank::layout::diagram::Line as T; let _ = |value: &T| match value { T { message: _, from: _, to: _, kind: _, reply: _, agrees: _, term: _, start_us: _, end_us: _, sent_by: _, end: _, waits: _, held: _ } => () }; }
    { use wavetank::layout::diagram::MarkLook as T; let _ = |value: &T| match value { T { layer: _, faded: _, shape: _, colour: _, filled: _, tenths: _ } => () }; }
    { use wavetank::layout::diagram::MessageKind as T; let _ = |value: &T| match value { T::Heartbeat { .. } | T::Append { .. } | T::Vote { .. } | T::PreVote { .. } | T::Snapshot { .. } | T::TimeoutNow { .. } | T::ReadIndex { .. } | T::Client { .. } | T::Unknown { .. } => () }; let _ = T::ALL; let _ = T::letter; let _ = T::name; }
    { use wavetank::layout::diagram::MessageLineKind as T; let _ = |value: &T| match value { T::Heartbeat { .. } | T::Append { .. } | T::Vote { .. } | T::PreVote { .. } | T::Snapshot { .. } | T::TimeoutNow { .. } | T::ReadIndex { .. } | T::Client { .. } | T::Unknown { .. } => () }; let _ = T::ALL; let _ = T::letter; let _ = T::name; }
    { use wavetank::layout::diagram::Picture as T; let _ = |value: &T| match value { T { strokes: _, marks: _, folds: _, words: _, names: _ } => () }; }
    { use wavetank::layout::diagram::Point as T; let _ = |value: &T| match value { T { row: _, takes_part: _, at_us: _, kind: _, term: _, commit: _ } => () }; }
    { use wavetank::layout::diagram::PointKind as T; let _ = |value: &T| match value { T::Timer { .. } | T::Delivery { .. } | T::Write { .. } | T::Action { .. } | T::Client { .. } | T::Lost { .. } | T::Waits { .. } => () }; }
    { use wavetank::layout::diagram::Relation as T; let _ = |value: &T| match value { T::HappenedBefore { .. } | T::Causes { .. } => () }; }
    { use wavetank::layout::diagram::RoleSpan as T; let _ = |value: &T| match value { T { row: _, from_us: _, to_us: _, up: _, paused: _, role: _, term: _, since: _ } => () }; let _ = T::label; }
    { use wavetank::layout::diagram::Row as T; let _ = |value: &T| match value { T::Client(_) | T::Server(_) | T::Hand { .. } => () }; }
    { use wavetank::layout::diagram::SCALE_MAX; }
    { use wavetank::layout::diagram::STEPS_MAX; }
    { use wavetank::layout::diagram::Shape as T; let _ = |value: &T| match value { T::Disc { .. } | T::Triangle { .. } | T::Square { .. } | T::Diamond { .. } | T::Ring { .. } | T::Cross { .. } | T::Bars { .. } | T::Check { .. } | T::Badge { .. } => () }; }
    { use wavetank::layout::diagram::Sheet as T; let _ = |value: &T| match value { T { diagram: _, .. } => () }; let _ = T::new; let _ = T::bands; let _ = T::is_folded; let _ = T::hidden_in; let _ = T::scale; let _ = T::size; let _ = T::x; let _ = T::us; let _ = T::y; let _ = T::at; let _ = T::ends; let _ = T::band_edges; let _ = T::places; let _ = T::lines; let _ = T::folded_in_sight; let _ = T::is_hidden; let _ = T::hit; let _ = T::resize; let _ = T::fit; let _ = T::pan; let _ = T::zoom; let _ = T::reveal; let _ = T::look_as; let _ = T::sees_end; let _ = T::go_to_end; let _ = T::show; let _ = T::fold; let _ = T::fold_all; }
    { use wavetank::layout::diagram::SpaceTimeDiagram as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::cone; let _ = T::new; let _ = T::by_steps; let _ = T::events; let _ = T::rows; let _ = T::points; let _ = T::on_row; let _ = T::lines; let _ = T::line; let _ = T::spans; let _ = T::place; let _ = T::stretch_us; let _ = T::places_within; let _ = T::lines_within; }
    { use wavetank::layout::diagram::Span as T; let _ = |value: &T| match value { T { row: _, from_us: _, to_us: _, up: _, paused: _, role: _, term: _, since: _ } => () }; let _ = T::label; }
    { use wavetank::layout::diagram::Step as T; let _ = |value: &T| match value { T { place: _, event: _, at_us: _, who: _, kind: _, message: _ } => () }; }
    { use wavetank::layout::diagram::StepKind as T; let _ = |value: &T| match value { T::Asked { .. } | T::Appended { .. } | T::Sent { .. } | T::Lost { .. } | T::Stored { .. } | T::Known { .. } | T::Durable { .. } | T::Covered { .. } | T::Committed { .. } | T::Applied { .. } | T::Gone { .. } | T::Answered { .. } | T::Heard { .. } => () }; }
    { use wavetank::layout::diagram::StrokeLook as T; let _ = |value: &T| match value { T { layer: _, faded: _, colour: _, tenths: _, dash: _ } => () }; }
    { use wavetank::layout::diagram::StrokeStyle as T; let _ = |value: &T| match value { T { layer: _, faded: _, colour: _, tenths: _, dash: _ } => () }; }
    { use wavetank::layout::diagram::TOP_PX; }
    { use wavetank::layout::diagram::Words as T; let _ = |value: &T| match value { T { x: _, y: _, starts: _, bold: _, size: _, colour: _, text: _ } => () }; }
    { use wavetank::layout::diagram; }
    { use wavetank::layout::history::AnnotatedHistoryInterval as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, words: _ } => () }; }
    { use wavetank::layout::history::Band as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, words: _ } => () }; }
    { use wavetank::layout::history::Bar as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, look: _, words: _, about: _ } => () }; }
    { use wavetank::layout::history::ClientHistoryDiagram as T; let _ = |value: &T| match value { T { width: _, height: _, title: _, reason: _, notes: _, top: _, names: _, bars: _, points: _, bands: _, ticks: _ } => () }; let _ = T::stuck_at; }
    { use wavetank::layout::history::LinearizationPoint as T; let _ = |value: &T| match value { T { x: _, y: _, number: _ } => () }; }
    { use wavetank::layout::history::Look as T; let _ = |value: &T| match value { T::Returned { .. } | T::Open { .. } | T::Nowhere { .. } | T::Stuck { .. } => () }; }
    { use wavetank::layout::history::OPERATIONS_MAX; }
    { use wavetank::layout::history::OperationBar as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, look: _, words: _, about: _ } => () }; }
    { use wavetank::layout::history::OperationBarStatus as T; let _ = |value: &T| match value { T::Returned { .. } | T::Open { .. } | T::Nowhere { .. } | T::Stuck { .. } => () }; }
    { use wavetank::layout::history::Picture as T; let _ = |value: &T| match value { T { width: _, height: _, title: _, reason: _, notes: _, top: _, names: _, bars: _, points: _, bands: _, ticks: _ } => () }; let _ = T::stuck_at; }
    { use wavetank::layout::history::Point as T; let _ = |value: &T| match value { T { x: _, y: _, number: _ } => () }; }
    { use wavetank::layout::history; }
    { use wavetank::layout::tape::Measure as T; let _ = |value: &T| match value { T::Time { .. } | T::Events { .. } => () }; let _ = T::span_min; let _ = T::span_usual; }
    { use wavetank::layout::tape::Picture as T; let _ = |value: &T| match value { T { lanes: _, cuts: _, configurations: _, marks: _ } => () }; let _ = T::of; let _ = T::shapes; }
    { use wavetank::layout::tape::Spot as T; let _ = |value: &T| match value { T { x: _, mark: _, merged: _ } => () }; }
    { use wavetank::layout::tape::Stretch; }
    { use wavetank::layout::tape::Tick as T; let _ = |value: &T| match value { T { x: _, label: _ } => () }; }
    { use wavetank::layout::tape::Window as T; let _ = |value: &T| match value { T { measure: _, from: _, span: _, width: _ } => () }; let _ = T::whole; let _ = T::fitted; let _ = T::x; let _ = T::place; let _ = T::to; let _ = T::zoomed; let _ = T::moved; let _ = T::showing; let _ = T::ticks; }
    { use wavetank::layout::tape::at; }
    { use wavetank::layout::tape; }
    { use wavetank::layout::term_history::AxisTick as T; let _ = |value: &T| match value { T { x: _, label: _ } => () }; }
    { use wavetank::layout::term_history::PositionedEventMarker as T; let _ = |value: &T| match value { T { x: _, mark: _, merged: _ } => () }; }
    { use wavetank::layout::term_history::TermHistoryAxisUnit as T; let _ = |value: &T| match value { T::Time { .. } | T::Events { .. } => () }; let _ = T::span_min; let _ = T::span_usual; }
    { use wavetank::layout::term_history::TermHistoryLayout as T; let _ = |value: &T| match value { T { lanes: _, cuts: _, configurations: _, marks: _ } => () }; let _ = T::of; let _ = T::shapes; }
    { use wavetank::layout::term_history::TermHistorySegment; }
    { use wavetank::layout::term_history::VisibleAxisRange as T; let _ = |value: &T| match value { T { measure: _, from: _, span: _, width: _ } => () }; let _ = T::whole; let _ = T::fitted; let _ = T::x; let _ = T::place; let _ = T::to; let _ = T::zoomed; let _ = T::moved; let _ = T::showing; let _ = T::ticks; }
    { use wavetank::layout::term_history::at; }
    { use wavetank::layout::term_history; }
    { use wavetank::layout; }
    { use wavetank::learn::author::Aim as T; let _ = |value: &T| match value { T { goal: _, text: _ } => () }; }
    { use wavetank::learn::author::Draft as T; let _ = |value: &T| match value { T { title: _, task: _, turn: _, solution: _, goals: _, hint: _, wrong: _, reply: _, end: _, challenge: _ } => () }; let _ = T::has; let _ = T::next; let _ = T::goes_on; let _ = T::proposals; let _ = T::gestures; let _ = T::written; let _ = T::quest; let _ = T::take_shorter; }
    { use wavetank::learn::author::Part as T; let _ = |value: &T| match value { T::Turn { .. } | T::Solution { .. } | T::Goals { .. } | T::Title { .. } | T::Task { .. } | T::Hint { .. } | T::Reply { .. } => () }; let _ = T::ALL; let _ = T::is_optional; }
    { use wavetank::learn::author::Proposal as T; let _ = |value: &T| match value { T { goal: _, text: _ } => () }; }
    { use wavetank::learn::author; }
    { use wavetank::learn::broken::Broken as T; let _ = |value: &T| match value { T { rule: _, falls: _, variant: _, besides: _, options: _, comes: _ } => () }; let _ = T::name; let _ = T::story; }
    { use wavetank::learn::broken::TABLE; }
    { use wavetank::learn::broken; }
    { use wavetank::learn::broken_rules::BrokenRuleDemo as T; let _ = |value: &T| match value { T { rule: _, falls: _, variant: _, besides: _, options: _, comes: _ } => () }; let _ = T::name; let _ = T::story; }
    { use wavetank::learn::broken_rules::TABLE; }
    { use wavetank::learn::broken_rules; }
    { use wavetank::learn::custom_lesson_ids::OWN; }
    { use wavetank::learn::custom_lesson_ids; }
    { use wavetank::learn::figure2::Excerpt as T; let _ = |value: &T| match value { T { line: _, lines: _ } => () }; }
    { use wavetank::learn::figure2::PARTS; }
    { use wavetank::learn::figure2::RaftSourceExcerpt as T; let _ = |value: &T| match value { T { line: _, lines: _ } => () }; }
    { use wavetank::learn::figure2::SOURCES; }
    { use wavetank::learn::figure2; }
    { use wavetank::learn::grade::Assignment as T; let _ = |value: &T| match value { T { questions: _, .. } => () }; let _ = T::new; let _ = T::presented; let _ = T::presentation; let _ = T::fits; let _ = T::points; let _ = T::tasks; let _ = T::grade; let _ = T::right; let _ = T::items; }
    { use wavetank::learn::grade::Assignment as T; let _ = |value: &T| match value { T { questions: _, .. } => () }; let _ = T::new; let _ = T::tasks; let _ = T::grade; let _ = T::right; let _ = T::items; }
    { use wavetank::learn::grade::AssignmentGrader as T; let _ = |value: &T| match value { T { questions: _, .. } => () }; let _ = T::new; let _ = T::presented; let _ = T::presentation; let _ = T::fits; let _ = T::points; let _ = T::tasks; let _ = T::grade; let _ = T::right; let _ = T::items; }
    { use wavetank::learn::grade::Grade as T; let _ = |value: &T| match value { T { answers: _, tasks: _ } => () }; }
    { use wavetank::learn::grade::Item as T; let _ = |value: &T| match value { T { step: _, answered: _, right: _, favourite: _, tells: _ } => () }; }
    { use wavetank::learn::grade::Outcome as T; let _ = |value: &T| match value { T::Reached { .. } | T::Missing { .. } | T::Elsewhere { .. } | T::OtherRules { .. } | T::OtherTools { .. } | T::NotReached { .. } | T::Broken { why: _ } => () }; }
    { use wavetank::learn::grade::QuizQuestionStatistics as T; let _ = |value: &T| match value { T { step: _, answered: _, right: _, favourite: _, tells: _ } => () }; }
    { use wavetank::learn::grade::StudentGrade as T; let _ = |value: &T| match value { T { answers: _, tasks: _ } => () }; }
    { use wavetank::learn::grade::TaskGradingOutcome as T; let _ = |value: &T| match value { T::Reached { .. } | T::Missing { .. } | T::Elsewhere { .. } | T::OtherRules { .. } | T::OtherTools { .. } | T::NotReached { .. } | T::Broken { why: _ } => () }; }
    { use wavetank::learn::grade; }
    { use wavetank::learn::lesson::AnswerChoice as T; let _ = |value: &T| match value { T { line: _, text: _, right: _, reply: _ } => () }; }
    { use wavetank::learn::lesson::AnswerKind as T; let _ = |value: &T| match value { T::One { .. } | T::Several { .. } | T::Number(_) | _ => () }; let _ = T::has; let _ = T::text; }
    { use wavetank::learn::lesson::Attempt as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::follow; let _ = T::watch; let _ = T::solution; let _ = T::first_event; let _ = T::actions; let _ = T::stuck; }
    { use wavetank::learn::lesson::Cause as T; let _ = |value: &T| match value { T::Timeout(_) | T::Command(_) | T::Message(_, _) => () }; }
    { use wavetank::learn::lesson::Choice as T; let _ = |value: &T| match value { T { line: _, text: _, right: _, reply: _ } => () }; }
    { use wavetank::learn::lesson::ChoiceCorrectnessRule as T; let _ = |value: &T| match value { T::Stated(_) | T::If(_) => () }; }
    { use wavetank::learn::lesson::Control as T; let _ = |value: &T| match value { T { label: _, range: _, plays: _, .. } => () }; let _ = T::first_value; let _ = T::actions; }
    { use wavetank::learn::lesson::EVENTS; }
    { use wavetank::learn::lesson::Evidence as T; let _ = |value: &T| match value { T { title: _, run: _, from: _ } => () }; }
    { use wavetank::learn::lesson::ExperimentLessonStep as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::experiment; let _ = T::has_same_block; let _ = T::solution; let _ = T::is_reached_by; let _ = T::focus; }
    { use wavetank::learn::lesson::FewestMoves as T; let _ = |value: &T| match value { T { gestures: _, proven: _ } => () }; }
    { use wavetank::learn::lesson::Flaw as T; let _ = |value: &T| match value { T { line: _, what: _ } => () }; let _ = T::sentence; }
    { use wavetank::learn::lesson::Foul as T; let _ = |value: &T| match value { T::Rules { .. } | T::Tools { .. } => () }; }
    { use wavetank::learn::lesson::GeneratedQuizQuestion as T; let _ = |value: &T| match value { T { lesson: _, evidence: _ } => () }; }
    { use wavetank::learn::lesson::GoalTracker as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::gestures; let _ = T::new; let _ = T::holds; let _ = T::reached; let _ = T::moves; let _ = T::is_of; let _ = T::follow; }
    { use wavetank::learn::lesson::HIDDEN; }
    { use wavetank::learn::lesson::Hand as T; let _ = |value: &T| match value { T::Deliver { .. } | T::Drop { .. } | T::Hold { .. } | T::Release { .. } => () }; }
    { use wavetank::learn::lesson::Happening as T; let _ = |value: &T| match value { T { cause: _, text: _ } => () }; }
    { use wavetank::learn::lesson::InFlightMessageAction as T; let _ = |value: &T| match value { T::Deliver { .. } | T::Drop { .. } | T::Hold { .. } | T::Release { .. } => () }; }
    { use wavetank::learn::lesson::InlineReferenceTarget as T; let _ = |value: &T| match value { T::Server(_) | T::Link(_, _) | T::Entry(_, _) | T::Rule(_) => () }; }
    { use wavetank::learn::lesson::InlineSpan as T; let _ = |value: &T| match value { T::Plain(_) | T::Strong(_) | T::Code(_) | T::Thing(_, _) => () }; }
    { use wavetank::learn::lesson::LEVEL_MAX; }
    { use wavetank::learn::lesson::LabelledGoal as T; let _ = |value: &T| match value { T { line: _, text: _, goal: _ } => () }; }
    { use wavetank::learn::lesson::LearnerStuckReason as T; let _ = |value: &T| match value { T::Wrong(_) | T::NoMove { .. } | T::TooLong { .. } | T::Lost { .. } | _ => () }; }
    { use wavetank::learn::lesson::LearnerStuckReason as T; let _ = |value: &T| match value { T::Wrong(_) | T::NoMove { .. } | T::TooLong { .. } | _ => () }; }
    { use wavetank::learn::lesson::Lesson as T; let _ = |value: &T| match value { T { title: _, minutes: _, source: _, par: _, steps: _ } => () }; let _ = T::first_task; let _ = T::quest; let _ = T::quest_of; let _ = T::task; let _ = T::opening; }
    { use wavetank::learn::lesson::Lesson as T; let _ = |value: &T| match value { T { title: _, minutes: _, source: _, par: _, steps: _ } => () }; let _ = T::quest; let _ = T::quest_of; let _ = T::task; let _ = T::has_sites; let _ = T::first_task; let _ = T::solution_search; let _ = T::solution_search_of; let _ = T::reading_order; let _ = T::position_of; let _ = T::opening; }
    { use wavetank::learn::lesson::LessonButtonOrSlider as T; let _ = |value: &T| match value { T { label: _, range: _, plays: _, .. } => () }; let _ = T::first_value; let _ = T::actions; }
    { use wavetank::learn::lesson::LessonError as T; let _ = |value: &T| match value { T { line: _, what: _ } => () }; let _ = T::sentence; }
    { use wavetank::learn::lesson::LessonErrors as T; let _ = |value: &T| match value { T { errors: _, .. } => () }; }
    { use wavetank::learn::lesson::LessonImage as T; let _ = |value: &T| match value { T { paragraph: _, address: _, .. } => () }; }
    { use wavetank::learn::lesson::LessonPresentation as T; let _ = |value: &T| match value { T { version: _, students_version: _, is_format_2: _, is_assignment: _, is_tour: _, asks_rule: _, steps: _, .. } => () }; let _ = T::right; let _ = T::plain; let _ = T::progress_name; let _ = T::doubtful_lines; }
    { use wavetank::learn::lesson::LessonPresentation as T; let _ = |value: &T| match value { T { version: _, students_version: _, is_format_2: _, is_assignment: _, is_tour: _, asks_rule: _, steps: _, links: _, .. } => () }; let _ = T::right; let _ = T::plain; let _ = T::progress_name; let _ = T::doubtful_lines; }
    { use wavetank::learn::lesson::LessonScript as T; let _ = |value: &T| match value { T { moves: _, line: _ } => () }; let _ = T::read; let _ = T::perform; }
    { use wavetank::learn::lesson::LessonStartBlock as T; let _ = |value: &T| match value { T { line: _, setup: _, start: _, script: _ } => () }; }
    { use wavetank::learn::lesson::LessonStep as T; let _ = |value: &T| match value { T { line: _, prose: _, opening: _, tools: _, question: _, goals: _, missing: _, hints: _, searchable: _, wrong: _, otherwise: _, solutions: _, wrong_ways: _ } => () }; let _ = T::happen; let _ = T::play_predicted_event; }
    { use wavetank::learn::lesson::LessonTask as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::foul; let _ = T::misses_the_point; let _ = T::begins; let _ = T::disqualification; let _ = T::forbids; let _ = T::succeeds_with_rules_on; let _ = T::play; let _ = T::score; }
    { use wavetank::learn::lesson::MeasureStep as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::experiment; let _ = T::has_same_block; let _ = T::solution; let _ = T::is_reached_by; }
    { use wavetank::learn::lesson::Move as T; let _ = |value: &T| match value { T::Typed(_) | T::Manual(_) | T::Wait(_) | T::Events(_) | T::Until(_) | T::Heartbeat(_) | T::Message(_, _, _) | T::Exchange(_, _) | T::Propose(_, _) | T::At(_, _) | T::Saved(_) => () }; }
    { use wavetank::learn::lesson::NUMBER_MAX; }
    { use wavetank::learn::lesson::Opening as T; let _ = |value: &T| match value { T { line: _, setup: _, start: _, script: _ } => () }; }
    { use wavetank::learn::lesson::OrderingPuzzle as T; let _ = |value: &T| match value { T { lesson: _, events: _, odd: _, orders: _, .. } => () }; let _ = T::judge; let _ = T::said; }
    { use wavetank::learn::lesson::OrderingPuzzleEvent as T; let _ = |value: &T| match value { T { cause: _, text: _ } => () }; }
    { use wavetank::learn::lesson::OrderingPuzzleVerdict as T; let _ = |value: &T| match value { T::Right { .. } | T::Missing(_) | T::Wrong { place: _, instead: _, pair: _ } => () }; }
    { use wavetank::learn::lesson::Par as T; let _ = |value: &T| match value { T { gestures: _, proven: _ } => () }; }
    { use wavetank::learn::lesson::Paragraph; }
    { use wavetank::learn::lesson::Part as T; let _ = |value: &T| match value { T { line: _, text: _, goal: _ } => () }; }
    { use wavetank::learn::lesson::Picture as T; let _ = |value: &T| match value { T { paragraph: _, address: _, .. } => () }; }
    { use wavetank::learn::lesson::PredictionQuestion as T; let _ = |value: &T| match value { T { line: _, text: _, choices: _, because: _, then: _ } => () }; let _ = T::rule; let _ = T::right; }
    { use wavetank::learn::lesson::Presentation as T; let _ = |value: &T| match value { T { version: _, students_version: _, is_format_2: _, is_assignment: _, is_tour: _, asks_rule: _, steps: _, .. } => () }; let _ = T::doubtful_lines; let _ = T::right; let _ = T::plain; let _ = T::progress_name; }
    { use wavetank::learn::lesson::Presentation as T; let _ = |value: &T| match value { T { version: _, students_version: _, is_format_2: _, is_assignment: _, is_tour: _, asks_rule: _, steps: _, .. } => () }; let _ = T::right; let _ = T::plain; let _ = T::progress_name; }
    { use wavetank::learn::lesson::PuzzleEventTrigger as T; let _ = |value: &T| match value { T::Timeout(_) | T::Command(_) | T::Message(_, _) => () }; }
    { use wavetank::learn::lesson::Question as T; let _ = |value: &T| match value { T { line: _, text: _, choices: _, because: _, then: _ } => () }; let _ = T::rule; let _ = T::right; }
    { use wavetank::learn::lesson::Quiz as T; let _ = |value: &T| match value { T { lesson: _, evidence: _ } => () }; }
    { use wavetank::learn::lesson::QuizEvidenceRun as T; let _ = |value: &T| match value { T { title: _, run: _, from: _ } => () }; }
    { use wavetank::learn::lesson::Right as T; let _ = |value: &T| match value { T::Stated(_) | T::If(_) => () }; }
    { use wavetank::learn::lesson::RunDisqualificationReason as T; let _ = |value: &T| match value { T::Rules { .. } | T::Tools { .. } => () }; }
    { use wavetank::learn::lesson::Script as T; let _ = |value: &T| match value { T { moves: _, line: _ } => () }; let _ = T::read; let _ = T::perform; }
    { use wavetank::learn::lesson::ScriptCommand as T; let _ = |value: &T| match value { T::Typed(_) | T::Manual(_) | T::Wait(_) | T::Events(_) | T::Until(_) | T::Heartbeat(_) | T::Message(_, _, _) | T::Exchange(_, _) | T::Propose(_, _) | T::At(_, _) | T::Saved(_) => () }; }
    { use wavetank::learn::lesson::Sorting as T; let _ = |value: &T| match value { T { lesson: _, events: _, odd: _, orders: _, .. } => () }; let _ = T::judge; let _ = T::said; }
    { use wavetank::learn::lesson::Span as T; let _ = |value: &T| match value { T::Plain(_) | T::Strong(_) | T::Code(_) | T::Thing(_, _) => () }; }
    { use wavetank::learn::lesson::Step as T; let _ = |value: &T| match value { T { line: _, prose: _, opening: _, tools: _, question: _, goals: _, missing: _, hints: _, searchable: _, wrong: _, otherwise: _, solutions: _, wrong_ways: _ } => () }; let _ = T::happen; }
    { use wavetank::learn::lesson::StepPresentation as T; let _ = |value: &T| match value { T { layers: _, cells: _, tools: _, controls: _, kept: _, plays: _, answer_kind: _, question_points: _, goal_points: _, pictures: _, .. } => () }; }
    { use wavetank::learn::lesson::StepPresentation as T; let _ = |value: &T| match value { T { layers: _, cells: _, values: _, order: _, tools: _, controls: _, kept: _, plays: _, answer_kind: _, question_points: _, goal_points: _, pictures: _, measure: _, .. } => () }; }
    { use wavetank::learn::lesson::StepPresentation as T; let _ = |value: &T| match value { T { layers: _, cells: _, values: _, order: _, tools: _, controls: _, kept: _, plays: _, answer_kind: _, question_points: _, goal_points: _, pictures: _, measure: _, majorities: _, focus: _, inserted_as: _, .. } => () }; }
    { use wavetank::learn::lesson::StepPresentation as T; let _ = |value: &T| match value { T { layers: _, hides_picture: _, inside: _, cells: _, values: _, order: _, tools: _, controls: _, kept: _, plays: _, answer_kind: _, question_points: _, goal_points: _, pictures: _, measure: _, majorities: _, focus: _, inserted_as: _, blocks: _, ending: _, .. } => () }; }
    { use wavetank::learn::lesson::StepPresentation as T; let _ = |value: &T| match value { T { layers: _, inside: _, cells: _, values: _, order: _, tools: _, controls: _, kept: _, plays: _, answer_kind: _, question_points: _, goal_points: _, pictures: _, measure: _, majorities: _, focus: _, inserted_as: _, blocks: _, .. } => () }; }
    { use wavetank::learn::lesson::Stuck as T; let _ = |value: &T| match value { T::Wrong(_) | T::NoMove { .. } | T::TooLong { .. } | _ => () }; }
    { use wavetank::learn::lesson::TEXT_MAX; }
    { use wavetank::learn::lesson::TOOLS; }
    { use wavetank::learn::lesson::Task as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::begins; let _ = T::foul; let _ = T::forbids; let _ = T::misses_the_point; let _ = T::play; let _ = T::score; }
    { use wavetank::learn::lesson::TaskAttempt as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::follow; let _ = T::watch; let _ = T::solution; let _ = T::first_event; let _ = T::actions; let _ = T::stuck; }
    { use wavetank::learn::lesson::Text; }
    { use wavetank::learn::lesson::Thing as T; let _ = |value: &T| match value { T::Server(_) | T::Link(_, _) | T::Entry(_, _) | T::Rule(_) => () }; }
    { use wavetank::learn::lesson::Verdict as T; let _ = |value: &T| match value { T::Right { .. } | T::Missing(_) | T::Wrong { place: _, instead: _, pair: _ } => () }; }
    { use wavetank::learn::lesson::Watch as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::holds; let _ = T::reached; let _ = T::gestures; let _ = T::is_of; let _ = T::follow; }
    { use wavetank::learn::lesson::all_of; }
    { use wavetank::learn::lesson; }
    { use wavetank::learn::lesson_recorder::DraftLessonGoal as T; let _ = |value: &T| match value { T { goal: _, text: _ } => () }; }
    { use wavetank::learn::lesson_recorder::LessonAuthoringStage as T; let _ = |value: &T| match value { T::Turn { .. } | T::Solution { .. } | T::Goals { .. } | T::Title { .. } | T::Task { .. } | T::Hint { .. } | T::Reply { .. } => () }; let _ = T::ALL; let _ = T::is_optional; }
    { use wavetank::learn::lesson_recorder::LessonDraft as T; let _ = |value: &T| match value { T { title: _, task: _, turn: _, solution: _, goals: _, hint: _, wrong: _, reply: _, end: _, challenge: _ } => () }; let _ = T::goes_on; let _ = T::gestures; let _ = T::written; let _ = T::quest; let _ = T::has; let _ = T::next; let _ = T::continues_from_turn; let _ = T::proposals; let _ = T::solution_moves; let _ = T::to_markdown; let _ = T::search_goal; let _ = T::take_shorter; }
    { use wavetank::learn::lesson_recorder::SuggestedLessonGoal as T; let _ = |value: &T| match value { T { goal: _, text: _ } => () }; }
    { use wavetank::learn::lesson_recorder; }
    { use wavetank::learn::own::OWN; }
    { use wavetank::learn::own; }
    { use wavetank::learn::progress::CourseProgress as T; let _ = |value: &T| match value { T { open: _, lessons: _, asked: _, right: _, level: _ } => () }; let _ = T::count; let _ = T::to_file; let _ = T::from_file; }
    { use wavetank::learn::progress::LessonProgress as T; let _ = |value: &T| match value { T { lesson: _, step: _, answers: _, reached: _, works: _, done: _, best: _, looked: _ } => () }; let _ = T::merge; }
    { use wavetank::learn::progress::ProgressFileIntegrity as T; let _ = |value: &T| match value { T::Whole { .. } | T::Changed { .. } | T::None { .. } => () }; }
    { use wavetank::learn::progress::RECORD_MAX; }
    { use wavetank::learn::progress::RecordedAnswer as T; let _ = |value: &T| match value { T { chosen: _, right: _ } => () }; }
    { use wavetank::learn::progress::SubmittedSolution as T; let _ = |value: &T| match value { T { step: _, goals: _, from: _, run: _ } => () }; }
    { use wavetank::learn::progress; }
    { use wavetank::learn::record::Answer as T; let _ = |value: &T| match value { T { chosen: _, right: _ } => () }; }
    { use wavetank::learn::record::Progress as T; let _ = |value: &T| match value { T { lesson: _, step: _, answers: _, reached: _, works: _, done: _, best: _, looked: _ } => () }; let _ = T::merge; }
    { use wavetank::learn::record::Progress as T; let _ = |value: &T| match value { T { lesson: _, step: _, answers: _, reached: _, works: _, done: _, best: _, looked: _ } => () }; }
    { use wavetank::learn::record::RECORD_MAX; }
    { use wavetank::learn::record::Record as T; let _ = |value: &T| match value { T { open: _, lessons: _, asked: _, right: _, level: _ } => () }; let _ = T::count; let _ = T::to_file; let _ = T::from_file; }
    { use wavetank::learn::record::Seal as T; let _ = |value: &T| match value { T::Whole { .. } | T::Changed { .. } | T::None { .. } => () }; }
    { use wavetank::learn::record::Work as T; let _ = |value: &T| match value { T { step: _, goals: _, from: _, run: _ } => () }; }
    { use wavetank::learn::record; }
    { use wavetank::learn::rule_pairs_report; }
    { use wavetank::learn::saved::STUDENT_MAX; }
    { use wavetank::learn::saved::Saved as T; let _ = |value: &T| match value { T { record: _, .. } => () }; let _ = T::parse; let _ = T::unread; let _ = T::student; let _ = T::set_student; let _ = T::server; let _ = T::set_server; let _ = T::replace; let _ = T::merge; let _ = T::to_json; let _ = T::to_file; let _ = T::seal; }
    { use wavetank::learn::saved::Saved as T; let _ = |value: &T| match value { T { record: _, .. } => () }; let _ = T::parse; let _ = T::unread; let _ = T::student; let _ = T::set_student; let _ = T::server; let _ = T::set_server; let _ = T::replace; let _ = T::to_json; let _ = T::to_file; let _ = T::seal; }
    { use wavetank::learn::saved; }
    { use wavetank::learn::stored_progress::STUDENT_MAX; }
    { use wavetank::learn::stored_progress::StoredProgress as T; let _ = |value: &T| match value { T { record: _, .. } => () }; let _ = T::parse; let _ = T::unread; let _ = T::student; let _ = T::set_student; let _ = T::server; let _ = T::set_server; let _ = T::replace; let _ = T::merge; let _ = T::to_json; let _ = T::to_file; let _ = T::seal; }
    { use wavetank::learn::stored_progress; }
    { use wavetank::learn::together; }
    { use wavetank::learn; }
    { use wavetank::order::Map; }
    { use wavetank::order::Set; }
    { use wavetank::order; }
    { use wavetank::pictures::diagram::Axis as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::extent; let _ = T::width; let _ = T::x; let _ = T::us; }
    { use wavetank::pictures::diagram::BAND_MIN; }
    { use wavetank::pictures::diagram::BAND_PX; }
    { use wavetank::pictures::diagram::Band as T; let _ = |value: &T| match value { T { first: _, end: _, from_us: _, to_us: _ } => () }; let _ = T::count; }
    { use wavetank::pictures::diagram::Colour as T; let _ = |value: &T| match value { T::Term(_) | T::OnTerm(_) | T::Ink { .. } | T::Soft { .. } | T::Faint { .. } | T::Accent { .. } | T::Good { .. } | T::Bad { .. } | T::Warn { .. } | T::Ground { .. } => () }; let _ = T::of; }
    { use wavetank::pictures::diagram::Cone as T; let _ = |value: &T| match value { T { of: _, relation: _, past: _, future: _, .. } => () }; let _ = T::contains; let _ = T::is_past; let _ = T::is_future; let _ = T::has_line; }
    { use wavetank::pictures::diagram::Dash; }
    { use wavetank::pictures::diagram::Diagram as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::cone; let _ = T::new; let _ = T::events; let _ = T::rows; let _ = T::points; let _ = T::on_row; let _ = T::lines; let _ = T::line; let _ = T::spans; let _ = T::place; let _ = T::stretch_us; let _ = T::places_within; let _ = T::lines_within; }
    { use wavetank::pictures::diagram::EVENTS_MAX; }
    { use wavetank::pictures::diagram::End as T; let _ = |value: &T| match value { T::Received(_) | T::Lost(_, _) | T::OnWay { .. } => () }; let _ = T::place; }
    { use wavetank::pictures::diagram::Fold as T; let _ = |value: &T| match value { T { left: _, right: _, text: _ } => () }; }
    { use wavetank::pictures::diagram::Follow as T; let _ = |value: &T| match value { T { index: _, term: _, steps: _, more: _, messages: _ } => () }; }
    { use wavetank::pictures::diagram::GUTTER_PX; }
    { use wavetank::pictures::diagram::Hit as T; let _ = |value: &T| match value { T::Event(_) | T::Line(_) | T::Band(_) => () }; }
    { use wavetank::pictures::diagram::Light as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of_cone; let _ = T::of_follow; }
    { use wavetank::pictures::diagram::Line as T; let _ = |value: &T| match value { T { message: _, from: _, to: _, kind: _, reply: _, agrees: _, term: _, start_us: _, end_us: _, sent_by: _, end: _, waits: _, held: _ } => () }; }
    { use wavetank::pictures::diagram::MarkLook as T; let _ = |value: &T| match value { T { layer: _, faded: _, shape: _, colour: _, filled: _, tenths: _ } => () }; }
    { use wavetank::pictures::diagram::MessageKind as T; let _ = |value: &T| match value { T::Heartbeat { .. } | T::Append { .. } | T::Vote { .. } | T::PreVote { .. } | T::Snapshot { .. } | T::TimeoutNow { .. } | T::ReadIndex { .. } | T::Client { .. } | T::Unknown { .. } => () }; let _ = T::ALL; let _ = T::letter; let _ = T::name; }
    { use wavetank::pictures::diagram::Picture as T; let _ = |value: &T| match value { T { strokes: _, marks: _, folds: _, words: _, names: _ } => () }; }
    { use wavetank::pictures::diagram::Point as T; let _ = |value: &T| match value { T { row: _, takes_part: _, at_us: _, kind: _, term: _, commit: _ } => () }; }
    { use wavetank::pictures::diagram::PointKind as T; let _ = |value: &T| match value { T::Timer { .. } | T::Delivery { .. } | T::Write { .. } | T::Action { .. } | T::Client { .. } | T::Lost { .. } | T::Waits { .. } => () }; }
    { use wavetank::pictures::diagram::Relation as T; let _ = |value: &T| match value { T::HappenedBefore { .. } | T::Causes { .. } => () }; }
    { use wavetank::pictures::diagram::Row as T; let _ = |value: &T| match value { T::Client(_) | T::Server(_) | T::Hand { .. } => () }; }
    { use wavetank::pictures::diagram::SCALE_MAX; }
    { use wavetank::pictures::diagram::STEPS_MAX; }
    { use wavetank::pictures::diagram::Shape as T; let _ = |value: &T| match value { T::Disc { .. } | T::Triangle { .. } | T::Square { .. } | T::Diamond { .. } | T::Ring { .. } | T::Cross { .. } | T::Bars { .. } | T::Check { .. } | T::Badge { .. } => () }; }
    { use wavetank::pictures::diagram::Sheet as T; let _ = |value: &T| match value { T { diagram: _, .. } => () }; let _ = T::new; let _ = T::bands; let _ = T::is_folded; let _ = T::hidden_in; let _ = T::scale; let _ = T::size; let _ = T::x; let _ = T::us; let _ = T::y; let _ = T::at; let _ = T::ends; let _ = T::band_edges; let _ = T::places; let _ = T::lines; let _ = T::folded_in_sight; let _ = T::is_hidden; let _ = T::hit; let _ = T::resize; let _ = T::fit; let _ = T::pan; let _ = T::zoom; let _ = T::reveal; let _ = T::look_as; let _ = T::sees_end; let _ = T::go_to_end; let _ = T::show; let _ = T::fold; let _ = T::fold_all; }
    { use wavetank::pictures::diagram::Span as T; let _ = |value: &T| match value { T { row: _, from_us: _, to_us: _, up: _, paused: _, role: _, term: _, since: _ } => () }; let _ = T::label; }
    { use wavetank::pictures::diagram::Step as T; let _ = |value: &T| match value { T { place: _, event: _, at_us: _, who: _, kind: _, message: _ } => () }; }
    { use wavetank::pictures::diagram::StepKind as T; let _ = |value: &T| match value { T::Asked { .. } | T::Appended { .. } | T::Sent { .. } | T::Lost { .. } | T::Stored { .. } | T::Known { .. } | T::Durable { .. } | T::Covered { .. } | T::Committed { .. } | T::Applied { .. } | T::Gone { .. } | T::Answered { .. } | T::Heard { .. } => () }; }
    { use wavetank::pictures::diagram::StrokeLook as T; let _ = |value: &T| match value { T { layer: _, faded: _, colour: _, tenths: _, dash: _ } => () }; }
    { use wavetank::pictures::diagram::TOP_PX; }
    { use wavetank::pictures::diagram::Words as T; let _ = |value: &T| match value { T { x: _, y: _, starts: _, bold: _, size: _, colour: _, text: _ } => () }; }
    { use wavetank::pictures::diagram; }
    { use wavetank::pictures::history::Band as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, words: _ } => () }; }
    { use wavetank::pictures::history::Bar as T; let _ = |value: &T| match value { T { from: _, to: _, y: _, look: _, words: _, about: _ } => () }; }
    { use wavetank::pictures::history::Look as T; let _ = |value: &T| match value { T::Returned { .. } | T::Open { .. } | T::Nowhere { .. } | T::Stuck { .. } => () }; }
    { use wavetank::pictures::history::OPERATIONS_MAX; }
    { use wavetank::pictures::history::Picture as T; let _ = |value: &T| match value { T { width: _, height: _, title: _, reason: _, notes: _, top: _, names: _, bars: _, points: _, bands: _, ticks: _ } => () }; let _ = T::stuck_at; }
    { use wavetank::pictures::history::Point as T; let _ = |value: &T| match value { T { x: _, y: _, number: _ } => () }; }
    { use wavetank::pictures::history; }
    { use wavetank::pictures::tape::Measure as T; let _ = |value: &T| match value { T::Time { .. } | T::Events { .. } => () }; let _ = T::span_min; let _ = T::span_usual; }
    { use wavetank::pictures::tape::Picture as T; let _ = |value: &T| match value { T { lanes: _, cuts: _, configurations: _, marks: _ } => () }; let _ = T::of; let _ = T::shapes; }
    { use wavetank::pictures::tape::Spot as T; let _ = |value: &T| match value { T { x: _, mark: _, merged: _ } => () }; }
    { use wavetank::pictures::tape::Stretch; }
    { use wavetank::pictures::tape::Tick as T; let _ = |value: &T| match value { T { x: _, label: _ } => () }; }
    { use wavetank::pictures::tape::Window as T; let _ = |value: &T| match value { T { measure: _, from: _, span: _, width: _ } => () }; let _ = T::whole; let _ = T::fitted; let _ = T::x; let _ = T::place; let _ = T::to; let _ = T::zoomed; let _ = T::moved; let _ = T::showing; let _ = T::ticks; }
    { use wavetank::pictures::tape::at; }
    { use wavetank::pictures::tape; }
    { use wavetank::pictures; }
    { use wavetank::questions::AboutServer as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::LEADS; let _ = T::ELECTED; let _ = T::WINS; let _ = T::NEXT; let _ = T::REJECTED; let _ = T::ALL; let _ = T::STEPPED_DOWN; let _ = T::SURVIVES; let _ = T::TIMED_OUT; }
    { use wavetank::questions::Answer as T; let _ = |value: &T| match value { T { text: _, points: _, rule: _, line: _, events: _, then: _, run: _, example: _ } => () }; }
    { use wavetank::questions::Asked as T; let _ = |value: &T| match value { T { question: _, upto: _ } => () }; let _ = T::at; let _ = T::answer; let _ = T::label; }
    { use wavetank::questions::Fate as T; let _ = |value: &T| match value { T::Dropped { .. } | T::Late { .. } | T::First { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::questions::Line as T; let _ = |value: &T| match value { T::Persistent { .. } | T::AppendTerm { .. } | T::AppendCheck { .. } | T::AppendConflict { .. } | T::AppendCommit { .. } | T::VoteTerm { .. } | T::VoteGrant { .. } | T::HigherTerm { .. } | T::FollowerTimeout { .. } | T::CandidateWins { .. } | T::CandidateStepsBack { .. } | T::CandidateTimeout { .. } | T::LeaderSends { .. } | T::LeaderCommits { .. } => () }; let _ = T::of; let _ = T::said; let _ = T::name; }
    { use wavetank::questions::Meant as T; let _ = |value: &T| match value { T::Question(_) | T::Other(_) => () }; }
    { use wavetank::questions::Occasion as T; let _ = |value: &T| match value { T::Election { .. } | T::Refusal { .. } | T::Victory { .. } | T::StepDown { .. } | T::Rejection { .. } | T::Commit { .. } | T::Loss { .. } => () }; let _ = T::ALL; }
    { use wavetank::questions::Question as T; let _ = |value: &T| match value { T::Progress { .. } | T::Believes { .. } | T::Elections { .. } | T::Server(_, _) | T::Vote { voter: _, candidate: _ } | T::Committed(_) | T::Safe(_) | T::Erased(_) | T::Client(_) | T::Term(_) | T::WhatIf(_, _) | T::Event(_) | T::Last(_) | T::Meaning(_) => () }; let _ = T::name; }
    { use wavetank::questions::Shown as T; let _ = |value: &T| match value { T { recording: _, marks: _, from: _ } => () }; }
    { use wavetank::questions::Slot as T; let _ = |value: &T| match value { T { index: _, log: _ } => () }; }
    { use wavetank::questions::Status as T; let _ = |value: &T| match value { T { text: _, detail: _, .. } => () }; let _ = T::of_event; let _ = T::of_situation; let _ = T::of_violation; let _ = T::why; }
    { use wavetank::questions::Story as T; let _ = |value: &T| match value { T { created: _, op: _, copies: _, committed: _ } => () }; }
    { use wavetank::questions::TERMS; }
    { use wavetank::questions::find; }
    { use wavetank::questions; }
    { use wavetank::raft::AppendOutcome; }
    { use wavetank::raft::Backtracking; }
    { use wavetank::raft::Body; }
    { use wavetank::raft::CatchUp; }
    { use wavetank::raft::CatchUpStatus; }
    { use wavetank::raft::Change; }
    { use wavetank::raft::ChangeError; }
    { use wavetank::raft::Chunk; }
    { use wavetank::raft::ConfigChange; }
    { use wavetank::raft::ConfigChangeError; }
    { use wavetank::raft::Configuration; }
    { use wavetank::raft::ConflictHint; }
    { use wavetank::raft::DiskWrite; }
    { use wavetank::raft::Durable; }
    { use wavetank::raft::DurableState; }
    { use wavetank::raft::Effect; }
    { use wavetank::raft::Entries; }
    { use wavetank::raft::Entry; }
    { use wavetank::raft::FollowerProgress; }
    { use wavetank::raft::FollowerRead; }
    { use wavetank::raft::Guard; }
    { use wavetank::raft::GuardObserver; }
    { use wavetank::raft::GuardValue; }
    { use wavetank::raft::HardState; }
    { use wavetank::raft::HeartbeatRound; }
    { use wavetank::raft::Index; }
    { use wavetank::raft::Input; }
    { use wavetank::raft::LeaderState; }
    { use wavetank::raft::Leadership; }
    { use wavetank::raft::LeadershipTransfer; }
    { use wavetank::raft::Lease; }
    { use wavetank::raft::Log; }
    { use wavetank::raft::LogSuffix; }
    { use wavetank::raft::MAX_SERVERS; }
    { use wavetank::raft::Message; }
    { use wavetank::raft::MessageBody; }
    { use wavetank::raft::Mode; }
    { use wavetank::raft::Node; }
    { use wavetank::raft::Observer; }
    { use wavetank::raft::Options; }
    { use wavetank::raft::Pace; }
    { use wavetank::raft::Payload; }
    { use wavetank::raft::PendingRead; }
    { use wavetank::raft::Progress; }
    { use wavetank::raft::ReadId; }
    { use wavetank::raft::ReadMode; }
    { use wavetank::raft::RefusalReason; }
    { use wavetank::raft::Refused; }
    { use wavetank::raft::ReplicationMode; }
    { use wavetank::raft::Role; }
    { use wavetank::raft::RoleName; }
    { use wavetank::raft::Round; }
    { use wavetank::raft::Rule; }
    { use wavetank::raft::Rules; }
    { use wavetank::raft::ServerId; }
    { use wavetank::raft::ServerSet; }
    { use wavetank::raft::Snapshot; }
    { use wavetank::raft::SnapshotChunk; }
    { use wavetank::raft::SnapshotOutcome; }
    { use wavetank::raft::SnapshotWrite; }
    { use wavetank::raft::Suffix; }
    { use wavetank::raft::Term; }
    { use wavetank::raft::Timer; }
    { use wavetank::raft::TimerRange; }
    { use wavetank::raft::Token; }
    { use wavetank::raft::Transfer; }
    { use wavetank::raft::Unobserved; }
    { use wavetank::raft::Value; }
    { use wavetank::raft::Write; }
    { use wavetank::raft::WriteToken; }
    { use wavetank::raft::config::Change as T; let _ = |value: &T| match value { T::Add(_) | T::Learner(_) | T::Remove(_) | T::Joint { voters: _, learners: _, manual: _ } | T::Leave { .. } => () }; }
    { use wavetank::raft::config::ChangeError as T; let _ = |value: &T| match value { T::NoChange { .. } | T::NoVoters { .. } | T::Joint { .. } | T::NotJoint { .. } | T::Both { .. } => () }; let _ = T::said; }
    { use wavetank::raft::config::ConfigChange as T; let _ = |value: &T| match value { T::Add(_) | T::Learner(_) | T::Remove(_) | T::Joint { voters: _, learners: _, manual: _ } | T::Leave { .. } => () }; }
    { use wavetank::raft::config::ConfigChangeError as T; let _ = |value: &T| match value { T::NoChange { .. } | T::NoVoters { .. } | T::Joint { .. } | T::NotJoint { .. } | T::Both { .. } => () }; let _ = T::said; }
    { use wavetank::raft::config::Configuration as T; let _ = |value: &T| match value { T { voters: _, outgoing: _, learners: _, auto_leave: _ } => () }; let _ = T::NOBODY; let _ = T::of; let _ = T::of_first; let _ = T::is_joint; let _ = T::all_voters; let _ = T::members; let _ = T::restricted_to; let _ = T::changed_by; let _ = T::said; }
    { use wavetank::raft::config; }
    { use wavetank::raft::interface::Effect as T; let _ = |value: &T| match value { T::Persist(_) | T::Send(_, _) | T::SetTimer(_, _) | T::CancelTimer(_) | T::Apply(_) | T::Restore(_) | T::TakeSnapshot { .. } | T::Accepted(_, _) | T::NotLeader(_) | T::Refused(_) | T::ReadReady(_) | T::ReadRefused(_, _) => () }; }
    { use wavetank::raft::interface::Input as T; let _ = |value: &T| match value { T::Started { .. } | T::Fired(_) | T::Received(_) | T::Persisted(_, _) | T::Proposed(_) | T::SteppedDown { .. } | T::ChangeAsked(_) | T::TransferAsked(_) | T::ReadAsked(_, _) | T::SnapshotTaken(_, _) => () }; }
    { use wavetank::raft::interface::RefusalReason as T; let _ = |value: &T| match value { T::NotLeader { .. } | T::Transferring { to: _ } | T::Leads { .. } | T::NoVoter { server: _ } | T::Leaving { server: _ } | T::ChangeUnderWay { index: _ } | T::NothingOfOwnTerm { .. } | T::CatchingUp { server: _ } | T::Change(_) | T::NothingToCompact { .. } => () }; let _ = T::said; }
    { use wavetank::raft::interface::Refused as T; let _ = |value: &T| match value { T::NotLeader { .. } | T::Transferring { to: _ } | T::Leads { .. } | T::NoVoter { server: _ } | T::Leaving { server: _ } | T::ChangeUnderWay { index: _ } | T::NothingOfOwnTerm { .. } | T::CatchingUp { server: _ } | T::Change(_) | T::NothingToCompact { .. } => () }; let _ = T::said; }
    { use wavetank::raft::interface; }
    { use wavetank::raft::log::Entries as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::raft::log::Entry as T; let _ = |value: &T| match value { T { term: _, payload: _ } => () }; }
    { use wavetank::raft::log::Log as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::configuration; let _ = T::configuration_at; let _ = T::configurations_from; let _ = T::configuration_index; let _ = T::base_index; let _ = T::first_index; let _ = T::last_index; let _ = T::last_term; let _ = T::get; let _ = T::term_at; let _ = T::slice; let _ = T::iter; let _ = T::first_index_of_term_at; let _ = T::last_index_of_term; let _ = T::push; let _ = T::extend; let _ = T::truncate_after; let _ = T::compact; }
    { use wavetank::raft::log::Payload as T; let _ = |value: &T| match value { T::Noop { .. } | T::Command(_) | T::Configuration(_) => () }; }
    { use wavetank::raft::log; }
    { use wavetank::raft::message::AppendOutcome as T; let _ = |value: &T| match value { T::Success { .. } | T::Stale { .. } | T::Mismatch { hint: _ } => () }; }
    { use wavetank::raft::message::Body as T; let _ = |value: &T| match value { T::RequestVote { last_index: _, last_term: _, transfer: _ } | T::RequestVoteReply { asked: _, granted: _ } | T::PreVote { asked: _, last_index: _, last_term: _ } | T::PreVoteReply { asked: _, granted: _ } | T::AppendEntries { prev_index: _, prev_term: _, entries: _, leader_commit: _, round: _ } | T::AppendEntriesReply { asked: _, prev_index: _, count: _, outcome: _, round: _ } | T::InstallSnapshot { last_index: _, last_term: _, configuration: _, offset: _, data: _, done: _, round: _ } | T::InstallSnapshotReply { asked: _, last_index: _, offset: _, outcome: _, round: _ } | T::TimeoutNow { .. } | T::ReadIndex { read: _ } | T::ReadIndexReply { asked: _, read: _, index: _ } => () }; }
    { use wavetank::raft::message::Chunk as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::message::ConflictHint as T; let _ = |value: &T| match value { T { term: _, index: _ } => () }; }
    { use wavetank::raft::message::Message as T; let _ = |value: &T| match value { T { from: _, to: _, term: _, body: _ } => () }; let _ = T::is_request; }
    { use wavetank::raft::message::MessageBody as T; let _ = |value: &T| match value { T::RequestVote { last_index: _, last_term: _, transfer: _ } | T::RequestVoteReply { asked: _, granted: _ } | T::PreVote { asked: _, last_index: _, last_term: _ } | T::PreVoteReply { asked: _, granted: _ } | T::AppendEntries { prev_index: _, prev_term: _, entries: _, leader_commit: _, round: _ } | T::AppendEntriesReply { asked: _, prev_index: _, count: _, outcome: _, round: _ } | T::InstallSnapshot { last_index: _, last_term: _, configuration: _, offset: _, data: _, done: _, round: _ } | T::InstallSnapshotReply { asked: _, last_index: _, offset: _, outcome: _, round: _ } | T::TimeoutNow { .. } | T::ReadIndex { read: _ } | T::ReadIndexReply { asked: _, read: _, index: _ } => () }; }
    { use wavetank::raft::message::SnapshotChunk as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::message::SnapshotOutcome as T; let _ = |value: &T| match value { T::Stale { .. } | T::More { offset: _ } | T::Installed { .. } => () }; }
    { use wavetank::raft::message; }
    { use wavetank::raft::node::Node as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::canonical; let _ = T::renumber_writes; let _ = T::with_next; let _ = T::needs_every_vote; let _ = T::id; let _ = T::options; let _ = T::set_options; let _ = T::term; let _ = T::voted_for; let _ = T::log; let _ = T::commit; let _ = T::applied; let _ = T::snapshot; let _ = T::configuration; let _ = T::hears_leader; let _ = T::incoming; let _ = T::role; let _ = T::is_leader; let _ = T::leadership; let _ = T::leader; let _ = T::progress; let _ = T::durable_index; let _ = T::is_writing; let _ = T::in_role; let _ = T::rpc_for; let _ = T::has_request_for; let _ = T::send_for; let _ = T::heartbeat_for; let _ = T::send_heartbeat_for; let _ = T::transferring; }
    { use wavetank::raft::node; }
    { use wavetank::raft::options::Backtracking as T; let _ = |value: &T| match value { T::StepByOne { .. } | T::ConflictHints { .. } => () }; }
    { use wavetank::raft::options::Options as T; let _ = |value: &T| match value { T { election: _, heartbeat_us: _, noop: _, backtracking: _, max_entries: _, window: _, write_before_send: _, pre_vote: _, check_quorum: _, stand_after_loss: _, stickiness: _, silent_refusal: _, unanimous_start: _, lease: _, drift_ppm: _, catch_up_rounds: _, hand_over_on_removal: _, snapshot_every: _, snapshot_chunk: _ } => () }; }
    { use wavetank::raft::options::TimerRange as T; let _ = |value: &T| match value { T { min_us: _, max_us: _ } => () }; }
    { use wavetank::raft::options; }
    { use wavetank::raft::persistence::DiskWrite as T; let _ = |value: &T| match value { T { token: _, hard: _, snapshot: _, log: _ } => () }; }
    { use wavetank::raft::persistence::Durable as T; let _ = |value: &T| match value { T { hard: _, log: _, snapshot: _, torn: _ } => () }; let _ = T::new; let _ = T::write; let _ = T::tear; }
    { use wavetank::raft::persistence::DurableState as T; let _ = |value: &T| match value { T { hard: _, log: _, snapshot: _, torn: _ } => () }; let _ = T::new; let _ = T::write; let _ = T::tear; }
    { use wavetank::raft::persistence::HardState as T; let _ = |value: &T| match value { T { term: _, voted_for: _ } => () }; }
    { use wavetank::raft::persistence::LogSuffix as T; let _ = |value: &T| match value { T { from: _, entries: _ } => () }; }
    { use wavetank::raft::persistence::SnapshotWrite as T; let _ = |value: &T| match value { T { snapshot: _, keep: _ } => () }; }
    { use wavetank::raft::persistence::Suffix as T; let _ = |value: &T| match value { T { from: _, entries: _ } => () }; }
    { use wavetank::raft::persistence::Write as T; let _ = |value: &T| match value { T { token: _, hard: _, snapshot: _, log: _ } => () }; }
    { use wavetank::raft::persistence; }
    { use wavetank::raft::quorum::VoteResult as T; let _ = |value: &T| match value { T::Won { .. } | T::Lost { .. } | T::Pending { .. } => () }; }
    { use wavetank::raft::quorum::majority_index; }
    { use wavetank::raft::quorum::majority_index_counting; }
    { use wavetank::raft::quorum; }
    { use wavetank::raft::role::CatchUp as T; let _ = |value: &T| match value { T { servers: _, change: _, round: _, target: _, pace: _ } => () }; }
    { use wavetank::raft::role::CatchUpStatus as T; let _ = |value: &T| match value { T::InTime { .. } | T::TooLong { .. } | T::CaughtUp { .. } => () }; }
    { use wavetank::raft::role::FollowerProgress as T; let _ = |value: &T| match value { T { next: _, matched: _, mode: _, round: _ } => () }; }
    { use wavetank::raft::role::FollowerRead as T; let _ = |value: &T| match value { T { id: _, leader: _, term: _, index: _ } => () }; }
    { use wavetank::raft::role::LeaderState as T; let _ = |value: &T| match value { T { progress: _, sending: _, heard: _, checks_quorum: _, transfer: _, handed_over: _, round: _, confirmed: _, reads: _, leases: _, catch_up: _ } => () }; }
    { use wavetank::raft::role::Leadership as T; let _ = |value: &T| match value { T { progress: _, sending: _, heard: _, checks_quorum: _, transfer: _, handed_over: _, round: _, confirmed: _, reads: _, leases: _, catch_up: _ } => () }; }
    { use wavetank::raft::role::LeadershipTransfer as T; let _ = |value: &T| match value { T { to: _, sent: _ } => () }; }
    { use wavetank::raft::role::Lease as T; let _ = |value: &T| match value { T::None { .. } | T::Earning(_) | T::Held { .. } => () }; }
    { use wavetank::raft::role::Mode as T; let _ = |value: &T| match value { T::Probe { sent: _ } | T::Replicate { .. } | T::Snapshot { offset: _ } => () }; }
    { use wavetank::raft::role::Pace as T; let _ = |value: &T| match value { T::InTime { .. } | T::TooLong { .. } | T::CaughtUp { .. } => () }; }
    { use wavetank::raft::role::PendingRead as T; let _ = |value: &T| match value { T { id: _, follower: _, mode: _, index: _, round: _ } => () }; }
    { use wavetank::raft::role::Progress as T; let _ = |value: &T| match value { T { next: _, matched: _, mode: _, round: _ } => () }; }
    { use wavetank::raft::role::ReplicationMode as T; let _ = |value: &T| match value { T::Probe { sent: _ } | T::Replicate { .. } | T::Snapshot { offset: _ } => () }; }
    { use wavetank::raft::role::Role as T; let _ = |value: &T| match value { T::Follower { leader: _ } | T::PreCandidate { granted: _, refused: _ } | T::Candidate { granted: _, refused: _, again: _, transfer: _ } | T::Leader(_) => () }; let _ = T::name; }
    { use wavetank::raft::role::RoleName as T; let _ = |value: &T| match value { T::Follower { .. } | T::Candidate { .. } | T::Leader { .. } | T::PreCandidate { .. } => () }; }
    { use wavetank::raft::role::Transfer as T; let _ = |value: &T| match value { T { to: _, sent: _ } => () }; }
    { use wavetank::raft::role; }
    { use wavetank::raft::rules::Guard as T; let _ = |value: &T| match value { T { rule: _, on: _, held: _, left: _, right: _ } => () }; let _ = T::refused; let _ = T::broken; }
    { use wavetank::raft::rules::GuardObserver; }
    { use wavetank::raft::rules::GuardValue as T; let _ = |value: &T| match value { T::Flag(_) | T::Count(_) | T::Term(_) | T::EntryTerm(_) | T::Index(_) | T::End(_, _) | T::Server(_) | T::Servers(_) | T::RangeUs(_, _) | T::Write(_) | T::Round(_) | T::Configuration(_) => () }; }
    { use wavetank::raft::rules::Observer; }
    { use wavetank::raft::rules::Rule as T; let _ = |value: &T| match value { T::StepDownOnHigherTerm { .. } | T::DropStaleReplies { .. } | T::RandomisedTimeouts { .. } | T::VoteTimerOnlyOnGrant { .. } | T::AppendTimerOnlyCurrent { .. } | T::RefuseStaleVoteRequest { .. } | T::OneVotePerTerm { .. } | T::VoteKeptWithinTerm { .. } | T::LogUpToDate { .. } | T::LastTermFirst { .. } | T::LengthBreaksTies { .. } | T::QuorumOfAll { .. } | T::CandidateStepsBack { .. } | T::RefuseStaleAppend { .. } | T::PrevLogIndex { .. } | T::PrevLogTerm { .. } | T::HeartbeatChecked { .. } | T::DeleteConflicts { .. } | T::TruncateOnlyOnConflict { .. } | T::NewTailReplacesSuffix { .. } | T::CommitUpToLastNew { .. } | T::MatchFromRequest { .. } | T::LeaderCountsSelfWhenDurable { .. } | T::CommitAfterQuorum { .. } | T::CommitOnlyCurrentTerm { .. } | T::ReplyAfterFsync { .. } | T::TermSurvivesCrash { .. } | T::VoteSurvivesCrash { .. } | T::LogSurvivesCrash { .. } | T::TermAndVoteTogether { .. } | T::ChecksumEndsLog { .. } | T::FreshIdentity { .. } | T::PreVote { .. } | T::CheckQuorum { .. } | T::Stickiness { .. } | T::TransferWaitsForCatchUp { .. } | T::ConfigurationOnAppend { .. } | T::OneChangeAtATime { .. } | T::ChangeAfterOwnTermCommit { .. } | T::JointPhase { .. } | T::LearnersNotCounted { .. } | T::LearnersCatchUpFirst { .. } | T::LeaderOutsideNotCounted { .. } | T::RemovedLeaderStepsDownAfterCommit { .. } | T::SnapshotOnlyIfNewer { .. } | T::SnapshotKeepsSuffix { .. } | T::SnapshotCarriesConfiguration { .. } | T::SnapshotCarriesSessions { .. } | T::Sessions { .. } | T::ReadConfirmed { .. } | T::ReadAfterOwnTermCommit { .. } | T::LeaseBoundedByDrift { .. } | T::LeaseGivenUpOnTransfer { .. } | T::LeaseNeedsStickiness { .. } | T::RestartedVoterWaits { .. } | T::CountVotesOnce { .. } | T::PreVoteLogUpToDate { .. } => () }; let _ = T::ALL; let _ = T::name; let _ = T::section; let _ = T::title; let _ = T::off; }
    { use wavetank::raft::rules::Rules as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::ALL_ON; let _ = T::without; let _ = T::set; let _ = T::is_on; let _ = T::off; }
    { use wavetank::raft::rules::Unobserved as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::raft::rules::Value as T; let _ = |value: &T| match value { T::Flag(_) | T::Count(_) | T::Term(_) | T::EntryTerm(_) | T::Index(_) | T::End(_, _) | T::Server(_) | T::Servers(_) | T::RangeUs(_, _) | T::Write(_) | T::Round(_) | T::Configuration(_) => () }; }
    { use wavetank::raft::rules::choose; }
    { use wavetank::raft::rules::guard; }
    { use wavetank::raft::rules; }
    { use wavetank::raft::snapshots::Snapshot as T; let _ = |value: &T| match value { T { index: _, term: _, configuration: _, data: _ } => () }; }
    { use wavetank::raft::snapshots; }
    { use wavetank::raft::types::HeartbeatRound as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::types::Index as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::next; let _ = T::prev; }
    { use wavetank::raft::types::MAX_SERVERS; }
    { use wavetank::raft::types::ReadId as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::types::ReadMode as T; let _ = |value: &T| match value { T::Log { .. } | T::ReadIndex { .. } | T::Lease { .. } | T::Local { .. } | T::Follower { .. } => () }; }
    { use wavetank::raft::types::Round as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::types::ServerId as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::number; let _ = T::slot; let _ = T::first; }
    { use wavetank::raft::types::ServerSet as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::EMPTY; let _ = T::first; let _ = T::insert; let _ = T::remove; let _ = T::contains; let _ = T::len; let _ = T::is_empty; let _ = T::and; let _ = T::or; let _ = T::minus; let _ = T::iter; }
    { use wavetank::raft::types::Term as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::next; }
    { use wavetank::raft::types::Timer as T; let _ = |value: &T| match value { T::Election { .. } | T::Heartbeat { .. } | T::Quorum { .. } | T::Stickiness { .. } | T::LeaseA { .. } | T::LeaseB { .. } | T::Transfer { .. } | T::CatchUp { .. } => () }; let _ = T::ALL; let _ = T::place; let _ = T::LEASES; }
    { use wavetank::raft::types::Token as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::types::WriteToken as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::raft::types; }
    { use wavetank::raft; }
    { use wavetank::recognise::Kind as T; let _ = |value: &T| match value { T::Empty { .. } | T::Run { .. } | T::Trace { .. } | T::Words { .. } | T::Hunt { .. } | T::Way { .. } | T::History { .. } | T::Jepsen { .. } | T::Porcupine { .. } | T::Shiviz { .. } | T::EtcdTrace { .. } | T::Ovsdb { .. } | T::EtcdLog { .. } | T::Nats { .. } | T::NatsStatus { .. } | T::Hashicorp { .. } | T::Tlc { .. } | T::TlcJson { .. } | T::Itf { .. } | T::Json { .. } | T::Binary { .. } | T::Text { .. } => () }; let _ = T::instead_of_a_run; let _ = T::instead_of_a_history; }
    { use wavetank::recognise; }
    { use wavetank::sim::Action as T; let _ = |value: &T| match value { T::Crash { server: _ } | T::Restart { server: _ } | T::Pause { server: _ } | T::Resume { server: _ } | T::Fire { server: _, timer: _ } | T::StepDown { server: _ } | T::Send { from: _, to: _, empty: _ } | T::Drop { message: _ } | T::Deliver { message: _ } | T::Hold { message: _ } | T::Release { message: _ } | T::Duplicate { message: _ } | T::Cut { from: _, to: _ } | T::Mend { from: _, to: _ } | T::Partition { groups: _ } | T::Heal { .. } | T::SetLink { from: _, to: _, link: _ } | T::Mislead { leader: _, follower: _, next: _ } | T::SetOptions { options: _ } | T::SetRules { off: _ } | T::Manual { on: _ } | T::Propose { server: _, op: _ } | T::Submit { op: _, to: _, mode: _, client: _ } | T::Boot { server: _ } | T::Change { change: _, at: _ } | T::Transfer { to: _, at: _ } | T::Snapshot { server: _ } | T::Tear { server: _ } | T::Wipe { server: _ } | T::SetClock { server: _, ppm: _ } | T::SetDisk { server: _, lies: _, fsync: _ } | T::StallDisk { server: _, for_us: _ } | T::LinkPreset { preset: _ } | T::Schedule { fault: _, every_us: _, for_us: _ } | T::Calm { .. } | T::Workload(_) => () }; let _ = T::is_outside_fault_model; let _ = T::is_beyond_paper; }
    { use wavetank::sim::Action as T; let _ = |value: &T| match value { T::Crash { server: _ } | T::Restart { server: _ } | T::Pause { server: _ } | T::Resume { server: _ } | T::Fire { server: _, timer: _ } | T::StepDown { server: _ } | T::Send { from: _, to: _, empty: _ } | T::Drop { message: _ } | T::Deliver { message: _ } | T::Hold { message: _ } | T::Release { message: _ } | T::Duplicate { message: _ } | T::Cut { from: _, to: _ } | T::Mend { from: _, to: _ } | T::Partition { groups: _ } | T::Heal { .. } | T::SetLink { from: _, to: _, link: _ } | T::Mislead { leader: _, follower: _, next: _ } | T::SetOptions { options: _ } | T::SetRules { off: _ } | T::Manual { on: _ } | T::Propose { server: _, op: _ } | T::Submit { op: _, to: _, mode: _, client: _ } | T::Boot { server: _ } | T::Change { change: _, at: _ } | T::Transfer { to: _, at: _ } | T::Snapshot { server: _ } | T::Tear { server: _ } | T::Wipe { server: _ } | T::SetClock { server: _, ppm: _ } | T::SetDisk { server: _, lies: _, fsync: _ } | T::StallDisk { server: _, for_us: _ } | T::LinkPreset { preset: _ } | T::Schedule { fault: _, every_us: _, for_us: _ } | T::Calm { .. } | T::Workload(_) => () }; let _ = T::submit; let _ = T::crash; let _ = T::restart; let _ = T::is_outside_fault_model; let _ = T::is_beyond_paper; }
    { use wavetank::sim::ActionRefusal as T; let _ = |value: &T| match value { T::NoSuchServer { server: _, servers: _ } | T::Down { server: _ } | T::Up { server: _ } | T::Paused { server: _ } | T::NotPaused { server: _ } | T::NoTimer { server: _, timer: _ } | T::Follows { server: _ } | T::NotLeader { server: _ } | T::NothingToSend { server: _, peer: _ } | T::NoSuchMessage { message: _ } | T::Held { message: _ } | T::NotHeld { message: _ } | T::ClientLink { .. } | T::ReceiverGone { receiver: _ } | T::SameServer { server: _ } | T::NoLeader { .. } | T::Retired { server: _ } | T::Full { .. } | T::Declined { server: _, why: _ } | T::BeyondPaper { .. } | T::Already { .. } | T::Nonsense { why: _ } => () }; let _ = T::said; }
    { use wavetank::sim::ActiveRequest as T; let _ = |value: &T| match value { T { serial: _, op: _, mode: _, session: _, opening: _, called_us: _, wake_us: _, asked: _, unanswered: _, believed: _, attempts: _, cause: _, .. } => () }; }
    { use wavetank::sim::Answer as T; let _ = |value: &T| match value { T::Done(_) | T::NotLeader(_) | T::Erased { .. } => () }; }
    { use wavetank::sim::Anyone as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of; }
    { use wavetank::sim::Audience; }
    { use wavetank::sim::BACKGROUND_MAX; }
    { use wavetank::sim::Bootstrap as T; let _ = |value: &T| match value { T::Empty { .. } | T::Configuration { .. } | T::Members { .. } => () }; }
    { use wavetank::sim::Brief as T; let _ = |value: &T| match value { T { up: _, paused: _, role: _, term: _, voted_for: _, leader: _, last_index: _, last_term: _, durable_index: _, commit: _, applied: _, first_index: _, configuration: _, transferring: _ } => () }; }
    { use wavetank::sim::CLOCK_PPM_MAX; }
    { use wavetank::sim::CLOCK_PPM_MIN; }
    { use wavetank::sim::Call as T; let _ = |value: &T| match value { T { serial: _, op: _, mode: _, session: _, opening: _, called_us: _, wake_us: _, asked: _, unanswered: _, believed: _, attempts: _, cause: _, .. } => () }; }
    { use wavetank::sim::Change as T; let _ = |value: &T| match value { T { before: _, after: _, log_from: _ } => () }; }
    { use wavetank::sim::Client as T; let _ = |value: &T| match value { T { id: _, target: _, serial: _, call: _, queue: _, has_session: _, finished: _, tick_us: _ } => () }; let _ = T::hear; let _ = T::new; let _ = T::begin; let _ = T::on_answer; let _ = T::wake; let _ = T::follower; }
    { use wavetank::sim::Client as T; let _ = |value: &T| match value { T { id: _, target: _, serial: _, call: _, queue: _, has_session: _, finished: _, tick_us: _ } => () }; let _ = T::new; let _ = T::begin; let _ = T::hear; let _ = T::wake; let _ = T::follower; }
    { use wavetank::sim::ClientId as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::PERSON; let _ = T::SECOND; let _ = T::local_to; let _ = T::local_server; let _ = T::is_local; }
    { use wavetank::sim::ClientId as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::PERSON; let _ = T::SECOND; }
    { use wavetank::sim::ClientReply as T; let _ = |value: &T| match value { T::Done(_) | T::NotLeader(_) | T::Erased { .. } => () }; }
    { use wavetank::sim::Content as T; let _ = |value: &T| match value { T::Raft(_) | T::Request { serial: _, op: _, session: _, mode: _ } | T::Response { serial: _, answer: _ } => () }; }
    { use wavetank::sim::CutLinks; }
    { use wavetank::sim::Cuts; }
    { use wavetank::sim::Digest as T; let _ = |value: &T| match value { T(_) => () }; let _ = T::word; let _ = T::bytes; }
    { use wavetank::sim::Disk as T; let _ = |value: &T| match value { T { durable: _, queue: _, lies: _, fsync: _, stalls_until_us: _, .. } => () }; let _ = T::new; let _ = T::begin; let _ = T::next_done_us; let _ = T::finish; let _ = T::set_lies; let _ = T::stall; let _ = T::replace; let _ = T::crash; let _ = T::writing_entries; let _ = T::tear; }
    { use wavetank::sim::DistributionShape as T; let _ = |value: &T| match value { T::Uniform { .. } | T::LongTail { .. } => () }; let _ = T::within; }
    { use wavetank::sim::DropReason as T; let _ = |value: &T| match value { T::Lost { .. } | T::Cut { .. } | T::Down { .. } | T::ByHand { .. } => () }; }
    { use wavetank::sim::DynEventSink as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::of; }
    { use wavetank::sim::Ending as T; let _ = |value: &T| match value { T { at_us: _, action: _, cause: _ } => () }; }
    { use wavetank::sim::Endpoint as T; let _ = |value: &T| match value { T::Server(_) | T::Client(_) => () }; let _ = T::code; let _ = T::server; }
    { use wavetank::sim::Event as T; let _ = |value: &T| match value { T { id: _, at_us: _, what: _, server: _, causes: _, guards: _, change: _, sent: _, waiting: _, wrote: _, finished: _, cuts: _, old_options: _ } => () }; let _ = T::is_scheduled; let _ = T::refused_request; }
    { use wavetank::sim::EventId as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::sim::EventKind as T; let _ = |value: &T| match value { T::Acted { action: _, refused: _ } | T::Fired { timer: _ } | T::Delivered { message: _, content: _ } | T::Dropped { message: _, content: _, reason: _ } | T::Queued { message: _, content: _ } | T::Synced { token: _ } | T::Woke { client: _, serial: _, timed_out: _ } | T::Ticked { client: _ } => () }; }
    { use wavetank::sim::EventSink; }
    { use wavetank::sim::ExecutedSessionCommand as T; let _ = |value: &T| match value { T { index: _, client: _, serial: _ } => () }; }
    { use wavetank::sim::Fault as T; let _ = |value: &T| match value { T::Crash { .. } | T::CrashLeader { .. } | T::Pause { .. } | T::Cut { .. } | T::Partition { .. } | T::Links(_) | T::Transfer { .. } | T::StallDisk { .. } => () }; let _ = T::PLAIN; let _ = T::name; let _ = T::number; let _ = T::ends; }
    { use wavetank::sim::FaultSchedules as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::running; let _ = T::endings; let _ = T::of; }
    { use wavetank::sim::Finished as T; let _ = |value: &T| match value { T { client: _, serial: _, op: _, called_us: _, returned_us: _, outcome: _ } => () }; }
    { use wavetank::sim::FinishedRequest as T; let _ = |value: &T| match value { T { client: _, serial: _, op: _, called_us: _, returned_us: _, outcome: _ } => () }; }
    { use wavetank::sim::GuardList as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::sim::Guards as T; let _ = |value: &T| match value { T { .. } => () }; }
    { use wavetank::sim::Link; }
    { use wavetank::sim::LinkPreset as T; let _ = |value: &T| match value { T::Halves { .. } | T::MinorityLeader { .. } | T::Ring { .. } | T::Bridge { .. } | T::OneWay { .. } | T::QuorumLoss { .. } | T::ConstrainedElection { .. } | T::Chained { .. } => () }; let _ = T::ALL; let _ = T::name; let _ = T::title; let _ = T::sentence; let _ = T::cuts; }
    { use wavetank::sim::LinkPreset as T; let _ = |value: &T| match value { T::Halves { .. } | T::MinorityLeader { .. } | T::Ring { .. } | T::Bridge { .. } | T::OneWay { .. } | T::QuorumLoss { .. } | T::ConstrainedElection { .. } | T::Chained { .. } => () }; let _ = T::ALL; let _ = T::name; let _ = T::title; let _ = T::sentence; let _ = T::servers_min; let _ = T::cuts; }
    { use wavetank::sim::LinkPresetServers as T; let _ = |value: &T| match value { T { servers: _, leader: _, first: _, last_in_log: _ } => () }; }
    { use wavetank::sim::MessageAwaitingWrite as T; let _ = |value: &T| match value { T { message: _, after: _, cause: _ } => () }; }
    { use wavetank::sim::Network as T; let _ = |value: &T| match value { T { default: _, .. } => () }; let _ = T::new; let _ = T::link; let _ = T::own_link; let _ = T::set_link; let _ = T::is_cut; let _ = T::any_cut; let _ = T::cuts; let _ = T::set_cuts; let _ = T::packets; let _ = T::flying; let _ = T::held; let _ = T::between; let _ = T::packet; let _ = T::send; let _ = T::duplicate; let _ = T::next_copy; let _ = T::next_arrival_us; let _ = T::last_arrival_us; let _ = T::next_to_arrive; let _ = T::take_next; let _ = T::take; let _ = T::put_back; let _ = T::hold; let _ = T::release; }
    { use wavetank::sim::NetworkLinkOptions; }
    { use wavetank::sim::Options; }
    { use wavetank::sim::Outcome as T; let _ = |value: &T| match value { T::Done(_) | T::Failed { .. } | T::Unknown { .. } => () }; }
    { use wavetank::sim::Packet as T; let _ = |value: &T| match value { T { name: _, arrives_us: _, cause: _, also: _, content: _, held: _, doomed: _ } => () }; }
    { use wavetank::sim::PacketContent as T; let _ = |value: &T| match value { T::Raft(_) | T::Request { serial: _, op: _, session: _, mode: _ } | T::Response { serial: _, answer: _ } => () }; }
    { use wavetank::sim::PacketName as T; let _ = |value: &T| match value { T { from: _, to: _, sent_us: _, k: _, copy: _ } => () }; }
    { use wavetank::sim::Pending as T; let _ = |value: &T| match value { T { write: _, from_us: _, done_us: _, cause: _ } => () }; }
    { use wavetank::sim::PendingClientRead as T; let _ = |value: &T| match value { T { client: _, serial: _, key: _ } => () }; }
    { use wavetank::sim::PendingWrite as T; let _ = |value: &T| match value { T { write: _, from_us: _, done_us: _, cause: _ } => () }; }
    { use wavetank::sim::PeriodicFaultSchedule as T; let _ = |value: &T| match value { T { fault: _, every_us: _, for_us: _, next_us: _, done: _, cause: _ } => () }; let _ = T::action; }
    { use wavetank::sim::Places as T; let _ = |value: &T| match value { T { servers: _, leader: _, first: _, last_in_log: _ } => () }; }
    { use wavetank::sim::ProposedRequest as T; let _ = |value: &T| match value { T { client: _, serial: _, term: _ } => () }; }
    { use wavetank::sim::Purpose as T; let _ = |value: &T| match value { T::ElectionTimeout { .. } | T::Latency { .. } | T::Loss { .. } | T::Duplication { .. } | T::CopyLatency { .. } | T::Fsync { .. } | T::Schedule { .. } | T::Workload { .. } => () }; }
    { use wavetank::sim::QUEUE_MAX; }
    { use wavetank::sim::QueuedRequest as T; let _ = |value: &T| match value { T { op: _, to: _, mode: _ } => () }; }
    { use wavetank::sim::RandomSamplePurpose as T; let _ = |value: &T| match value { T::ElectionTimeout { .. } | T::Latency { .. } | T::Loss { .. } | T::Duplication { .. } | T::CopyLatency { .. } | T::Fsync { .. } | T::Schedule { .. } | T::Workload { .. } => () }; }
    { use wavetank::sim::Read as T; let _ = |value: &T| match value { T { client: _, serial: _, key: _ } => () }; }
    { use wavetank::sim::Refusal as T; let _ = |value: &T| match value { T::NoSuchServer { server: _, servers: _ } | T::Down { server: _ } | T::Up { server: _ } | T::Paused { server: _ } | T::NotPaused { server: _ } | T::NoTimer { server: _, timer: _ } | T::Follows { server: _ } | T::NotLeader { server: _ } | T::NothingToSend { server: _, peer: _ } | T::NoSuchMessage { message: _ } | T::Held { message: _ } | T::NotHeld { message: _ } | T::ClientLink { .. } | T::ReceiverGone { receiver: _ } | T::SameServer { server: _ } | T::NoLeader { .. } | T::Retired { server: _ } | T::Full { .. } | T::Declined { server: _, why: _ } | T::BeyondPaper { .. } | T::Already { .. } | T::Nonsense { why: _ } => () }; let _ = T::said; }
    { use wavetank::sim::Request as T; let _ = |value: &T| match value { T { client: _, serial: _, term: _ } => () }; }
    { use wavetank::sim::RequestOutcome as T; let _ = |value: &T| match value { T::Done(_) | T::Failed { .. } | T::Unknown { .. } => () }; }
    { use wavetank::sim::Running as T; let _ = |value: &T| match value { T { from_us: _, fires_us: _, cause: _ } => () }; }
    { use wavetank::sim::RunningTimer as T; let _ = |value: &T| match value { T { from_us: _, fires_us: _, cause: _ } => () }; }
    { use wavetank::sim::SPAN_US_MAX; }
    { use wavetank::sim::Schedule as T; let _ = |value: &T| match value { T { fault: _, every_us: _, for_us: _, next_us: _, done: _, cause: _ } => () }; let _ = T::action; }
    { use wavetank::sim::ScheduledFaultKind as T; let _ = |value: &T| match value { T::Crash { .. } | T::CrashLeader { .. } | T::Pause { .. } | T::Cut { .. } | T::Partition { .. } | T::Links(_) | T::Transfer { .. } | T::StallDisk { .. } => () }; let _ = T::PLAIN; let _ = T::name; let _ = T::number; let _ = T::ends; }
    { use wavetank::sim::ScheduledRecovery as T; let _ = |value: &T| match value { T { at_us: _, action: _, cause: _ } => () }; }
    { use wavetank::sim::Schedules as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::running; let _ = T::endings; let _ = T::of; }
    { use wavetank::sim::Seed as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::sim::Sent as T; let _ = |value: &T| match value { T::One(_) | T::Several(_) => () }; let _ = T::push; }
    { use wavetank::sim::SentPackets as T; let _ = |value: &T| match value { T::One(_) | T::Several(_) => () }; let _ = T::push; }
    { use wavetank::sim::Server as T; let _ = |value: &T| match value { T { node: _, store: _, applied: _, up: _, paused: _, disk: _, retired: _, clock_ppm: _, waiting: _, requests: _, reads: _, held: _, inbox: _, heard: _, .. } => () }; let _ = T::brief; let _ = T::new; let _ = T::timer; let _ = T::synced; let _ = T::next_timer; let _ = T::is_active; let _ = T::summary; }
    { use wavetank::sim::Server as T; let _ = |value: &T| match value { T { node: _, store: _, applied: _, up: _, paused: _, disk: _, retired: _, clock_ppm: _, waiting: _, requests: _, reads: _, held: _, inbox: _, heard: _, .. } => () }; let _ = T::new; let _ = T::timer; let _ = T::synced; let _ = T::next_timer; let _ = T::is_active; let _ = T::brief; }
    { use wavetank::sim::ServerStateChange as T; let _ = |value: &T| match value { T { before: _, after: _, log_from: _ } => () }; }
    { use wavetank::sim::ServerSummary as T; let _ = |value: &T| match value { T { up: _, paused: _, role: _, term: _, voted_for: _, leader: _, last_index: _, last_term: _, durable_index: _, commit: _, applied: _, first_index: _, configuration: _, transferring: _ } => () }; }
    { use wavetank::sim::Setup as T; let _ = |value: &T| match value { T { servers: _, seed: _, options: _, rules_off: _ } => () }; let _ = T::new; let _ = T::check; let _ = T::check_new; }
    { use wavetank::sim::Shape as T; let _ = |value: &T| match value { T::Uniform { .. } | T::LongTail { .. } => () }; let _ = T::within; }
    { use wavetank::sim::SimOptions; }
    { use wavetank::sim::StepFactsForChecker as T; let _ = |value: &T| match value { T { event: _, server: _, client: _, acted: _, log_from: _, reborn: _, took_effect: _ } => () }; }
    { use wavetank::sim::Stepped as T; let _ = |value: &T| match value { T { event: _, server: _, client: _, acted: _, log_from: _, reborn: _, took_effect: _ } => () }; }
    { use wavetank::sim::TookEffect as T; let _ = |value: &T| match value { T { index: _, client: _, serial: _ } => () }; }
    { use wavetank::sim::Waiting as T; let _ = |value: &T| match value { T { message: _, after: _, cause: _ } => () }; }
    { use wavetank::sim::Watch; }
    { use wavetank::sim::What as T; let _ = |value: &T| match value { T::Acted { action: _, refused: _ } | T::Fired { timer: _ } | T::Delivered { message: _, content: _ } | T::Dropped { message: _, content: _, reason: _ } | T::Queued { message: _, content: _ } | T::Synced { token: _ } | T::Woke { client: _, serial: _, timed_out: _ } | T::Ticked { client: _ } => () }; }
    { use wavetank::sim::Wish as T; let _ = |value: &T| match value { T { op: _, to: _, mode: _ } => () }; }
    { use wavetank::sim::Workload as T; let _ = |value: &T| match value { T { clients: _, every_us: _, reads_ppm: _, increments_ppm: _, keys: _, hot_ppm: _, mode: _ } => () }; let _ = T::none; let _ = T::check; }
    { use wavetank::sim::World as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::in_state; let _ = T::check; let _ = T::client; let _ = T::stand_in; let _ = T::setup; let _ = T::options; let _ = T::rules; let _ = T::now_us; let _ = T::at_instant; let _ = T::events; let _ = T::is_manual; let _ = T::servers; let _ = T::server; let _ = T::leaders; let _ = T::leader; let _ = T::ids; let _ = T::network; let _ = T::clients; let _ = T::schedules; let _ = T::workload; let _ = T::next_us; let _ = T::new; let _ = T::pass_to; }
    { use wavetank::sim::World as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::stand_in; let _ = T::in_state; let _ = T::check; let _ = T::client; let _ = T::spare_client; let _ = T::setup; let _ = T::options; let _ = T::rules; let _ = T::now_us; let _ = T::at_instant; let _ = T::events; let _ = T::is_manual; let _ = T::servers; let _ = T::server; let _ = T::leaders; let _ = T::leader; let _ = T::ids; let _ = T::network; let _ = T::clients; let _ = T::schedules; let _ = T::workload; let _ = T::next_us; let _ = T::new; let _ = T::pass_to; }
    { use wavetank::sim::WorldObserver; }
    { use wavetank::sim::chaos::Adversary as T; let _ = |value: &T| match value { T { slow: _, .. } => () }; let _ = T::new; let _ = T::next; let _ = T::interrupts; }
    { use wavetank::sim::chaos::Calm as T; let _ = |value: &T| match value { T { majority: _, disturbed: _, actions: _ } => () }; }
    { use wavetank::sim::chaos::Hand as T; let _ = |value: &T| match value { T { slow: _, .. } => () }; let _ = T::new; let _ = T::next; let _ = T::interrupts; }
    { use wavetank::sim::chaos::MajorityHealingPlan as T; let _ = |value: &T| match value { T { majority: _, disturbed: _, actions: _ } => () }; }
    { use wavetank::sim::chaos; }
    { use wavetank::sim::notation::ClusterStatePattern as T; let _ = |value: &T| match value { T { servers: _, may_be_part: _, .. } => () }; let _ = T::with_labels; let _ = T::parse; let _ = T::parse_lenient; let _ = T::lines; let _ = T::notes; let _ = T::is_well_formed; let _ = T::describe_objection; let _ = T::of_size; let _ = T::filled; let _ = T::fits; let _ = T::highest_term; let _ = T::with_leader_terms; let _ = T::objections; let _ = T::objections_at_any_size; }
    { use wavetank::sim::notation::LineSkipReason as T; let _ = |value: &T| match value { T::Decoration { .. } | T::Comment { .. } | T::Question { .. } | T::NoServer { .. } | _ => () }; }
    { use wavetank::sim::notation::Objection as T; let _ = |value: &T| match value { T { why: _, section: _ } => () }; }
    { use wavetank::sim::notation::PastedLine as T; let _ = |value: &T| match value { T { number: _, text: _, skipped: _, unused: _, .. } => () }; }
    { use wavetank::sim::notation::Pattern as T; let _ = |value: &T| match value { T { servers: _, may_be_part: _, .. } => () }; let _ = T::of_size; let _ = T::filled; let _ = T::fits; let _ = T::highest_term; let _ = T::with_leader_terms; let _ = T::objections; let _ = T::objections_at_any_size; let _ = T::parse; }
    { use wavetank::sim::notation::Pattern as T; let _ = |value: &T| match value { T { servers: _, may_be_part: _, .. } => () }; let _ = T::parse; let _ = T::parse_lenient; let _ = T::notes; let _ = T::is_well_formed; let _ = T::with_labels; let _ = T::of_size; let _ = T::filled; let _ = T::fits; let _ = T::highest_term; let _ = T::with_leader_terms; let _ = T::objections; let _ = T::objections_at_any_size; }
    { use wavetank::sim::notation::ServerPattern as T; let _ = |value: &T| match value { T { server: _, name: _, role: _, term: _, entries: _, commit: _, .. } => () }; let _ = T::label; let _ = T::leads; }
    { use wavetank::sim::notation::ServerPattern as T; let _ = |value: &T| match value { T { server: _, name: _, role: _, term: _, entries: _, commit: _, .. } => () }; let _ = T::leads; }
    { use wavetank::sim::notation::ServerPattern as T; let _ = |value: &T| match value { T { server: _, name: _, role: _, term: _, entries: _, last_entry: _, commit: _, vote: _, .. } => () }; let _ = T::label; let _ = T::leads; }
    { use wavetank::sim::notation::ServerShorthand as T; let _ = |value: &T| match value { T { server: _, role: _, term: _, covered: _, entries: _, commit: _ } => () }; }
    { use wavetank::sim::notation::Shorthand as T; let _ = |value: &T| match value { T { server: _, role: _, term: _, covered: _, entries: _, commit: _ } => () }; }
    { use wavetank::sim::notation::UnreachableReason as T; let _ = |value: &T| match value { T { why: _, section: _ } => () }; }
    { use wavetank::sim::notation::write_whole; }
    { use wavetank::sim::notation; }
    { use wavetank::sim::options::Choice; }
    { use wavetank::sim::options::ELECTION_US_LEAST; }
    { use wavetank::sim::options::EnumOption; }
    { use wavetank::sim::options::Field as T; let _ = |value: &T| match value { T::Flag(_) | T::Count(_) | T::Time(_) | T::Range(_) | T::Share(_) | T::Choice(_) => () }; }
    { use wavetank::sim::options::GROUPS; }
    { use wavetank::sim::options::Link as T; let _ = |value: &T| match value { T { latency: _, shape: _, loss_ppm: _, duplicate_ppm: _ } => () }; }
    { use wavetank::sim::options::Named; }
    { use wavetank::sim::options::NamedVariants; }
    { use wavetank::sim::options::NetworkLinkOptions as T; let _ = |value: &T| match value { T { latency: _, shape: _, loss_ppm: _, duplicate_ppm: _ } => () }; }
    { use wavetank::sim::options::OptionFieldAccessor as T; let _ = |value: &T| match value { T::Flag(_) | T::Count(_) | T::Time(_) | T::Range(_) | T::Share(_) | T::Choice(_) => () }; }
    { use wavetank::sim::options::OptionSpec as T; let _ = |value: &T| match value { T { name: _, section: _, field: _ } => () }; let _ = T::label; let _ = T::get; let _ = T::set; let _ = T::choices; let _ = T::about; }
    { use wavetank::sim::options::Options as T; let _ = |value: &T| match value { T { election: _, heartbeat_us: _, link: _, fsync: _, noop: _, backtracking: _, max_entries: _, client_timeout_us: _, client_attempts: _, workload_every_us: _, window: _, write_before_send: _, pre_vote: _, check_quorum: _, stickiness: _, lease: _, drift_ppm: _, catch_up_rounds: _, snapshot_every: _, snapshot_chunk: _, sessions: _, session_life: _, reads: _, hand_over_on_removal: _, stand_after_loss: _, silent_refusal: _, unanimous_start: _, bootstrap: _, paper: _ } => () }; let _ = T::raftscope; let _ = T::paper; let _ = T::restricted_to_paper; let _ = T::for_server; let _ = T::check; let _ = T::check_new; let _ = T::warnings_of_disk; let _ = T::warnings; }
    { use wavetank::sim::options::Row as T; let _ = |value: &T| match value { T { name: _, section: _, field: _ } => () }; let _ = T::about; let _ = T::label; let _ = T::get; let _ = T::set; let _ = T::choices; }
    { use wavetank::sim::options::Row as T; let _ = |value: &T| match value { T { name: _, section: _, field: _ } => () }; let _ = T::label; let _ = T::get; let _ = T::set; let _ = T::choices; let _ = T::about; }
    { use wavetank::sim::options::SimOptions as T; let _ = |value: &T| match value { T { election: _, heartbeat_us: _, link: _, fsync: _, noop: _, backtracking: _, max_entries: _, client_timeout_us: _, client_attempts: _, workload_every_us: _, window: _, write_before_send: _, pre_vote: _, check_quorum: _, stickiness: _, lease: _, drift_ppm: _, catch_up_rounds: _, snapshot_every: _, snapshot_chunk: _, sessions: _, session_life: _, reads: _, hand_over_on_removal: _, stand_after_loss: _, silent_refusal: _, unanimous_start: _, bootstrap: _, paper: _ } => () }; let _ = T::raftscope; let _ = T::paper; let _ = T::restricted_to_paper; let _ = T::for_server; let _ = T::check; let _ = T::check_new; let _ = T::warnings_of_disk; let _ = T::warnings; }
    { use wavetank::sim::options; }
    { use wavetank::sim::sites::SITES_MAX; }
    { use wavetank::sim::sites::SiteLayout as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::from_world; let _ = T::groups; let _ = T::site_of; let _ = T::round_trips_us; let _ = T::longest_round_trip_us; let _ = T::suggest_election_timeout; let _ = T::truncated; let _ = T::latency; let _ = T::list_link_actions; let _ = T::parse; let _ = T::count_servers; let _ = T::sites_text; let _ = T::rtt_text; let _ = T::describe_round_trips; let _ = T::warn_of_timeout; }
    { use wavetank::sim::sites::SiteOperation as T; let _ = |value: &T| match value { T::Crash { .. } | T::Restart { .. } | T::CutOff { .. } | _ => () }; let _ = T::list_actions; }
    { use wavetank::sim::sites; }
    { use wavetank::sim; }
    { use wavetank::simulation::asked::Beginning as T; let _ = |value: &T| match value { T { setup: _, start: _ } => () }; }
    { use wavetank::simulation::asked; }
    { use wavetank::simulation::reach::Reached as T; let _ = |value: &T| match value { T { recording: _, steps: _, objections: _, sentence: _ } => () }; }
    { use wavetank::simulation::reach; }
    { use wavetank::simulation; }
    { use wavetank::timeline::ACTIONS_MAX; }
    { use wavetank::timeline::ActionJournal as T; let _ = |value: &T| match value { T { whole: _, actions: _, moment: _ } => () }; let _ = T::applied_to; }
    { use wavetank::timeline::Actor; }
    { use wavetank::timeline::BRANCHES_MAX; }
    { use wavetank::timeline::Branch as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::differs; let _ = T::standing; let _ = T::made_by; let _ = T::tape; let _ = T::id; let _ = T::name; let _ = T::is_named; let _ = T::origin; let _ = T::recording; let _ = T::captions; let _ = T::term_history; let _ = T::events_known; let _ = T::known_us; let _ = T::is_known; let _ = T::replay_status; let _ = T::recorded_semantics; }
    { use wavetank::timeline::Branch as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::id; let _ = T::name; let _ = T::is_named; let _ = T::origin; let _ = T::recording; let _ = T::captions; let _ = T::tape; let _ = T::events_known; let _ = T::known_us; let _ = T::is_known; let _ = T::standing; let _ = T::made_by; }
    { use wavetank::timeline::BranchData as T; let _ = |value: &T| match value { T { name: _, parent: _, fork: _, recording: _, marks: _, captions: _ } => () }; let _ = T::standing; let _ = T::replay_status; }
    { use wavetank::timeline::BranchData as T; let _ = |value: &T| match value { T { name: _, parent: _, fork: _, recording: _, marks: _, captions: _ } => () }; let _ = T::standing; }
    { use wavetank::timeline::BranchId as T; let _ = |value: &T| match value { T(_) => () }; }
    { use wavetank::timeline::CAPTIONS_MAX; }
    { use wavetank::timeline::CAPTION_MAX; }
    { use wavetank::timeline::Caption as T; let _ = |value: &T| match value { T { until: _, text: _ } => () }; }
    { use wavetank::timeline::ClientDump as T; let _ = |value: &T| match value { T { id: _, believes: _, waits_for: _, queued: _, finished: _ } => () }; }
    { use wavetank::timeline::ClientState as T; let _ = |value: &T| match value { T { id: _, believes: _, waits_for: _, queued: _, finished: _ } => () }; }
    { use wavetank::timeline::DOCUMENT; }
    { use wavetank::timeline::DOCUMENT_ACTIONS_MAX; }
    { use wavetank::timeline::Differs as T; let _ = |value: &T| match value { T { same_until: _, by: _ } => () }; }
    { use wavetank::timeline::DigestMark as T; let _ = |value: &T| match value { T { events: _, digest: _ } => () }; }
    { use wavetank::timeline::Document as T; let _ = |value: &T| match value { T { wavetank: _, name: _, branches: _, current: _, open: _ } => () }; let _ = T::of; let _ = T::branch; let _ = T::forked; let _ = T::from_text; let _ = T::to_json; let _ = T::check; let _ = T::for_link; let _ = T::link_json; let _ = T::to_link; }
    { use wavetank::timeline::Document as T; let _ = |value: &T| match value { T { wavetank: _, name: _, branches: _, current: _, open: _ } => () }; let _ = T::with_digests; let _ = T::of; let _ = T::branch; let _ = T::forked; let _ = T::from_text; let _ = T::to_json; let _ = T::check; let _ = T::for_link; let _ = T::link_json; let _ = T::to_link; }
    { use wavetank::timeline::DocumentError as T; let _ = |value: &T| match value { T::TooLong(_) | T::NotOurs(_) | T::Other(_) | T::Unreadable(_) | T::Newer(_) | T::NoVersion(_) | T::Recording(_) | T::Branch(_, _) | T::Inconsistent(_) | T::Link(_) => () }; let _ = T::said; }
    { use wavetank::timeline::EVENTS_MAX; }
    { use wavetank::timeline::EntryState as T; let _ = |value: &T| match value { T { index: _, term: _, command: _ } => () }; }
    { use wavetank::timeline::FORMAT; }
    { use wavetank::timeline::InitialPlayback as T; let _ = |value: &T| match value { T { events: _, playing: _ } => () }; }
    { use wavetank::timeline::Journal as T; let _ = |value: &T| match value { T { whole: _, actions: _, moment: _ } => () }; let _ = T::applied_to; }
    { use wavetank::timeline::JournalPlaybackPosition as T; let _ = |value: &T| match value { T { at: _, events: _ } => () }; }
    { use wavetank::timeline::JsonParseError as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::told; let _ = T::lacks; let _ = T::message; }
    { use wavetank::timeline::JumpEventKind as T; let _ = |value: &T| match value { T::Event { .. } | T::Message { .. } | T::Action { .. } | T::Commit { .. } | T::Leader { .. } | T::Refusal { .. } | T::Deletion { .. } | T::Violation { .. } => () }; }
    { use wavetank::timeline::Landmark as T; let _ = |value: &T| match value { T::Event { .. } | T::Message { .. } | T::Action { .. } | T::Commit { .. } | T::Leader { .. } | T::Refusal { .. } | T::Deletion { .. } | T::Violation { .. } => () }; }
    { use wavetank::timeline::LogEntryDump as T; let _ = |value: &T| match value { T { index: _, term: _, command: _ } => () }; }
    { use wavetank::timeline::MARKS_MAX; }
    { use wavetank::timeline::MessageDump as T; let _ = |value: &T| match value { T { name: _, arrives_us: _, held: _, doomed: _, content: _ } => () }; }
    { use wavetank::timeline::MessageState as T; let _ = |value: &T| match value { T { name: _, arrives_us: _, held: _, doomed: _, content: _ } => () }; }
    { use wavetank::timeline::Moment as T; let _ = |value: &T| match value { T { at: _, events: _ } => () }; }
    { use wavetank::timeline::NAME_MAX; }
    { use wavetank::timeline::Opening as T; let _ = |value: &T| match value { T { events: _, playing: _ } => () }; }
    { use wavetank::timeline::Place as T; let _ = |value: &T| match value { T { events: _, at_us: _ } => () }; }
    { use wavetank::timeline::Played; }
    { use wavetank::timeline::Point; }
    { use wavetank::timeline::RUN_US_MAX; }
    { use wavetank::timeline::Recording as T; let _ = |value: &T| match value { T { format: _, semantics: _, start: _, setup: _, actions: _, end: _ } => () }; let _ = T::new; let _ = T::from_json; let _ = T::with_rules_on; let _ = T::to_json; let _ = T::check; }
    { use wavetank::timeline::RecordingError as T; let _ = |value: &T| match value { T::TooLong(_) | T::Unreadable(_) | T::Newer(_) | T::NewerMeaning(_) | T::NoFormat { .. } | T::NoMeaning { .. } | T::Setup(_) | T::Start(_) | T::RunsTooLong(_) | T::OutOfOrder(_) | T::TooManyEvents(_) => () }; let _ = T::said; }
    { use wavetank::timeline::ReplayCursor as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::begin; let _ = T::rest; let _ = T::next_us; let _ = T::step; }
    { use wavetank::timeline::ReplayDivergenceRange as T; let _ = |value: &T| match value { T { same_until: _, by: _ } => () }; }
    { use wavetank::timeline::ReplayMatchStatus as T; let _ = |value: &T| match value { T::Own { .. } | T::Open { .. } | T::Unmarked { .. } | T::Differs(_) | T::GoneOn { .. } => () }; }
    { use wavetank::timeline::Row; }
    { use wavetank::timeline::Run as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::start; let _ = T::shorthand; let _ = T::new; let _ = T::from_start; let _ = T::replay; let _ = T::keep_events; let _ = T::world; let _ = T::checker; let _ = T::violations; let _ = T::events; let _ = T::event; let _ = T::digest; let _ = T::stamp; let _ = T::recording; let _ = T::actions; let _ = T::next_us; let _ = T::step; let _ = T::run_until; let _ = T::act; let _ = T::branch_at; }
    { use wavetank::timeline::RunDocument as T; let _ = |value: &T| match value { T { wavetank: _, name: _, branches: _, current: _, open: _ } => () }; let _ = T::with_digests; let _ = T::of; let _ = T::branch; let _ = T::forked; let _ = T::from_text; let _ = T::to_json; let _ = T::check; let _ = T::for_link; let _ = T::link_json; let _ = T::to_link; }
    { use wavetank::timeline::RunDriver; }
    { use wavetank::timeline::RunPosition as T; let _ = |value: &T| match value { T { events: _, at_us: _ } => () }; }
    { use wavetank::timeline::RunStateDump as T; let _ = |value: &T| match value { T { now_us: _, events: _, seed: _, manual: _, leaders: _, servers: _, messages: _, clients: _, cuts: _, schedules: _, workload: _, violations: _ } => () }; let _ = T::of; }
    { use wavetank::timeline::RunTimestamp as T; let _ = |value: &T| match value { T { at_us: _, k: _ } => () }; }
    { use wavetank::timeline::SEMANTICS; }
    { use wavetank::timeline::Script as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::begin; let _ = T::rest; let _ = T::next_us; let _ = T::step; }
    { use wavetank::timeline::SeekTarget as T; let _ = |value: &T| match value { T::Events(_) | T::Time(_) | T::Start { .. } | T::End { .. } => () }; }
    { use wavetank::timeline::SeriesPoint; }
    { use wavetank::timeline::ServerDump as T; let _ = |value: &T| match value { T { id: _, brief: _, log: _, votes: _, progress: _, store: _, waiting: _ } => () }; }
    { use wavetank::timeline::ServerState as T; let _ = |value: &T| match value { T { id: _, brief: _, log: _, votes: _, progress: _, store: _, waiting: _ } => () }; }
    { use wavetank::timeline::Stamp as T; let _ = |value: &T| match value { T { at_us: _, k: _ } => () }; }
    { use wavetank::timeline::Stamped as T; let _ = |value: &T| match value { T { when: _, action: _ } => () }; }
    { use wavetank::timeline::Standing as T; let _ = |value: &T| match value { T::Own { .. } | T::Open { .. } | T::Unmarked { .. } | T::Differs(_) | T::GoneOn { .. } => () }; }
    { use wavetank::timeline::Start as T; let _ = |value: &T| match value { T::Empty { .. } | T::State(_) => () }; let _ = T::world; }
    { use wavetank::timeline::StartState as T; let _ = |value: &T| match value { T::Empty { .. } | T::State(_) => () }; let _ = T::world; }
    { use wavetank::timeline::State as T; let _ = |value: &T| match value { T { now_us: _, events: _, seed: _, manual: _, leaders: _, servers: _, messages: _, clients: _, cuts: _, schedules: _, workload: _, violations: _ } => () }; let _ = T::of; }
    { use wavetank::timeline::StoppableReplayObserver; }
    { use wavetank::timeline::TEXT_MAX; }
    { use wavetank::timeline::TRACE_MAX; }
    { use wavetank::timeline::Tape; }
    { use wavetank::timeline::Target as T; let _ = |value: &T| match value { T::Events(_) | T::Time(_) | T::Start { .. } | T::End { .. } => () }; }
    { use wavetank::timeline::TermHistory; }
    { use wavetank::timeline::TimeSeries; }
    { use wavetank::timeline::TimedAction as T; let _ = |value: &T| match value { T { when: _, action: _ } => () }; }
    { use wavetank::timeline::Timeline as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::differs; let _ = T::tell; let _ = T::call; let _ = T::go_on_here; let _ = T::tape; let _ = T::name; let _ = T::branches; let _ = T::find_branch; let _ = T::parent; let _ = T::switch; let _ = T::left_at; let _ = T::add; let _ = T::set_captions; let _ = T::rename; let _ = T::set_default_name; let _ = T::delete; let _ = T::undo; let _ = T::can_undo; let _ = T::continue_with_current_semantics; let _ = T::document; let _ = T::open; let _ = T::new; let _ = T::of; let _ = T::run; let _ = T::branch; let _ = T::recording; let _ = T::events_known; let _ = T::known_us; let _ = T::end_us; let _ = T::term_history; let _ = T::is_at_end; let _ = T::trace; let _ = T::seek; let _ = T::fork; let _ = T::go_to; let _ = T::before_last_action; let _ = T::set_live; let _ = T::is_live; let _ = T::awaits_answers; let _ = T::take_answers; let _ = T::check_guests; }
    { use wavetank::timeline::Timeline as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::name; let _ = T::branches; let _ = T::find_branch; let _ = T::parent; let _ = T::switch; let _ = T::left_at; let _ = T::add; let _ = T::tell; let _ = T::rename; let _ = T::call; let _ = T::delete; let _ = T::undo; let _ = T::can_undo; let _ = T::go_on_here; let _ = T::document; let _ = T::open; let _ = T::new; let _ = T::of; let _ = T::run; let _ = T::branch; let _ = T::recording; let _ = T::events_known; let _ = T::known_us; let _ = T::end_us; let _ = T::tape; let _ = T::is_at_end; let _ = T::trace; let _ = T::seek; let _ = T::fork; let _ = T::go_to; let _ = T::before_last_action; }
    { use wavetank::timeline::Timeline as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::name; let _ = T::branches; let _ = T::find_branch; let _ = T::parent; let _ = T::switch; let _ = T::left_at; let _ = T::add; let _ = T::tell; let _ = T::rename; let _ = T::call; let _ = T::delete; let _ = T::undo; let _ = T::can_undo; let _ = T::go_on_here; let _ = T::document; let _ = T::open; let _ = T::set_live; let _ = T::is_live; let _ = T::awaits_answers; let _ = T::take_answers; let _ = T::check_guests; let _ = T::new; let _ = T::of; let _ = T::run; let _ = T::branch; let _ = T::recording; let _ = T::events_known; let _ = T::known_us; let _ = T::end_us; let _ = T::tape; let _ = T::is_at_end; let _ = T::trace; let _ = T::seek; let _ = T::fork; let _ = T::go_to; let _ = T::before_last_action; }
    { use wavetank::timeline::Unread as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::lacks; let _ = T::told; }
    { use wavetank::timeline::UntracedReplayResult; }
    { use wavetank::timeline::Viewer; }
    { use wavetank::timeline::compare::COMPARED_MAX; }
    { use wavetank::timeline::compare::ComparedRequestStatus as T; let _ = |value: &T| match value { T::NotAsked { .. } | T::Waits { .. } | T::Over(_) => () }; }
    { use wavetank::timeline::compare::Comparing as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::onwards; let _ = T::branches; let _ = T::go_on; }
    { use wavetank::timeline::compare::Comparison as T; let _ = |value: &T| match value { T { parting: _, differences: _, tapes: _, end_us: _, cut_short: _ } => () }; }
    { use wavetank::timeline::compare::Difference as T; let _ = |value: &T| match value { T::Length(_) | T::Leader(_, _) | T::Server(_, _) | T::Log(_, _, _) | T::Commit(_, _) | T::Value(_, _) | T::Request(_, _, _, _) | T::Broken(_, _) | T::More(_) => () }; }
    { use wavetank::timeline::compare::FinalStateDifference as T; let _ = |value: &T| match value { T::Length(_) | T::Leader(_, _) | T::Server(_, _) | T::Log(_, _, _) | T::Commit(_, _) | T::Value(_, _) | T::Request(_, _, _, _) | T::Broken(_, _) | T::More(_) => () }; }
    { use wavetank::timeline::compare::FirstRunDifference as T; let _ = |value: &T| match value { T { same: _, same_until_us: _, first: _, runs: _ } => () }; }
    { use wavetank::timeline::compare::Is as T; let _ = |value: &T| match value { T { role: _, term: _ } => () }; }
    { use wavetank::timeline::compare::Knows as T; let _ = |value: &T| match value { T::NotAsked { .. } | T::Waits { .. } | T::Over(_) => () }; }
    { use wavetank::timeline::compare::Pair; }
    { use wavetank::timeline::compare::Parting as T; let _ = |value: &T| match value { T { same: _, same_until_us: _, first: _, runs: _ } => () }; }
    { use wavetank::timeline::compare::PerComparedRun; }
    { use wavetank::timeline::compare::RoleAndTerm as T; let _ = |value: &T| match value { T { role: _, term: _ } => () }; }
    { use wavetank::timeline::compare::RunComparer as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::go_on; let _ = T::new; let _ = T::onwards; let _ = T::branches; let _ = T::advance; }
    { use wavetank::timeline::compare::RunComparison as T; let _ = |value: &T| match value { T { parting: _, differences: _, tapes: _, end_us: _, cut_short: _ } => () }; }
    { use wavetank::timeline::compare; }
    { use wavetank::timeline::link::LINK; }
    { use wavetank::timeline::link::LINK_JSON_MAX; }
    { use wavetank::timeline::link::LINK_MAX; }
    { use wavetank::timeline::link::LinkError as T; let _ = |value: &T| match value { T::Newer(_) | T::NoVersion { .. } | T::TooLong(_) | T::Foreign(_, _) | T::CutOff { .. } | T::Damaged { .. } | T::Bomb { .. } => () }; let _ = T::said; }
    { use wavetank::timeline::link::NOTE; }
    { use wavetank::timeline::link::ShareLinkTooLong as T; let _ = |value: &T| match value { T::Characters(_) | T::Bytes(_) => () }; }
    { use wavetank::timeline::link::TooLong as T; let _ = |value: &T| match value { T::Characters(_) | T::Bytes(_) => () }; }
    { use wavetank::timeline::link; }
    { use wavetank::timeline::play; }
    { use wavetank::timeline::saved_run_list::BYTES_MAX; }
    { use wavetank::timeline::saved_run_list::SavedRunMetadata as T; let _ = |value: &T| match value { T { version: _, name: _, kept: _, began_ms: _, stored_ms: _, seed: _, servers: _, actions: _, branches: _, end_us: _, bytes: _, line: _ } => () }; let _ = T::describe; let _ = T::title; let _ = T::is_untouched; }
    { use wavetank::timeline::saved_run_list::UNNAMED_MAX; }
    { use wavetank::timeline::saved_run_list::UNTOUCHED_MAX; }
    { use wavetank::timeline::saved_run_list; }
    { use wavetank::timeline::shelf::BYTES_MAX; }
    { use wavetank::timeline::shelf::Record as T; let _ = |value: &T| match value { T { version: _, name: _, kept: _, began_ms: _, stored_ms: _, seed: _, servers: _, actions: _, branches: _, end_us: _, bytes: _, line: _ } => () }; let _ = T::describe; let _ = T::title; let _ = T::is_untouched; }
    { use wavetank::timeline::shelf::UNNAMED_MAX; }
    { use wavetank::timeline::shelf::UNTOUCHED_MAX; }
    { use wavetank::timeline::shelf; }
    { use wavetank::timeline::tape::Class as T; let _ = |value: &T| match value { T::Leader { .. } | T::Commit { .. } | T::Action { .. } | T::Violation { .. } | T::Snapshot { .. } | T::Deleted { .. } | T::Unserved { .. } | T::Scheduled { .. } => () }; let _ = T::ALL; }
    { use wavetank::timeline::tape::Class; }
    { use wavetank::timeline::tape::Cuts; }
    { use wavetank::timeline::tape::InForce as T; let _ = |value: &T| match value { T { term: _, configuration: _ } => () }; }
    { use wavetank::timeline::tape::InForce; }
    { use wavetank::timeline::tape::Life as T; let _ = |value: &T| match value { T::Up { .. } | T::Paused { .. } | T::Down { .. } | T::Retired { .. } => () }; }
    { use wavetank::timeline::tape::Life; }
    { use wavetank::timeline::tape::Mark; }
    { use wavetank::timeline::tape::MarkKind as T; let _ = |value: &T| match value { T::Leader { server: _, term: _ } | T::Commit { server: _, index: _ } | T::Action { server: _, refused: _ } | T::Violation { property: _, server: _ } | T::Snapshot { server: _, index: _ } | T::Deleted { server: _, from: _ } | T::Unserved { client: _, serial: _, failed: _ } | T::Scheduled { server: _, refused: _ } => () }; let _ = T::class; let _ = T::server; }
    { use wavetank::timeline::tape::MarkKind; }
    { use wavetank::timeline::tape::Standing as T; let _ = |value: &T| match value { T { life: _, role: _, term: _ } => () }; }
    { use wavetank::timeline::tape::Standing; }
    { use wavetank::timeline::tape::Tape as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::events; let _ = T::lanes; let _ = T::cuts; let _ = T::configurations; let _ = T::marks; let _ = T::find; let _ = T::until; let _ = T::changes; let _ = T::bytes; let _ = T::begin; let _ = T::note; let _ = T::note_violation; }
    { use wavetank::timeline::tape::Tape; }
    { use wavetank::timeline::tape; }
    { use wavetank::timeline::term_history::LeaderConfiguration as T; let _ = |value: &T| match value { T { term: _, configuration: _ } => () }; }
    { use wavetank::timeline::term_history::NotableEventKind as T; let _ = |value: &T| match value { T::Leader { .. } | T::Commit { .. } | T::Action { .. } | T::Violation { .. } | T::Snapshot { .. } | T::Deleted { .. } | T::Unserved { .. } | T::Scheduled { .. } => () }; let _ = T::ALL; }
    { use wavetank::timeline::term_history::RecordedCutLinks; }
    { use wavetank::timeline::term_history::ServerProcessStatus as T; let _ = |value: &T| match value { T::Up { .. } | T::Paused { .. } | T::Down { .. } | T::Retired { .. } => () }; }
    { use wavetank::timeline::term_history::ServerStatusRoleTerm as T; let _ = |value: &T| match value { T { life: _, role: _, term: _ } => () }; }
    { use wavetank::timeline::term_history::TermHistory as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::events; let _ = T::lanes; let _ = T::cuts; let _ = T::configurations; let _ = T::marks; let _ = T::find; let _ = T::until; let _ = T::changes; let _ = T::bytes; let _ = T::begin; let _ = T::note; let _ = T::note_violation; }
    { use wavetank::timeline::term_history::TermHistoryEvent as T; let _ = |value: &T| match value { T::Leader { server: _, term: _ } | T::Commit { server: _, index: _ } | T::Action { server: _, refused: _ } | T::Violation { property: _, server: _ } | T::Snapshot { server: _, index: _ } | T::Deleted { server: _, from: _ } | T::Unserved { client: _, serial: _, failed: _ } | T::Scheduled { server: _, refused: _ } => () }; let _ = T::class; let _ = T::server; }
    { use wavetank::timeline::term_history::TimedNotableEvent; }
    { use wavetank::timeline::term_history; }
    { use wavetank::timeline; }
    { use wavetank::why_questions::AnswerDemonstrationRun as T; let _ = |value: &T| match value { T { recording: _, marks: _, from: _ } => () }; }
    { use wavetank::why_questions::AskableEventKind as T; let _ = |value: &T| match value { T::Election { .. } | T::Refusal { .. } | T::Victory { .. } | T::StepDown { .. } | T::Rejection { .. } | T::Commit { .. } | T::Loss { .. } => () }; let _ = T::ALL; }
    { use wavetank::why_questions::EntryOriginAndReplicas as T; let _ = |value: &T| match value { T { created: _, op: _, copies: _, committed: _ } => () }; }
    { use wavetank::why_questions::Figure2Line as T; let _ = |value: &T| match value { T::Persistent { .. } | T::AppendTerm { .. } | T::AppendCheck { .. } | T::AppendConflict { .. } | T::AppendCommit { .. } | T::VoteTerm { .. } | T::VoteGrant { .. } | T::HigherTerm { .. } | T::FollowerTimeout { .. } | T::CandidateWins { .. } | T::CandidateStepsBack { .. } | T::CandidateTimeout { .. } | T::LeaderSends { .. } | T::LeaderCommits { .. } => () }; let _ = T::of; let _ = T::said; let _ = T::name; }
    { use wavetank::why_questions::LogEntryRef as T; let _ = |value: &T| match value { T { index: _, log: _ } => () }; }
    { use wavetank::why_questions::QuestionAnswer as T; let _ = |value: &T| match value { T { text: _, points: _, rule: _, line: _, events: _, then: _, run: _, example: _ } => () }; }
    { use wavetank::why_questions::QuestionAtEvent as T; let _ = |value: &T| match value { T { question: _, upto: _ } => () }; let _ = T::at; let _ = T::answer; let _ = T::label; }
    { use wavetank::why_questions::QuestionSearchMatch as T; let _ = |value: &T| match value { T::Question(_) | T::Other(_) => () }; }
    { use wavetank::why_questions::RunHeadline as T; let _ = |value: &T| match value { T { text: _, detail: _, .. } => () }; let _ = T::of_event; let _ = T::of_situation; let _ = T::of_violation; let _ = T::why; }
    { use wavetank::why_questions::RunQuestion as T; let _ = |value: &T| match value { T::Progress { .. } | T::Believes { .. } | T::Elections { .. } | T::Server(_, _) | T::Vote { voter: _, candidate: _ } | T::Committed(_) | T::Safe(_) | T::Erased(_) | T::Client(_) | T::Term(_) | T::WhatIf(_, _) | T::Event(_) | T::Last(_) | T::Meaning(_) => () }; let _ = T::name; }
    { use wavetank::why_questions::ServerWhyQuestion as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::TIMED_OUT; let _ = T::LEADS; let _ = T::ELECTED; let _ = T::WINS; let _ = T::NEXT; let _ = T::REJECTED; let _ = T::ALL; let _ = T::STEPPED_DOWN; let _ = T::SURVIVES; }
    { use wavetank::why_questions::TERMS; }
    { use wavetank::why_questions::WhatIfDelivery as T; let _ = |value: &T| match value { T::Dropped { .. } | T::Late { .. } | T::First { .. } => () }; let _ = T::ALL; let _ = T::name; }
    { use wavetank::why_questions::find; }
    { use wavetank::why_questions; }
    { use wavetank::words::Arg as T; let _ = |value: &T| match value { T::Name(_) | T::Number(_) | T::Time(_) | T::Moment(_) | T::Said(_) | T::All(_) => () }; }
    { use wavetank::words::Said as T; let _ = |value: &T| match value { T { .. } => () }; let _ = T::new; let _ = T::set; let _ = T::name; let _ = T::args; let _ = T::each_name; }
    { use wavetank::words::all; }
    { use wavetank::words::clauses; }
    { use wavetank::words; }
}
