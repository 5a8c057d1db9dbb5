// Package parleynode starts a Parley node with an empty store for one test. .ci/trials/etcd-tests/try sets its environment.
package parleynode

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Test is the part of testing.TB that etcd's substitute for it has, too.
type Test interface {
	Cleanup(func())
	Fatalf(format string, args ...interface{})
	TempDir() string
}

// A few tests run several nodes at once.
var running int

// Start returns the node's address once the node is ready. The node is killed when the test ends.
func Start(t Test, progressInterval time.Duration) string {
	firstPort, _ := strconv.Atoi(os.Getenv("NODE_PORT"))
	port := strconv.Itoa(firstPort + running)
	node := exec.Command(os.Getenv("NODE_LAUNCHER"), "dev")
	node.Env = append(os.Environ(), "PARLEY_DATA_DIRECTORY="+t.TempDir(), "PARLEY_HTTP_PORT="+port)
	if progressInterval > 0 {
		node.Env = append(node.Env, fmt.Sprintf("PARLEY_ETCD_PROGRESS_INTERVAL=%dms", progressInterval.Milliseconds()))
	}
	node.Stderr = os.Stderr
	node.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} // a test that times out runs no cleanup
	output, err := node.StdoutPipe()
	if err == nil {
		err = node.Start()
	}
	if err != nil {
		t.Fatalf("cannot start the node: %v", err)
	}
	running++
	t.Cleanup(func() {
		running--
		node.Process.Kill()
		node.Wait()
	})
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if strings.HasPrefix(lines.Text(), "ready") {
			return "127.0.0.1:" + port
		}
	}
	t.Fatalf("the node exited before it was ready")
	return ""
}
