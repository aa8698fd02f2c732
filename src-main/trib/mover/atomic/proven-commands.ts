/** A target lets fields expire by its own clock while it still imports them, and then runs these on other values than the source did. */
export const HASH_COMMANDS: ReadonlySet<string> = new Set('hdel hincrby hincrbyfloat hmset hset hsetnx'.split(' '))

/**
 * The commands that atomic migrations are tested to pass on, on real servers. Without a word, servers drop or change scripts, and
 * several commands and options that came after Redis 7.0. So no newer command is here, nor those of streams, whose new options no counter
 * shows. Every other command that writes keys counts as unsafe.
 */
export const PROVEN_COMMANDS: ReadonlySet<string> = new Set([
  ...HASH_COMMANDS,
  ...[
    'copy del expire expireat persist pexpire pexpireat rename renamenx restore restore-asking sort unlink',
    'append decr decrby getdel getex getset incr incrby incrbyfloat mset msetnx psetex set setex setnx setrange',
    'bitfield bitop setbit pfadd pfmerge geoadd georadius georadiusbymember geosearchstore',
    'blmove blmpop blpop brpop brpoplpush linsert lmove lmpop lpop lpush lpushx lrem lset ltrim rpop rpoplpush rpush rpushx',
    'sadd sdiffstore sinterstore smove spop srem sunionstore',
    'bzmpop bzpopmax bzpopmin zadd zdiffstore zincrby zinterstore zmpop zpopmax zpopmin zrangestore zrem zremrangebylex zremrangebyrank zremrangebyscore zunionstore',
  ].flatMap((line) => line.split(' ')),
])

/** No migration passes on MSETEX, nor a VADD that changes an element. */
export const DROPPED_COMMANDS: ReadonlySet<string> = new Set(['msetex', 'vadd'])

/** A script can switch replication off. On Valkey, what follows any script in a transaction is dropped, so those that only read count, too. */
export const SCRIPT_COMMANDS: ReadonlySet<string> = new Set([
  'eval',
  'evalsha',
  'fcall',
  'eval_ro',
  'evalsha_ro',
  'fcall_ro',
])

/** What a source sends of its own accord: for its snapshot, and in place of other commands. */
export const SNAPSHOT_COMMANDS: readonly string[] =
  'restore set rpush sadd zadd hmset xadd xsetid xgroup xclaim pexpireat del unlink select multi exec'.split(' ')
