//! Plays the run that the sheet's proof is drawn from.

use crate::picture::proof::{self, ProofView};

const EXAMPLE: &str = "# Proof
format: 3
minutes: 1

S3 lacks a committed entry, and asks S2 for its vote.

```start
S1:L2 / S2:F2 v1 / S3:F2
manual
propose S1 x=5
replicate S1 to S2
kill S2
restart S2
elect S3 by S2
```
";

pub fn read_example() -> Option<ProofView> {
    proof::source::of_last_commit(&wavetank_lessons::parse(EXAMPLE).ok()?.opening(0).ok()?)
}
