hosts: [dev-1, dev-2]
plain: of dev
