country: no
switches: [yes, No, ON, off, y, n, 'no', True]
n: a key that stays text
octal: 010
not-octal: 089
quoted: '010'
hex: 0x1F
binary: 0b101
grouped: 1_000_000
time: 12:30
version: 1.10
exponent: 1e3
signed: +7
fraction: .5
whole: 2.0
large: 12345678901234567890123
infinite: .inf
date: 2024-02-29
timestamp: 2024-02-29T12:30:00Z
tagged: !!str 42
nothing:
tilde: ~
empty-text: ''
empty-list: []
empty-map: {}
holes: [a, null, {}, b]
literal: |
  first line
    second line
folded: >-
  one
  line
escapes: "tab\t, quote\", backslash\\, \u00e9"
unicode: Grüße, 世界 🙂
placeholder: ${company} and ${missing:a default}
cipher: '{cipher}0123abcd'
