// Replaces the embedded etcd of Kubernetes' storage tests with a Parley node.

package testserver

import (
	"context"
	"parleynode"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	recording "k8s.io/apiserver/pkg/storage/testing"
)

func RunEtcd(t testing.TB, config *embed.Config) *kubernetes.Client {
	if config == nil {
		config = embed.NewConfig()
	}
	address := parleynode.Start(t, config.ExperimentalWatchProgressNotifyInterval)
	client, err := kubernetes.New(clientv3.Config{Endpoints: []string{address}})
	if err != nil {
		t.Fatal(err)
	}
	// TestCompact allows 100 ms for its first transaction, which is too little to connect to a JVM that has just started.
	if _, err := client.Txn(context.Background()).If(clientv3.Compare(clientv3.Version("absent"), ">", 0)).
		Then(clientv3.OpPut("absent", "")).Commit(); err != nil {
		t.Fatal(err)
	}
	// Some tests count the requests that they cause.
	client.KV = recording.NewKVRecorder(client.KV)
	client.Kubernetes = recording.NewKubernetesRecorder(client.Kubernetes)
	return client
}
