package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log"

	"go.etcd.io/etcd/api/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
)

// The keys that ../load.lua reads.
func wrkKey(i int) string { return fmt.Sprintf("bench/%09d", i) }

func fill(name func(int) string, size int) {
	c := connect()
	for first := 0; first < keys; first += 100 {
		puts := make([]etcd.Op, 100)
		for i := range puts {
			puts[i] = etcd.OpPut(name(first+i), value(size))
		}
		must(c.Txn(ctx).Then(puts...).Commit())
	}
}

// Turns access control on, and limits the user of the client's certificate to the prefixes of the loads. A password would distort the
// loads, because etcd's client has the server verify it again for every new stream.
func enforceAccess() {
	certificate := must(tls.LoadX509KeyPair(pki+"/client.pem", pki+"/client.pem"))
	user := must(x509.ParseCertificate(certificate.Certificate[0])).Subject.CommonName
	c := connect()
	must(c.RoleAdd(ctx, "loads"))
	for _, prefix := range []string{"counter", "folder/", "key/", "large/", "lock/", "queue/", "quiet/", "record/", "service/", "watched"} {
		must(c.RoleGrantPermission(ctx, "loads", prefix, etcd.GetPrefixRangeEnd(prefix), etcd.PermissionType(etcd.PermReadWrite)))
	}
	must(c.UserAddWithOptions(ctx, user, "", &etcd.UserAddOptions{NoPassword: true}))
	must(c.UserGrantRole(ctx, user, "loads"))
	must(c.UserAdd(ctx, "root", fmt.Sprintf("%x", value(16))))
	must(c.UserGrantRole(ctx, "root", "root"))
	must(c.AuthEnable(ctx))
	// A node that has not yet applied the change can refuse the put for another reason.
	var err error
	for range endpoints {
		_, err = c.Put(ctx, "forbidden", "x")
		if errors.Is(err, rpctypes.ErrPermissionDenied) {
			return
		}
	}
	log.Fatalf("a put outside the user's prefixes was not denied: %v", err)
}
