const LATER_S = 4_000_000_000
const LATER_MS = LATER_S * 1000

/** By the commands that make their keys. `@` stands for the case's key, and `@2` for a second one. */
const WRITES: readonly (readonly [setup: readonly string[], writes: readonly string[]])[] = [
  [[], ['restore @ 0 PAYLOAD', 'restore-asking @ 0 PAYLOAD', 'msetnx @ 1 @2 2', 'setnx @ 1', 'pfadd @ a']],
  [['set @ 10'], [
    'copy @ @2', 'del @', 'expire @ 9000', `expireat @ ${LATER_S}`, 'pexpire @ 9000000', `pexpireat @ ${LATER_MS}`, 'rename @ @2', 'renamenx @ @2', 'unlink @',
    'append @ x', 'decr @', 'decrby @ 2', 'getdel @', 'getex @ ex 9000', 'getset @ 4', 'incr @', 'incrby @ 2', 'incrbyfloat @ 1.5',
    'mset @ 1 @2 2', 'psetex @ 9000000 1', 'set @ 5 ex 9000 get', 'setex @ 9000 1', 'setrange @ 9 x', 'bitfield @ incrby u8 80 1', 'bitop not @2 @', 'setbit @ 100 1',
  ]],
  [['set @ 10 ex 9000'], ['persist @']],
  [['pfadd @ a'], ['pfmerge @2 @']],
  [['geoadd @ 1 1 a'], ['geoadd @ 2 2 b', 'georadius @ 1 1 9 km store @2', 'georadiusbymember @ a 9 km store @2', 'geosearchstore @2 @ frommember a byradius 9 km']],
  [['hset @ a 1 b 2'], ['hdel @ a', 'hincrby @ a 2', 'hincrbyfloat @ a 1.5', 'hmset @ a 7', 'hset @ a 7', 'hsetnx @ c 3']],
  [['rpush @ 3 1 2 4'], [
    'blmove @ @2 left left 1', 'blmpop 1 1 @ left', 'blpop @ 1', 'brpop @ 1', 'brpoplpush @ @2 1', 'linsert @ before 1 x', 'lmove @ @2 left left', 'lmpop 1 @ left count 2', 'lpop @', 'lpush @ x',
    'lpushx @ x', 'lrem @ 0 1', 'lset @ 0 x', 'ltrim @ 1 2', 'rpop @', 'rpoplpush @ @2', 'rpush @ x', 'rpushx @ x', 'sort @ store @2',
  ]],
  [['sadd @ a b c', 'sadd @2 a z'], ['sadd @ d', 'sdiffstore @2 @ @2', 'sinterstore @2 @ @2', 'smove @ @2 b', 'spop @ 2', 'srem @ a', 'sunionstore @2 @ @2']],
  [['zadd @ 1 a 1 b 1 c'], [
    'bzmpop 1 1 @ min', 'bzpopmax @ 1', 'bzpopmin @ 1', 'zadd @ 4 d', 'zdiffstore @2 1 @', 'zincrby @ 1 a', 'zinterstore @2 1 @', 'zmpop 1 @ min', 'zpopmax @', 'zpopmin @', 'zrangestore @2 @ 0 1',
    'zrem @ a', 'zremrangebylex @ [a [b', 'zremrangebyrank @ 0 0', 'zremrangebyscore @ 0 1', 'zunionstore @2 1 @ weights 2',
  ]],
]

/** One use of each command that changes its keys. */
export const WRITE_CASES = WRITES.flatMap(([setup, writes]) => writes.map((write) => ({ setup, write })))
