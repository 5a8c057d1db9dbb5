module dev.parley/parley

go 1.22
