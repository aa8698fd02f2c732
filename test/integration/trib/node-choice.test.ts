import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { tribCommand } from '../../../src-main/cli/trib.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../tools/support/redis-nodes.ts'
import { ScriptedServer } from './backup/scripted-server.ts'
import { capture } from '../../unit/trib/capture.ts'

const MYSELF = 'a'.repeat(40)
const FIRST_GONE = `bbbb1${'0'.repeat(35)}`
const SECOND_GONE = `bbbb2${'0'.repeat(35)}`

describe('a node named by the user', () => {
  let server: ScriptedServer

  beforeAll(async () => {
    const lines = (): string =>
      [
        `${MYSELF} 127.0.0.1:${server.port}@1 myself,master - 0 0 1 connected 0-16383`,
        `${FIRST_GONE} ::1:7001@17001,old-host master,fail - 0 0 2 disconnected`,
        `${SECOND_GONE} 127.0.0.1:7002@17002 master,fail - 0 0 3 disconnected`,
      ].join('\n')
    server = await ScriptedServer.start(([name = '', word = '']) => {
      const text =
        name.toUpperCase() === 'CLUSTER'
          ? word.toUpperCase() === 'NODES'
            ? lines()
            : 'cluster_state:ok\r\ncluster_current_epoch:3\r\n'
          : ''
      return name.toUpperCase() === 'CLUSTER' ? `$${text.length}\r\n${text}\r\n` : '-ERR unknown command\r\n'
    })
  })
  afterAll(() => server.stop())

  const refused = async (...args: string[]): Promise<string> => {
    const { exitCode, stderr } = await capture(tribCommand, args)
    expect(exitCode, stderr).toBe(1)
    return stderr
  }
  const seed = (): string => `127.0.0.1:${server.port}`

  it.each(['forget', 'del-node'])(
    'is refused to %s where the beginning of an id means several, and they are named',
    async (subcommand) => {
      const said = await refused(subcommand, seed(), 'BBBB')
      expect(said).toContain("'BBBB' may mean 2 nodes")
      expect(said).toContain(`${FIRST_GONE} ::1:7001`)
      expect(said).toContain(`${SECOND_GONE} 127.0.0.1:7002`)
    },
  )

  it('is none where nothing is given', async () => {
    expect(await refused('forget', seed(), '')).toContain('No such node ID')
  })

  it.each(['[::1]:7001', '::1:7001', '[0:0:0:0:0:0:0:1]:7001@17001', 'OLD-HOST:7001', 'bbbb1'])(
    'is found as %s',
    async (text) => {
      expect(await refused('del-node', seed(), text)).toContain(`trib forget ${seed()} ${FIRST_GONE}`)
    },
  )

  it('is found by a name for its address', async () => {
    expect(await refused('failover', seed(), `LocalHost:${server.port}`)).toContain(`Node ${seed()} is a master`)
  })
})

describe('a user without a password, where the default user is off', () => {
  let node: TestNode

  beforeAll(async () => {
    node = await startNode('slotscope', (await freePorts(1))[0]!)
    await node.call('acl', 'setuser', 'ops', 'on', 'nopass', '~*', '&*', '+@all')
    await node.call('acl', 'setuser', 'default', 'off')
  })
  afterAll(() => node.stop())

  it('logs in', async () => {
    const args = ['call', `127.0.0.1:${node.port}`, 'PING', '--user', 'ops']
    expect(await capture(tribCommand, args)).toMatchObject({ exitCode: 0 })
    expect(await capture(tribCommand, [...args, '--pass', ''])).toMatchObject({ exitCode: 0 })
  })
})
