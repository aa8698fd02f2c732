import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import {
  isLastingRefusal,
  refuseFullTarget,
  refuseTarget,
  tryTarget,
} from '../../../../src-main/trib/mover/target-probe.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed } from './model/reply.ts'

const SLOT = 5

async function probe(arrange: (cluster: ModelCluster) => unknown = () => undefined): Promise<ModelCluster> {
  const cluster = ModelCluster.start([SLOT])
  cluster.open([SLOT])
  const key = `{${tagOfSlot(SLOT)}}`
  cluster.source.keys().set(key, 'value')
  arrange(cluster)
  await tryTarget(await cluster.node(cluster.source), await cluster.node(cluster.target), SLOT, key)
  return cluster
}

const probes = ({ target }: ModelCluster): string[][] =>
  target.heard.filter((command) => command.startsWith('RESTORE')).map((command) => command.split(' ').slice(1, 3))

describe('a target that is tried with one key', () => {
  it('gets it under a name of the same slot, where it ends at once', async () => {
    const cluster = await probe()
    const [[name, ttlMs]] = probes(cluster) as [[string, string]]
    expect([name.startsWith('slotscope:probe:'), keySlot(name), ttlMs]).toEqual([true, SLOT, '1'])
    expect(cluster.target.keys()).toEqual(new Map())
  })

  it('is asked without a value later, and blamed only if it takes no writes', async () => {
    const cluster = ModelCluster.start([SLOT])
    const target = await cluster.node(cluster.target)
    cluster.target.when(/RESTORE/, () => failed('ERR DUMP payload version or checksum are wrong'), 1)
    await refuseFullTarget(target, SLOT)
    cluster.target.when(/RESTORE/, () => failed('OOM command not allowed'))
    await expect(refuseFullTarget(target, SLOT)).rejects.toMatchObject({ code: 'TARGET_REFUSES' })
  })

  it('is not blamed for what may pass, or for a key that is gone', async () => {
    await probe(({ target }) => target.when(/RESTORE/, () => failed('CLUSTERDOWN The cluster is down')))
    expect(probes(await probe(({ source }) => source.keys().clear()))).toEqual([])
    expect(probes(await probe(({ source }) => source.when(/DUMP/, () => failed('NOPERM'))))).toEqual([])
  })

  it('stops the move when it refuses for good', async () => {
    await expect(
      probe(({ target }) => target.when(/RESTORE/, () => failed('READONLY You can not write'))),
    ).rejects.toMatchObject({ code: 'TARGET_REFUSES' })
  })
})

describe('a refusal that does not pass by itself', () => {
  it.each([
    [
      "OOM command not allowed when used memory > 'maxmemory'.",
      'Its memory is full: raise maxmemory or free some memory, then continue.',
    ],
    [
      'ERR DUMP payload version or checksum are wrong',
      'It is older than the source and cannot read its keys: update it, or choose another target.',
    ],
    [
      'ERR Bad data format',
      'It is older than the source and cannot read its keys: update it, or choose another target.',
    ],
    ['MISCONF Errors writing to the AOF file', 'Fix that, then continue.'],
  ])('is told with what to do: %s', async (error, hint) => {
    expect(isLastingRefusal(error)).toBe(true)
    const cluster = ModelCluster.start([SLOT])
    expect(refuseTarget(await cluster.node(cluster.target), error)).toMatchObject({
      code: 'TARGET_REFUSES',
      lines: [`[ERR] Node 127.0.0.1:7001 does not take keys: ${error}`, `      ${hint}`],
    })
  })

  it('is not one that does', () =>
    expect(['BUSYKEY Target key name already exists.', 'LOADING'].map(isLastingRefusal)).toEqual([false, false]))
})
