# Settings of this node; /usr/lib/parley/node.example.yaml explains all of them.
# It listens on this machine alone. Before others may reach it, give it certificates (parley cert create --help) and its http.address.
data:
  directory: /var/lib/parley
logging:
  # To the journal: journalctl -u parley
  file: "-"
