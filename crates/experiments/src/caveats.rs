//! Says what besides Raft has shaped a result, and which parameter changes that.

use super::headline::join_sentences;
use super::metric::{MILLION, TrialMetric};
use super::results::distribution::PercentileStatistic;
use super::results::result_focus::ResultFocus;
use super::results::trial_runner_and_results::{ExperimentResults, SettingTrialResults};
use super::settings::parameter::TrialParameter;
use super::settings::setting_labels::describe_duration;
use super::settings::trial_parameters::TrialSetting;
use super::trials::running_trial::TRIAL_EVENTS_MAX;
use super::trials::trial::ELECTION_TRIALS;
use super::trials::trial_outcome::{TrialOutcome, UnfinishedCause};
use std::collections::BTreeSet;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::TimerRange;
use wavetank_sim::options::number_parsing_and_formatting::{ms_text, range_text};
use wavetank_sim::options::presets::describe_model;

/// The client's round trip is named from this share of a write's time or deadline on.
const CLIENT_DISTANCE_PERCENT: u64 = 20;

/// Something besides Raft that has shaped one setting's result.
struct ResultCaveat {
    /// A sentence that says what happened.
    fact: LocalizedText,
    /// A sentence that names the parameter to change.
    advice: LocalizedText,
    /// Of several settings with the same kind of caveat, the one with the highest weight is described.
    weight: u64,
}

const CAVEAT_FINDERS: [fn(&SettingTrialResults) -> Option<ResultCaveat>; 15] = [
    find_missing_election,
    find_time_limit,
    find_missing_agreement,
    find_event_limit,
    find_abandoned_writes,
    find_missed_deadline,
    find_skipped_faults,
    find_missed_leader,
    find_lost_leader,
    find_stuck_clients,
    find_client_retries,
    find_slow_retries,
    find_client_distance,
    find_timed_session,
    find_local_majority,
];

impl ExperimentResults {
    /// Returns a remark for each thing besides Raft that has shaped the results, such as a limit or the client.
    #[must_use]
    pub fn caveats(&self, focus: &ResultFocus) -> Vec<LocalizedText> {
        let distinct = (0..self.curves().len()).filter(|curve| !self.is_repeated_by_slider(*curve));
        let curves = Vec::from_iter(distinct.map(|curve| &self.curves()[curve]));
        let begun = Vec::from_iter(curves.iter().filter(|curve| !curve.values().is_empty()));
        let mut caveats = Vec::new();
        for find in CAVEAT_FINDERS {
            let mut found = Vec::from_iter(begun.iter().filter_map(|curve| Some((curve, find(curve)?))));
            let Some(worst) = (0..found.len()).max_by_key(|at| found[*at].1.weight) else { continue };
            let is_everywhere = found.len() == curves.len();
            let (curve, ResultCaveat { fact, advice, .. }) = found.remove(worst);

            let mut sentences = Vec::new();
            if is_everywhere && found.iter().all(|(_, it)| it.fact == fact) {
                sentences.push(fact);
            } else {
                sentences.push(say!("measure-caveat-with", setting = curve.describe_setting(), fact));
                sentences.extend(found.first().map(|(other, _)| {
                    say!("measure-caveat-others", count = found.len(), setting = other.describe_setting())
                }));
            }
            sentences.extend((!focus.is_in_lesson).then_some(advice));
            caveats.extend(join_sentences(sentences));
        }
        let compares_sizes = begun.windows(2).any(|pair| pair[0].setting.servers != pair[1].setting.servers);
        if compares_sizes && self.experiment().metric() == TrialMetric::Commit && !focus.is_in_lesson {
            caveats.push(say!("measure-no-load"));
        }
        let presets = BTreeSet::from_iter(begun.iter().filter_map(|curve| curve.setting.preset));
        caveats.extend(presets.into_iter().filter_map(describe_model));
        caveats
    }
}

