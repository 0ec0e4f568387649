//go:build !linux

package grovetest

import "os/exec"

// endWithParent does nothing: only Linux notifies a process of the end of its parent.
func endWithParent(*exec.Cmd) {}
