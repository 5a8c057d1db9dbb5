"""Prints the address of a name, as the DNS server at the given port of this machine knows it. usage: resolve.py PORT NAME"""
import socket
import struct
import sys

question = b''.join(bytes([len(label)]) + label.encode() for label in sys.argv[2].split('.')) + b'\0' + struct.pack('>HH', 1, 1)
with socket.socket(type=socket.SOCK_DGRAM) as server:
    server.settimeout(10)
    server.connect(('127.0.0.1', int(sys.argv[1])))
    server.send(struct.pack('>6H', 1, 0, 1, 0, 0, 0) + question)
    response = server.recv(512)
if struct.unpack('>6H', response[:12])[3:] != (1, 0, 0):
    sys.exit(f'expected a single answer: {response}')
print(socket.inet_ntoa(response[-4:]))
