import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { builtSlotscope, start } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { namesIn, operationIn, slotsAt, writeMixed } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

it.skipIf(isKindMissing('valkey-9', 'a source that follows its target'))(
  'a reshard goes on at the successor of a source that now follows the target',
  async () => {
    const cluster = await TribCluster.start('valkey-9', { primaries: 3, replicas: 1 })
    onTestFinished(() => cluster.stop())
    const [source, target] = cluster.nodes
    await writeMixed(source, namesIn(20, 200))
    const how = [
      '--ranges',
      '0-19',
      '--migration',
      'keys',
      '--throttle',
      '20',
      '--journal-dir',
      join(cluster.journalFolder, 'slotscope/trib'),
    ]
    const words = ['trib', 'reshard', cluster.address(1), '--to', cluster.ids[1], '--yes', ...how]
    const running = start(process.execPath, [builtSlotscope(), ...words])
    await until('a slot has moved', async () => (await slotsAt(target)).startsWith('0'))
    await running.stop('SIGINT')
    const port = Number(/slave0:.*port=(\d+)/.exec(await source.text('info', 'replication'))[1])
    await cluster.nodes.find((node) => node.port === port).call('cluster', 'failover')
    await until('it has failed over', async () => (await source.text('info', 'replication')).includes('role:slave'))
    await source.call('cluster', 'replicate', cluster.ids[1])
    expectSuccess(await cluster.trib('resume', operationIn(running.output()), '--yes', '--throttle', '10000'))
    expect([await slotsAt(target), await cluster.keyTotal()]).toEqual([expect.stringMatching(/^0-19 /), 200])
  },
)
