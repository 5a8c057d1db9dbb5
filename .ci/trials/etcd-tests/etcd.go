// Replaces the servers of etcd's integration tests with one Parley node. Each member of a test's cluster is a proxy to that node, so
// stopping a member cuts off its clients, but never costs the cluster its quorum.

package integration

import (
	"parleynode"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/testutil"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
)

var nodeAddress string

// Three tests call BeforeTest twice. The original then takes their own cluster for a goroutine leak, and skips them.
func BeforeTest(t testutil.TB, options ...TestOption) {
	if !insideTestContext {
		replacedBeforeTest(t, options...)
	}
}

func (c *cluster) Launch(t testutil.TB) {
	progressInterval := c.cfg.WatchProgressNotifyInterval
	if progressInterval == 0 {
		progressInterval = v3rpc.GetProgressReportInterval()
	}
	nodeAddress = parleynode.Start(t, progressInterval)
	for _, m := range c.Members {
		if err := m.Launch(); err != nil {
			t.Fatal(err)
		}
	}
}

func (m *member) Launch() error {
	proxy, err := newBridge(dialer{network: "tcp", addr: nodeAddress}, m.grpcListener)
	if err != nil {
		return err
	}
	m.closed = true // keeps Close from verifying etcd's data files
	m.serverClosers = append(m.serverClosers, proxy.Close, func() {
		m.PeerListeners[0].Close()
		m.ClientListeners[0].Close()
	})
	return nil
}

// WaitLeader names the first member that is running.
func (c *cluster) WaitLeader(testutil.TB) int {
	return slices.IndexFunc(c.Members, func(m *member) bool { return m.serverClosers != nil })
}

// The node is ready from the start, and a member has stopped when Stop returns, so there is nothing to wait for.

func (m *member) WaitOK(testutil.TB) {}

func (m *member) StopNotify() <-chan struct{} {
	stopped := make(chan struct{})
	close(stopped)
	return stopped
}
