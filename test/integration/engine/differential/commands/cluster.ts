/** What a node in cluster mode, which owns all slots but one, says of keys of several slots, and of slots. Without XREAD and GEORADIUS: of what is malformed redis-server finds the keys in one way for COMMAND GETKEYS, in another for routing. */
export const cluster = [
  'SET <anykey> <value>', 'GET <anykey>', 'MGET <anykey> <anykey>', 'MSET <anykey> <value> <anykey> <value>', 'DEL <anykey>...', 'RENAME <anykey> <anykey>', 'COPY <anykey> <anykey> [DB 1]', 'SUNIONSTORE <anykey> <anykey> <anykey>', 'SORT <anykey> [BY nosort]',
  'EVAL `return redis.call("get",KEYS[1])` 1 <anykey>', 'EVAL `return redis.call("get",ARGV[1])` 0 <anykey>', 'EVAL `return 1` 2 <anykey> <anykey>', 'EVAL `return redis.call("mget",ARGV[1],ARGV[2])` 1 <anykey> <anykey> <anykey>', 'EVAL `#!lua flags=allow-cross-slot-keys\nreturn redis.call("exists",ARGV[1],ARGV[2])` 0 <anykey> <anykey>', 'EVAL `#!lua\nreturn redis.call("exists",ARGV[1],ARGV[2])` 0 <anykey> <anykey>',
  'MULTI', 'EXEC', 'DISCARD', 'WATCH <anykey>...', 'SELECT (0|1)', 'MOVE <anykey> 1', 'SWAPDB 0 1', 'SPUBLISH <anykey> x', 'PUBLISH <anykey> x', 'LMPOP 2 <anykey> <anykey> LEFT', 'ZUNION 2 <anykey> <anykey>', 'READONLY', 'READWRITE', 'ASKING',
  'CLUSTER (KEYSLOT <anykey>|KEYSLOT|COUNTKEYSINSLOT <slot>|COUNTKEYSINSLOT|GETKEYSINSLOT <slot> <count>|GETKEYSINSLOT <slot>)', 'CLUSTER (ADDSLOTS <slot>...|DELSLOTS <slot>...|ADDSLOTSRANGE <slot> <slot>|DELSLOTSRANGE (3300 3300|15495 15495|7365 7365|0 16383 0 16383|5 4|x 1)|ADDSLOTSRANGE <slot>)', 'CLUSTER ADDSLOTS (15495 15495|16384|x)',
  'CLUSTER SETSLOT <slot> (STABLE|NODE <nodename>|IMPORTING <nodename>|MIGRATING <nodename>|x|STABLE x)', 'CLUSTER (FORGET|REPLICATE|REPLICAS|SLAVES|COUNT-FAILURE-REPORTS) <nodename>', 'CLUSTER (SET-CONFIG-EPOCH (0|1|x|-1)|FAILOVER [FORCE|TAKEOVER|x]|RESET x y|MEET x 1|MEET 127.0.0.1 (0|x|70000)|MEET 127.0.0.1|nothing|BUMPEPOCH x)',
  'COMMAND GETKEYS GET <anykey>', 'OBJECT ENCODING <anykey>', 'SCAN 0 TYPE none', 'KEYS <anykey>', 'RESTORE-ASKING <anykey> 0 x', 'MIGRATE 127.0.0.1 1 <anykey> (0|1) 10 KEYS <anykey>', 'PFMERGE <anykey> <anykey>', 'BITOP NOT <anykey> <anykey>', 'SUBSCRIBE', 'FCALL nosuch 2 <anykey> <anykey>',
] as const

/** Redis 7.0 refuses every pattern in a cluster; newer servers follow those that lead to the key's own slot. */
export const clusterPatterns = [
  'RPUSH <anykey> (1|2|3)...', 'SET `{a}w_1` 5', 'SET `{a}w_2` 4', 'SORT <anykey> [BY (`w_*`|`{a}w_*`|`{b}w_*`|nosort)] [GET (#|`w_*`|`{a}w_*`)]', 'DEL <anykey>',
] as const
