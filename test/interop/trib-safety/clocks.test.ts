import { expect, it, onTestFinished, vi } from 'vitest'
import { freePorts } from '../../support/free-ports.ts'
import { isMissing } from '../../support/program.ts'
import { startNode, type TestNode } from '../../support/redis-nodes.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

const WHAT = 'a node whose clock is wrong'
const FAKETIME = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/faketime/libfaketime.so.1`
const NAMES = namesIn(100, 300)

async function startWithClock(offset: string): Promise<TestNode> {
  const [port] = await freePorts(1)
  for (const [name, value] of Object.entries({ LD_PRELOAD: FAKETIME, FAKETIME: offset, DONT_FAKE_MONOTONIC: '1' })) vi.stubEnv(name, value)
  const starting = startNode('redis-8.8', port!)
  vi.unstubAllEnvs()
  const node = await starting
  onTestFinished(() => node.stop())
  return node
}

it.skipIf(isKindMissing('redis-8.8', WHAT) || isMissing(FAKETIME, WHAT)).each([['+400s', 'ahead of'], ['-400s', 'behind']])('keys keep their time to live at a target whose clock is off by %s', async (offset, words) => {
  const { cluster, source } = await threePrimaries('redis-8.8')
  const target = await startWithClock(offset)
  expectSuccess(await cluster.trib('add-node', `127.0.0.1:${target.port}`, cluster.address(0), '--yes'))
  await Promise.all(NAMES.map((name) => source.call('set', name, 'value', 'ex', 300)))
  const { code, stdout, stderr } = await cluster.trib('reshard', cluster.address(0), '--to', await target.text('cluster', 'myid'), '--ranges', '0-99', '--yes')
  expect([code, stdout + stderr, await sizesOf(source, target)]).toEqual([0, expect.stringContaining(`${words} that of`), [0, NAMES.length]])
  for (const name of NAMES) expect(await target.call('ttl', name)).toSatisfy((ttl: number) => ttl > 200 && ttl <= 300)
})

it.skipIf(isKindMissing('redis-8.8', WHAT) || isMissing(FAKETIME, WHAT))('a replica whose clock is ahead does not take over', async () => {
  const { cluster } = await threePrimaries('redis-8.8', 0, ['--repl-diskless-sync-delay', '0'])
  const replica = await startWithClock('+400s')
  expectSuccess(await cluster.trib('add-node', `127.0.0.1:${replica.port}`, cluster.address(0), '--replica', '--master-id', cluster.ids[0]!, '--yes'))
  expect(await cluster.trib('failover', `127.0.0.1:${replica.port}`, '--yes')).toMatchObject({ code: 1, stderr: expect.stringContaining('expire early') })
})
