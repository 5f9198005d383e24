# The plot of result against setting, and the controls around a plot.

plot-heading = { $statistic ->
    [best] 最好的试验，竖条延伸到最差的一次
    [worst] 最差的试验，竖条延伸到最好的一次
    [p99] 第 99 百分位数，以及最好和最差的试验
    [mean] 平均值，以及最好和最差的试验
   *[median] 中位数，以及最好和最差的试验
}
plot-target = 目标：{ $value }
plot-x-axis = { $name }（大圆点：{ $value }）
plot-point-in-series = { $position }，{ $trial }
plot-keys = 图表。左右方向键切换圆点，上下方向键移到竖条的两端，Enter 打开该次试验。
plot-show-curves = 显示曲线
plot-show-dots = 显示圆点
plot-choose-metric = 测量指标
plot-metric = { $name ->
    [failover] 故障转移时间
    [commit] 提交时间
   *[availability] 可用性
}
plot-parameters = 可用参数：{ $names }。
