/**
 * The commands that atomic migrations are tested to pass on, on real servers. Servers drop some others without a word, and new versions
 * bring more, so every other command that writes keys counts as unsafe.
 */
export const PROVEN_COMMANDS: ReadonlySet<string> = new Set([
  'copy del expire expireat persist pexpire pexpireat rename renamenx restore restore-asking sort unlink',
  'append decr decrby delex delifeq getdel getex getset incr incrby incrbyfloat increx mset msetnx psetex set setex setnx setrange',
  'bitfield bitop setbit pfadd pfmerge geoadd georadius georadiusbymember geosearchstore',
  'hdel hexpire hexpireat hgetdel hgetex hincrby hincrbyfloat hmset hpersist hpexpire hpexpireat hset hsetex hsetnx',
  'blmove blmpop blpop brpop brpoplpush linsert lmove lmpop lpop lpush lpushx lrem lset ltrim rpop rpoplpush rpush rpushx',
  'sadd sdiffstore sinterstore smove spop srem sunionstore',
  'bzmpop bzpopmax bzpopmin zadd zdiffstore zincrby zinterstore zmpop zpopmax zpopmin zrangestore zrem zremrangebylex zremrangebyrank zremrangebyscore zunionstore',
  'xack xackdel xadd xautoclaim xcfgset xclaim xdel xdelex xnack xreadgroup xsetid xtrim',
  'xgroup|create xgroup|createconsumer xgroup|delconsumer xgroup|destroy xgroup|setid',
  'ardel ardelrange arinsert armset arring arseek arset',
].flatMap((line) => line.split(' ')))

/** No migration passes on MSETEX, nor a VADD that changes an element. */
export const DROPPED_COMMANDS: ReadonlySet<string> = new Set(['msetex', 'vadd'])

/** A script can switch replication off. On Valkey, what follows any script in a transaction is dropped, so those that only read count, too. */
export const SCRIPT_COMMANDS: ReadonlySet<string> = new Set(['eval', 'evalsha', 'fcall', 'eval_ro', 'evalsha_ro', 'fcall_ro'])
