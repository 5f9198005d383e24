//! Decides whether a run reaches a step's goals, and in how many moves.

pub mod fewest_moves;
pub mod goal_tracker;
pub mod grading_conditions;
pub mod move_count;
pub mod solution_search;
