# The plot of result against setting, and the controls around a plot.

plot-heading = { $statistic ->
    [best] Best trial, with a bar to the worst
    [worst] Worst trial, with a bar to the best
    [p99] 99th percentile, with the best and worst trial
    [mean] Mean, with the best and worst trial
   *[median] Median, with the best and worst trial
}
plot-target = target: { $value }
plot-x-axis = { $name } (large dots: { $value })
plot-point-in-series = { $position }, { $trial }
plot-keys = The plot. Left and right change the dot, up and down move to the ends of its bar, and Enter opens the trial.
plot-show-curves = Show curves
plot-show-dots = Show dots
plot-choose-metric = What to measure
plot-metric = { $name ->
    [failover] Failover time
    [commit] Commit time
   *[availability] Availability
}
plot-parameters = Parameters: { $names }.