/// Counts a curve's unusual outcomes of one kind. Returns `None` if there are none.
fn count_outcomes(curve: &SettingTrialResults, is_counted: fn(&TrialOutcome) -> bool) -> Option<u64> {
    let count = curve.unusual.iter().filter(|(_, outcome)| is_counted(outcome)).count();
    (count > 0).then_some(count as u64)
}

fn has_late_writes(curve: &SettingTrialResults) -> bool {
    curve.setting.metric == TrialMetric::Availability
        && curve.values().iter().flatten().any(|it| *it < MILLION)
}

fn find_time_limit(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.result == Err(UnfinishedCause::TimeLimit))?;
    let setting = &curve.setting;
    let limit = describe_duration(setting.limit_us);
    let fact = say!(
        "measure-time-limit",
        count,
        trials = curve.values().len(),
        metric = setting.metric.name(),
        limit
    );
    Some(ResultCaveat { fact, advice: advise_on_limit(setting), weight: count })
}

fn has_slow_votes(setting: &TrialSetting) -> bool {
    setting.options.raft.election.min_us < setting.slowest_round_us()
}

fn has_dead_link(setting: &TrialSetting) -> bool {
    setting.list_links().any(|(from, to)| setting.link(from, to).loss_ppm == MILLION)
}

fn advise_on_limit(setting: &TrialSetting) -> LocalizedText {
    let TimerRange { min_us, max_us } = setting.options.raft.election;
    if setting.options.link.loss_ppm == MILLION {
        say!("measure-advise-loss")
    } else if setting.metric == TrialMetric::Failover && min_us == max_us {
        say!("measure-advise-random", timeout = ms_text(min_us))
    } else if has_slow_votes(setting) {
        say!("measure-advise-timeout")
    } else {
        say!("measure-advise-raise", name = "limit")
    }
}

fn find_missing_agreement(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.result == Err(UnfinishedCause::NoAgreement))?;
    let setting = &curve.setting;
    let fact = say!(
        "measure-partial-leader",
        count,
        trials = curve.values().len(),
        limit = describe_duration(setting.limit_us)
    );
    let advice = if has_dead_link(setting) { say!("measure-advise-links") } else { advise_on_limit(setting) };
    Some(ResultCaveat { fact, advice, weight: count })
}

fn find_missing_election(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.result == Err(UnfinishedCause::NoElection))?;
    let setting = &curve.setting;
    let TimerRange { min_us, max_us } = setting.options.raft.election;
    let advice = match () {
        () if has_slow_votes(setting) => say!("measure-advise-timeout"),
        () if min_us == max_us => say!("measure-advise-random", timeout = ms_text(min_us)),
        () => say!("measure-advise-failover"),
    };
    let limit = describe_duration(setting.election_limit_us());
    Some(ResultCaveat {
        fact: say!("measure-no-election", count = ELECTION_TRIALS, limit),
        advice,
        weight: count,
    })
}

fn find_local_majority(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let setting = &curve.setting;
    let leader = setting
        .first_leader()
        .filter(|_| setting.metric == TrialMetric::Commit && setting.leader.is_none())?;
    let own = setting.sites.as_ref()?.groups().iter().find(|site| site.contains(leader))?;
    let servers = u32::from(setting.servers);
    (own.len() < servers && 2 * own.minus(setting.down_servers()).len() > servers).then(|| ResultCaveat {
        fact: say!("measure-local-majority"),
        advice: say!("measure-advise-leader"),
        weight: 0,
    })
}

fn find_event_limit(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.result == Err(UnfinishedCause::EventLimit))?;
    let fact = say!("measure-event-limit", count, trials = curve.values().len(), most = TRIAL_EVENTS_MAX);
    let advice = say!("measure-advise-events", metric = curve.setting.metric.name());
    Some(ResultCaveat { fact, advice, weight: count })
}

fn find_abandoned_writes(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.result == Err(UnfinishedCause::ClientGaveUp))?;
    let fact = say!("measure-gave-up", count, trials = curve.values().len());
    Some(ResultCaveat { fact, advice: say!("measure-advise-raise", name = "clientAttempts"), weight: count })
}

