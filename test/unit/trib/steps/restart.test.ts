import { beforeEach, describe, expect, it } from 'vitest'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import { TribRefusal } from '../../../../src-main/trib/refusal.ts'
import { performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'

const ASKED = 'request: Restart 127.0.0.1:7003 now. The next step follows when it is back.'
let cluster: PaperCluster
let replica: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = new PaperCluster(3)
  replica = cluster.nodes[2]!
  replica.slots.clear()
  replica.primaryId = cluster.nodes[0]!.nodeId
  replica.info = 'run_id:old'
})

const step = () => ({ do: 'restart', nodeId: replica.nodeId, runId: 'old' }) as const
const restart = (own: Partial<StepContext> = {}): Promise<void> => performStep(step(), cluster.context(own))
/** What it would wait for, or undefined. */
const awaited = (own: Partial<StepContext> = {}): Promise<string | undefined> =>
  restart({ signal: AbortSignal.abort(), ...own }).then(
    () => undefined,
    (refusal: TribRefusal) => refusal.lines[1]?.trim() ?? refusal.message,
  )

function believes(asked: PaperNode, about: PaperNode, flags: string, link: string): void {
  const lines = cluster.nodes.map(
    (node) =>
      `${node.nodeId} ${node.name}@1 ${node === asked ? 'myself,' : ''}${node === about ? flags : 'master'} - 0 0 1 ${node === about ? link : 'connected'}\n`,
  )
  asked.next(/^CLUSTER NODES/, lines.join(''), Infinity)
}

describe('a node that is to restart', () => {
  it('is restarted by whoever can, and only once', async () => {
    const ports: number[] = []
    const restartNode: StepContext['restartNode'] = async ({ port }) => {
      ports.push(port)
      replica.info = 'run_id:new\r\nrole:slave\r\nmaster_link_status:up\r\nloading:0'
      return true
    }
    await restart({ restartNode })
    await restart({ restartNode })
    await expect(undoStep(step(), cluster.context({ restartNode }))).resolves.toBeUndefined()
    expect([ports, cluster.texts]).toEqual([[7003], []])
  })

  it.each([undefined, async () => false])(
    'is left to the user otherwise, who may take a while',
    async (restartNode) => {
      replica.next(/^INFO$/, 'run_id:old', 50)
      replica.info = 'run_id:new'
      await restart({ restartNode })
      expect([cluster.texts, performance.now()]).toEqual([[ASKED], 4900])
    },
  )

  it('has not restarted just because its connection was lost', async () => {
    expect(await awaited({ onEvent: () => (replica.isDown = true) })).toBe('127.0.0.1:7003 has not been restarted yet.')
  })

  it('must not be a primary with stray keys, which it might delete at its start', async () => {
    replica.primaryId = undefined
    replica.keysIn().set('stray', 'value')
    await expect(restart({ signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'NEEDS_FIX',
      message: expect.stringContaining('7003 has 1 key(s) of slots that it does not serve'),
    })
  })

  it('must not serve slots', async () => {
    replica.primaryId = undefined
    replica.slots.add(7)
    await expect(restart({ signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      message: expect.stringContaining('7003 serves slots'),
    })
  })

  it('says why it could not be restarted', async () => {
    await expect(restart({ restartNode: () => Promise.reject(new Error('disk full')) })).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      message: 'Node 127.0.0.1:7003 could not be restarted: disk full',
    })
  })
})

describe('a node that was restarted', () => {
  const APART = '127.0.0.1:7003 and the others have not all found each other again yet.'
  beforeEach(() => void (replica.info = 'run_id:new'))

  it.each([
    ['does not answer yet', { isDown: true }],
    ['is still loading its data', { info: 'loading:1' }],
    ["does not have its primary's data yet", { info: 'role:slave\r\nmaster_link_status:down' }],
    ['says cluster_state:fail', { state: 'fail' }],
  ])('is waited for while it %s', async (words, state) => {
    Object.assign(replica, state)
    expect(await awaited()).toBe(`127.0.0.1:7003 ${words}.`)
  })

  it.each(['TIMEOUT', 'UNREACHABLE'] as const)('is waited for after %s', async (code) => {
    const { nodes } = cluster.context()
    nodes.get = () => Promise.reject(new TribRefusal(code, ['no']))
    expect(await awaited({ nodes })).toBe('127.0.0.1:7003 does not answer yet.')
  })

  it.each([
    ['master', 'disconnected'],
    ['master,fail', 'connected'],
  ])('is waited for while one other node sees it as %s and %s', async (flags, link) => {
    believes(cluster.nodes[1]!, replica, flags, link)
    expect(await awaited()).toBe(APART)
  })

  it.each([
    ['master', APART],
    ['master,fail', undefined],
  ])('needs a link to each node that has not failed: %s', async (flags, lack) => {
    believes(replica, cluster.nodes[1]!, flags, 'disconnected')
    expect(await awaited()).toBe(lack)
  })

  it('must be the same node', async () => {
    const { nodes } = cluster.context()
    await nodes.get(replica.nodeId)
    replica.next(/^CLUSTER NODES/, `${'e'.repeat(40)} ${replica.name}@1 myself,master - 0 0 0 connected\n`)
    await expect(restart({ nodes, signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'UNKNOWN_NODE',
      message: expect.stringContaining('came back as another node, eeee'),
    })
  })

  it('must answer INFO', async () => {
    replica.next(/^INFO$/, 'run_id:new')
    replica.next(/^INFO$/, new Error('NOPERM no'))
    await expect(restart()).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      message: 'Node 127.0.0.1:7003 replied to INFO: NOPERM no',
    })
  })
})
