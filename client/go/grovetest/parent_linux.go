package grovetest

import (
	"os/exec"
	"syscall"
)

// endWithParent ends the members also when no cleanup runs, as after the timeout of go test.
func endWithParent(up *exec.Cmd) {
	up.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
}