fn find_missed_deadline(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let is_always_late = has_late_writes(curve) && curve.values().iter().all(|value| *value == Some(0));
    is_always_late.then(|| ResultCaveat {
        fact: say!("measure-always-late", within = describe_duration(curve.setting.within_us)),
        advice: say!("measure-advise-raise", name = "within"),
        weight: curve.setting.within_us,
    })
}

fn find_skipped_faults(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let (count, due) = curve.count_skipped_faults();
    if count == 0 {
        return None;
    }
    let fault = curve.setting.format_value(TrialParameter::Fault);
    let fact = say!("measure-skipped", count, due, fault);
    let advice = if has_slow_votes(&curve.setting) {
        say!("measure-advise-timeout")
    } else {
        say!("measure-advise-skipped")
    };
    Some(ResultCaveat { fact, advice, weight: count })
}

fn find_missed_leader(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.disturbances.has_missed_leader)?;
    let fact = say!("measure-missed-leader", count, trials = curve.values().len());
    Some(ResultCaveat { fact, advice: say!("measure-advise-one-fault"), weight: count })
}

fn find_lost_leader(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.disturbances.has_lost_leader)?;
    let fact = say!("measure-lost-leader", count, trials = curve.values().len());
    Some(ResultCaveat { fact, advice: say!("measure-advise-raise", name = "timeout"), weight: count })
}

fn find_stuck_clients(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.disturbances.has_stuck_client)?;
    let fact = say!("measure-stuck-clients", count, trials = curve.values().len());
    Some(ResultCaveat { fact, advice: say!("measure-advise-check-quorum"), weight: count })
}

fn find_client_retries(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let count = count_outcomes(curve, |it| it.disturbances.has_client_timed_out)?;
    let timeout = describe_duration(curve.setting.options.client_timeout_us);
    let fact = say!("measure-client-retried", count, trials = curve.values().len(), timeout);
    let advice = say!("measure-advise-retries", has_loss = curve.setting.can_lose_writes());
    Some(ResultCaveat { fact, advice, weight: count })
}

/// Finds clients that wait longer than any write takes, and so try fewer than three servers before the deadline.
fn find_slow_retries(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let timeout_us = curve.setting.options.client_timeout_us;
    let is_slow = 3 * timeout_us > curve.setting.within_us && timeout_us > curve.setting.slowest_write_us();
    (is_slow && curve.setting.can_lose_writes() && has_late_writes(curve)).then(|| ResultCaveat {
        fact: say!("measure-client-waits", timeout = describe_duration(timeout_us)),
        advice: say!("measure-advise-client-timeout"),
        weight: timeout_us,
    })
}

fn find_client_distance(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let whole_us = match curve.setting.metric {
        TrialMetric::Commit => curve.distribution().value(PercentileStatistic::Median)?.into(),
        _ if has_late_writes(curve) => curve.setting.within_us,
        _ => return None,
    };
    let TimerRange { min_us, max_us } = curve.setting.client_link().latency;
    let round_trip = TimerRange { min_us: 2 * min_us, max_us: 2 * max_us };
    (100 * (min_us + max_us) > CLIENT_DISTANCE_PERCENT * whole_us).then(|| ResultCaveat {
        fact: say!("measure-client-distance", round_trip = range_text(round_trip).replace('-', "–")),
        advice: say!("measure-advise-client-latency"),
        weight: max_us,
    })
}

fn find_timed_session(curve: &SettingTrialResults) -> Option<ResultCaveat> {
    let setting = &curve.setting;
    let advice = if setting.times_session {
        say!("measure-advise-defaults")
    } else if setting.options.sessions
        && has_late_writes(curve)
        && 2 * setting.slowest_write_us() > setting.within_us
    {
        say!("measure-advise-raise", name = "within")
    } else {
        return None;
    };
    Some(ResultCaveat { fact: say!("measure-timed-session"), advice, weight: 0 })
}
