import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { slotscope, startSlotscope } from '../../../tools/support/program.ts'
import { smallKeys, writeRouted } from '../../../tools/support/routed-writer.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { addressOf, cluster, compare, compared, folder, run, saved, server } from './compare-lab.ts'

const KIND = 'redis-8.8'
const two = () => Promise.all([server(KIND), server(KIND)])

describe.skipIf(isKindMissing(KIND, 'slotscope compare'))('slotscope compare', () => {
  it('prints text and CSV in which names stay text, and writes nothing', async () => {
    const [source, target] = await two()
    await writeRouted(source, [
      ['SET', '=1+1\x1b[2J\xff', 'v'],
      ['SET', 'same', 'v'],
      ['RPUSH', 'list', 'a'],
    ])
    await run(target, 'SET same v', 'RPUSH list a b')
    const changesOf = async (node) => /rdb_changes_since_last_save:\d+/.exec(await node.text('info'))[0]
    const before = await Promise.all([source, target].map(changesOf))
    const text = await compare(source, target)
    expect([text.code, text.stdout.split('\n').sort()]).toEqual([
      1,
      [
        '',
        'Not equal: 1 missing, 0 extra, 1 different. 1 key is the same on both sides.',
        'missing   "=1+1\\x1b[2J\\xff"  (string)',
        'value     list  (list of length 1 in the source, 2 in the target)',
      ],
    ])
    const csv = await compare(source, target, '--csv', '--match', '=*')
    expect(csv.stdout).toBe(
      '\ufeffdifference,of,database,name,detail\r\nmissing,key,0,"""=1+1\\x1b[2J\\xff""",string\r\n',
    )
    expect(csv.stderr).toContain('Only keys that match =* were compared.')
    expect(await Promise.all([source, target].map(changesOf))).toEqual(before)
  })

  it('compares all databases unless one is named, and then says which it left out', async () => {
    const [source, target] = await Promise.all([server(KIND), cluster(KIND, 3)])
    await writeRouted(source, [['SET', 'a', '1']], 3)
    expect((await compare(source, target.nodes[0])).stdout).toContain('missing   db 3  a')
    await writeRouted(target.nodes[0], [['SET', 'a', '1']])
    await run(source, 'SET b 1')
    for (const side of [
      [source, target.nodes[0], '--source-db', '3'],
      [`redis://${addressOf(source)}/3`, target.nodes[0]],
    ]) {
      const { code, result } = await compared(...side)
      expect([code, result.equalKeyCount, result.remarks]).toEqual([
        0,
        1,
        [expect.stringContaining('have keys too: 0')],
      ])
    }
    expect((await compare(source, target.nodes[0], '--target-db', '1')).code).toBe(1)
    expect((await compare(`redis://${addressOf(source)}/3`, source, '--source-db', '2')).code).toBe(2)
  })

  it('offers counts and a sample, and says that it is no more', async () => {
    const [source, target] = await two()
    for (const node of [source, target]) await writeRouted(node, smallKeys(5000, Date.now() + 3_600_000))
    const sample = await compared(source, target, '--sample', '10')
    expect([sample.code, sample.result.summary]).toEqual([
      0,
      expect.stringMatching(/^The sample is equal\. [3-6]\d\d keys/),
    ])
    await run(target, 'DEL user:1', 'SET other 1')
    expect((await compare(source, target, '--counts')).stdout).toContain('Names and values were not compared.')
    const counted = await compare(source, target, '--counts', '--match', 'user:*')
    expect([counted.code, counted.stdout]).toEqual([1, expect.stringContaining('3,500 keys in the source, 3,499 in')])
  })

  it('refuses one server on both sides, but compares a replica with its primary', async () => {
    const [primary, replica] = await two()
    const same = await compare(primary, `redis://${addressOf(primary)}`)
    expect([same.code, same.stdout, same.stderr]).toEqual([1, '', expect.stringContaining('the same servers')])
    await run(primary, 'SET a 1', 'CONFIG SET repl-diskless-sync-delay 0')
    await run(replica, `REPLICAOF 127.0.0.1 ${primary.port}`, 'CONFIG SET replica-read-only no')
    await until('it has the key', async () => (await replica.call('get', 'a').catch(String)) === '1', 30_000)
    await run(replica, 'SET a 2')
    expect((await compared(primary, replica)).listed).toEqual(['value a'])
  })

  it('fails for what it may not or cannot compare', async () => {
    const [source, target] = await two()
    for (const node of [source, target]) await run(node, 'SET open 1', 'SET secret 1')
    await run(target, 'ACL SETUSER some on >p ~open +@all -function')
    const { code, listed, result } = await compared(source, `redis://some:p@${addressOf(target)}`)
    expect([code, listed, result.verdict]).toEqual([1, ['unchecked secret'], 'incomplete'])
    expect(result.gaps).toEqual([expect.stringContaining('FUNCTION LIST failed')])
    await run(source, 'VADD vectors VALUES 2 1 2 a')
    await run(target, 'VADD vectors VALUES 2 1 3 a')
    expect((await compared(source, target)).listed).toEqual(['unchecked vectors'])
  })

  it("takes saved connections, each side's password, and never repeats a password", async () => {
    const [source, target] = await Promise.all([
      server(KIND, '--requirepass', 'one'),
      server(KIND, '--requirepass', 'two'),
    ])
    const env = { SLOTSCOPE_HOME: folder(), SLOTSCOPE_FROM_AUTH: 'one', REDISCLI_AUTH: 'two' }
    await slotscope(['connections', 'add', 'old', addressOf(source), '--read-only'], { env })
    const { code, stdout } = await slotscope(['compare', 'old', addressOf(target)], { env })
    expect([code, stdout]).toEqual([0, 'Equal. 0 keys are the same on both sides.\n'])
    for (const wrong of ['olde', 'reddis://u:hunter2@h', `redis://u:hunter2@${addressOf(source)}`]) {
      const refused = await slotscope(['compare', wrong, addressOf(target)], { env })
      expect([refused.code > 0, refused.stdout, refused.stderr.includes('hunter2')]).toEqual([true, '', false])
    }
  })

  it('does not pass a large key that is written only at the source', { timeout: 240_000 }, async () => {
    const [source, target] = await two()
    const fields = Array.from({ length: 50_000 }, (_, at) => [`field:${at}`, 'x'.repeat(80)]).flat()
    await writeRouted(source, [
      ['HSET', 'big', ...fields],
      ['HSET', 'other', ...fields],
    ])
    await run(target, 'HSET big only 1', 'SET other 1')
    let written: Promise<unknown> | undefined
    const timer = setInterval(() => (written = run(source, 'HINCRBY big n 1', 'HINCRBY other n 1')), 10)
    const { code, listed } = await compared(source, target).finally(() => clearInterval(timer))
    await written
    expect([code, listed]).toEqual([1, ['type other', expect.stringMatching(/^(unchecked|value) big$/)]])
  })

  it('forgives only times with a wide tolerance, and compares streams with released entries', async () => {
    const [source, target] = await two()
    for (const [node, end] of [
      [source, 'a'],
      [target, 'b'],
    ]) {
      await run(node, `HSET h keep 1 f ${end}`, 'HEXPIRE h 500 FIELDS 1 f', `SET later 1 EX ${end === 'a' ? 500 : 900}`)
      await run(
        node,
        'XADD s 1-1 a b',
        'XGROUP CREATE s g 0',
        'XREADGROUP GROUP g c STREAMS s >',
        'XNACK s g FAIL IDS 1 1-1',
      )
    }
    await run(source, 'SET soon 1 EX 500')
    const { listed, result } = await compared(source, target, '--expiry-tolerance', '600')
    expect([listed, result.equalKeyCount]).toEqual([['missing soon', 'value h'], 2])
    expect((await compared(await saved(source), source)).result.verdict).toBe('equal')
  })

  it('is incomplete for a cut-off replica, a renamed FUNCTION, and a pattern that nothing matches', async () => {
    const [primary, replica, target] = await Promise.all([
      server(KIND, '--rename-command', 'FUNCTION', 'HIDDEN'),
      server(KIND),
      server(KIND),
    ])
    await run(primary, 'ACL SETUSER default -psync -sync')
    await run(replica, `REPLICAOF 127.0.0.1 ${primary.port}`)
    for (const [words, ...args] of [
      ['is a replica whose link', replica, target],
      ['FUNCTION LIST failed', primary, target],
      ['No key matches', primary, target, '--no-functions', '--match', 'zz*'],
    ]) {
      const { code, result } = await compared(...args)
      expect([code, result.verdict, result.gaps]).toEqual([1, 'incomplete', [expect.stringContaining(words)]])
    }
  })

  it('ends as incomplete when it is interrupted', async () => {
    const [source, target] = await two()
    await run(source, 'SET a 1')
    const running = startSlotscope(['compare', addressOf(source), addressOf(target), '--lag', '600'])
    await until('it reads', async () => (await source.text('info', 'commandstats')).includes('cmdstat_type'), 30_000)
    expect([await running.stop('SIGINT'), running.output()]).toEqual([1, expect.stringContaining('Incomplete')])
  })

  it('compares a backup, and refuses one that has lost a line', async () => {
    const [source, path] = [await cluster(KIND, 3), folder()]
    await writeRouted(source.nodes[0], smallKeys(300, Date.now() + 3_600_000))
    expect((await source.trib('backup', source.address(0), path)).code).toBe(0)
    expect((await compared(path, source.nodes[0])).result).toMatchObject({ verdict: 'equal', equalKeyCount: 300 })
    await writeRouted(source.nodes[0], [['SET', 'new', '1']])
    expect((await compared(source.nodes[0], path)).listed).toEqual(['missing new'])
    const file = join(
      path,
      readdirSync(path).find((name) => name.startsWith('keys-')),
    )
    writeFileSync(file, readFileSync(file, 'utf8').replace(/.*\n/, ''))
    const { code, stderr } = await compare(path, source.nodes[0])
    expect([code, stderr]).toEqual([1, expect.stringContaining('but was written with')])
  })

  it('takes an expired key of a file for absent, and a damaged file for no list of differences', async () => {
    const node = await server(KIND)
    await run(node, 'SET a some-value', 'SET brief 1 PX 1500')
    const path = await saved(node)
    await until('it has expired', async () => (await node.call('exists', 'brief')) === 0)
    expect((await compared(path, node)).result).toMatchObject({ verdict: 'equal', equalKeyCount: 1 })
    appendFileSync(path, '*1\r\n$8\r\nFLUSHALL\r\n')
    expect((await compared(path, node)).result.verdict).toBe('incomplete')
    writeFileSync(path, readFileSync(path, 'latin1').replace('some-value', 'same-value'), 'latin1')
    expect(await compare(path, node)).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('checksum'),
    })
    expect((await compare(path, path)).stderr).toContain('must be a running deployment')
  })

  it("restores the field expiries of a built-in node's file", async () => {
    const [node, target] = await Promise.all([server('slotscope'), cluster(KIND, 3)])
    await run(node, 'HSET h a 1 b 2', 'HEXPIRE h 5000 FIELDS 1 a')
    await saved(node)
    expect((await target.trib('restore', target.address(0), node.folder)).code).toBe(0)
    const client = target.client()
    const ttls = await client.call('HTTL', 'h', 'FIELDS', 2, 'a', 'b').finally(() => client.disconnect())
    expect([ttls[0] > 4000, ttls[1]]).toEqual([true, -1])
  })
})
