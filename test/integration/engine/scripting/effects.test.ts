import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { EmbeddedServer } from './embedded-server.ts'

describe('the effects of scripts', () => {
  let primary: EmbeddedServer
  let replica: EmbeddedServer
  beforeAll(async () => {
    primary = await EmbeddedServer.start(
      '--repl-diskless-sync-delay',
      '0',
      '--appendonly',
      'yes',
      '--enable-debug-command',
      'yes',
    )
    await primary.call(
      'FUNCTION',
      'LOAD',
      "#!lua name=before\nredis.register_function('before', function() return 'old' end)",
    )
    replica = await EmbeddedServer.start('--replicaof', `127.0.0.1 ${primary.node.port}`)
    await until('the replica follows', async () =>
      (await replica.call('INFO', 'replication')).includes('master_link_status:up'),
    )
  })
  afterAll(async () => {
    await replica.stop()
    await primary.stop()
  })

  it('reach replicas, except those a script keeps to itself', async () => {
    await primary.eval(
      "redis.call('set','a',1) redis.call('incr','a') redis.set_repl(redis.REPL_NONE) redis.call('set','hidden',1) redis.set_repl(redis.REPL_ALL) redis.call('set','end',1)",
    )
    await until('the last key is there', async () => (await replica.call('EXISTS', 'end')) === ':1\r\n')
    expect(
      await replica.ask([
        ['GET', 'a'],
        ['EXISTS', 'hidden'],
      ]),
    ).toEqual(['$1\r\n2\r\n', ':0\r\n'])
  })

  it('go to the append-only file alone, to replicas alone, or to both, as redis.set_repl says', async () => {
    const write = (to: string, key: string): string => `redis.set_repl(redis.REPL_${to}) redis.call('set','${key}',1) `
    await primary.eval(
      write('AOF', 'to:file') + write('REPLICA', 'to:replicas') + write('NONE', 'to:nobody') + write('ALL', 'to:both'),
    )
    await until('the last key is there', async () => (await replica.call('EXISTS', 'to:both')) === ':1\r\n')
    const keys = [
      ['EXISTS', 'to:file'],
      ['EXISTS', 'to:replicas'],
      ['EXISTS', 'to:nobody'],
      ['EXISTS', 'to:both'],
    ]
    expect(await replica.ask(keys)).toEqual([':0\r\n', ':1\r\n', ':0\r\n', ':1\r\n'])
    expect(await primary.call('DEBUG', 'LOADAOF')).toBe('+OK\r\n')
    expect(await primary.ask(keys)).toEqual([':1\r\n', ':0\r\n', ':0\r\n', ':1\r\n'])
  })

  it('libraries come with a full synchronization and with the stream', async () => {
    expect(await replica.call('FCALL_RO', 'before', '0')).toMatch(
      /^-ERR Can not execute a script with write flag|^-READONLY/,
    )
    await primary.call(
      'FUNCTION',
      'LOAD',
      "#!lua name=after\nredis.register_function{function_name='after', callback=function() return 'new' end, flags={'no-writes'}}",
    )
    await until('the library is there', async () => (await replica.call('FCALL_RO', 'after', '0')) === '$3\r\nnew\r\n')
    expect(await replica.call('FUNCTION', 'LIST', 'LIBRARYNAME', 'before')).toContain('before')
  })

  it('a full synchronization without libraries starts no Lua machine, and removes those that the replica had', async () => {
    const [bare, fresh, used] = [
      await EmbeddedServer.start('--repl-diskless-sync-delay', '0'),
      await EmbeddedServer.start(),
      await EmbeddedServer.start(),
    ]
    try {
      await used.call('FUNCTION', 'LOAD', "#!lua name=own\nredis.register_function('own', function() return 1 end)")
      for (const each of [fresh, used]) {
        await each.call('REPLICAOF', '127.0.0.1', String(bare.node.port))
        await until('it follows', async () =>
          (await each.call('INFO', 'replication')).includes('master_link_status:up'),
        )
        expect(await each.call('FUNCTION', 'LIST')).toBe('*0\r\n')
      }
      expect(await fresh.call('INFO', 'memory')).toContain('used_memory_vm_functions:0\r\n')
    } finally {
      for (const each of [fresh, used, bare]) await each.stop()
    }
  })

  it('a replica refuses what writes, by what the script says and by what it does', async () => {
    expect(await replica.eval("return redis.call('set','x',1)")).toMatch(
      /^-READONLY You can't write against a read only replica\. script: /,
    )
    expect(await replica.eval('#!lua\nreturn 1')).toBe("-READONLY You can't write against a read only replica.\r\n")
    expect(await replica.eval('#!lua flags=no-writes\nreturn 1')).toBe(':1\r\n')
  })
})

