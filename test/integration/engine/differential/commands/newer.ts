/** What Redis 8.0 lacks, compared with Valkey 9.1. No moment that is past: there Valkey removes a key at once, where Redis sets it first. */
export const newer = [
  'SET <key> <value>',
  'SET <key> <value> IFEQ <value> [GET] [EX <future>|KEEPTTL]',
  'SET <key> <value> (NX IFEQ a|IFEQ a XX|IFEQ a IFEQ a|IFEQ|GET IFEQ a)',
  'GET <key>',
  'DELIFEQ <key> <value>',
  'MSETEX 2 <key> <value> <key> <value> [NX|XX] [EX <future>|PX 100000|KEEPTTL]',
  'MSETEX (1|2|0|x|-1) (<key> <value>)... [EX 0|EX 10 PX 10|NX XX|GET|IFEQ a|EX]',
  'EXPIRETIME <key>',
  'HSET <key> (<field> <value>)...',
  'HGETALL <key>',
  'HLEN <key>',
  'ZADD <key> ((1|2.5|-7|inf) <member>)...',
  '(ZRANK|ZREVRANK) <key> <member> [WITHSCORE|x|WITHSCORE x]',
  '(HSCAN|ZSCAN|SSCAN) <key> 0 [NOVALUES|NOSCORES] [COUNT 100]',
  'SCRIPT SHOW (x|<value>)',
  'EVAL `return server.call("exists", KEYS[1])` 1 <key>',
  'GEOADD <key> (<longitude> <latitude> <member>)...',
  'GEOSEARCH <key> BYPOLYGON 4 0 0 20 0 20 40 0 40 ASC [COUNT 1] [WITHDIST]',
  'GEOSEARCH <key> (BYPOLYGON 2 0 0 1 1 0|BYPOLYGON 3 0 0 0 5 5 0 BYRADIUS 5 km|BYPOLYGON x 0 0 0 5 5|FROMLONLAT 1 1 BYPOLYGON 3 0 0 0 5 5 0)',
  'GEOSEARCHSTORE <key> <key> BYPOLYGON 3 0 0 0 60 30 30 [STOREDIST]',
  'ZCARD <key>',
  'TYPE <key>',
  'EXISTS <key>',
  'DEL <key>',
] as const

/** Commands with options for fields, compared with Redis 8.0. */
export const hashFields = [
  'HSET <key> (<field> <value>)...',
  'HSETEX <key> [FNX|FXX] [EXAT 9999999999|PXAT 9999999999999|KEEPTTL|EX 0|EXAT 1] FIELDS 1 <field> <value>',
  'HSETEX <key> (FIELDS 2 <field> <value> <field> <value>|FIELDS (0|2|x|-1) <field> <value>|EX 10 KEEPTTL FIELDS 1 a b|PERSIST FIELDS 1 a b|EX (x|-1|9223372036854775807) FIELDS 1 a b|FNX FXX FIELDS 1 a b)',
  'HGETEX <key> [EXAT 9999999999|PERSIST|EX 0|EXAT 1] FIELDS 1 <field>',
  'HGETEX <key> (FIELDS 2 <field> <field>|FIELDS (0|2|x|-1) <field>|EX 10 PERSIST FIELDS 1 a|KEEPTTL FIELDS 1 a|EX (x|-1) FIELDS 1 a|PERSIST PERSIST FIELDS 1 a)',
  'HGETDEL <key> FIELDS 1 <field>',
  'HGETDEL <key> (FIELDS 2 <field> <field>|FIELDS (0|2|x|-1) <field>|EX 10 FIELDS 1 a)',
  '(HEXPIREAT|HPEXPIREAT) <key> (9999999999|9999999999999|1|-1|x) [NX|XX|GT|LT] FIELDS (1|2|0|x) <field>',
  '(HEXPIRETIME|HPEXPIRETIME|HPERSIST) <key> FIELDS (1|2|0|x) <field>',
  'HGET <key> <field>',
  '(HLEN|EXISTS|OBJECT ENCODING|DEL) <key>',
] as const

/** Valkey's NX and XX. Errors have Redis's words, so only correct requests are compared. */
export const keyConditions = [
  'HSETEX <key> [NX|XX] [FNX|FXX] [EXAT 9999999999|KEEPTTL|EXAT 1] FIELDS 1 <field> <value>',
  '(HGETALL|DEL) <key>',
] as const
