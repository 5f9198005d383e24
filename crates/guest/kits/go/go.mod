module wavetank/lab

go 1.23