describe("Valkey's scripts", () => {
  let node: EmbeddedServer
  beforeAll(async () => {
    node = await EmbeddedServer.start()
  })
  afterAll(() => node.stop())

  it('find the same table by both names, functions too', async () => {
    expect(await node.eval("return {tostring(server == redis), server.call('ping')}")).toBe(
      '*2\r\n$4\r\ntrue\r\n+PONG\r\n',
    )
    await node.call(
      'FUNCTION',
      'LOAD',
      "#!lua name=theirs\nserver.register_function('theirs', function() return server.call('ping') end)",
    )
    expect(await node.call('FCALL', 'theirs', '0')).toBe('+PONG\r\n')
  })

  it('are shown by their SHA-1', async () => {
    await node.call('SCRIPT', 'LOAD', 'return 1')
    expect(await node.call('SCRIPT', 'SHOW', 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db')).toBe('$8\r\nreturn 1\r\n')
    expect(await node.call('SCRIPT', 'SHOW', 'x')).toBe('-NOSCRIPT No matching script.\r\n')
  })
})

describe('scripts in a cluster', () => {
  let node: EmbeddedServer
  beforeAll(async () => {
    node = await EmbeddedServer.start('--cluster-enabled', 'yes')
    await node.call('CLUSTER', 'ADDSLOTSRANGE', '0', '10000')
    await node.call('CONFIG', 'SET', 'cluster-require-full-coverage', 'no')
    await until('the cluster is up', async () => (await node.call('CLUSTER', 'INFO')).includes('cluster_state:ok'))
  })
  afterAll(() => node.stop())

  it('go where their keys are, and stay within them', async () => {
    expect(await node.call('EVAL', 'return 1', '1', 'foo')).toBe('-CLUSTERDOWN Hash slot not served\r\n')
    expect(await node.call('EVAL', 'return 1', '2', 'a{x}', 'b{y}')).toMatch(/^-(CROSSSLOT|CLUSTERDOWN)/)
    expect(await node.eval("return redis.call('get','foo')")).toMatch(
      /^-ERR Script attempted to access a slot not served script: /,
    )
    expect(await node.eval("return redis.call('get','bar')")).toBe('$-1\r\n')
    const crossing = "redis.call('get','bar') return redis.call('get','hello')"
    expect(await node.eval(crossing)).toBe('$-1\r\n')
    expect(await node.eval(`#!lua\n${crossing}`)).toMatch(
      /^-ERR Script attempted to access keys that do not hash to the same slot script: /,
    )
    expect(await node.eval(`#!lua flags=allow-cross-slot-keys\n${crossing}`)).toBe('$-1\r\n')
    expect(await node.call('EVAL', "#!lua\nreturn redis.call('get','bar')", '1', 'hello')).toMatch(
      /^-ERR Script attempted to access keys that do not hash to the same slot script: /,
    )
    expect(await node.eval('#!lua flags=no-cluster\nreturn 1')).toBe(
      "-ERR Can not run script on cluster, 'no-cluster' flag is set.\r\n",
    )
  })
})
