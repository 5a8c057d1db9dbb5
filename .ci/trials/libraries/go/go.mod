// This file is for editors and go vet. The script install builds the programs against the packaged module instead.
module trial

go 1.22

require dev.parley/parley v0.0.0

replace dev.parley/parley => ../../../../http/client-go
