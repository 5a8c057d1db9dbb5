// Watches the key "quiet" by gRPC at the given URL, and prints the raw responses. Unlike a client library, this script never reconnects.
// curl could do the same, but it uses a whole core while it keeps a request body open.
const http2 = require('node:http2');

const watch = http2.connect(process.argv[2]).request({
  ':method': 'POST',
  ':path': '/etcdserverpb.Watch/Watch',
  'content-type': 'application/grpc',
  te: 'trailers',
});
watch.write('\0\0\0\0\x09\x0a\x07\x0a\x05quiet');
watch.pipe(process.stdout);
