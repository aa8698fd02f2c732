import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import { NodeLink, type NodeLinkOptions } from '../../../src-main/terminal/node-link.ts'
import { MemoryNodes, nodeAt, OK } from '../client/memory-nodes.ts'

let nodes: MemoryNodes
let refused: string
beforeEach(() => {
  refused = ''
  nodes = new MemoryNodes(([name, word], port) =>
    name === refused
      ? { error: `ERR no ${name}` }
      : ['AUTH', 'SELECT', 'HELLO'].includes(name!)
        ? OK
        : name === 'HANG'
          ? undefined
          : (word ?? String(port)),
  )
  // This link makes its own way, so that is led into memory here.
  vi.spyOn(NetworkPath.prototype, 'dial').mockImplementation((address) => nodes.forward(address))
})
const links: NodeLink[] = []
afterEach(() => {
  links.splice(0).forEach((link) => link.close())
  vi.restoreAllMocks()
})
function linkTo(options: Partial<NodeLinkOptions> = {}): NodeLink {
  const link = new NodeLink({ address: nodeAt(1), ...options })
  links.push(link)
  return link
}
const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })

describe('a line to one node', () => {
  it('greets as redis-cli does, and says nothing more than it must', async () => {
    expect(await linkTo({ credentials: { username: 'ops', password: 'x' }, protocol: 3 }).open(2)).toEqual({
      db: 2,
      problems: [],
    })
    expect(nodes.heard.splice(0)).toEqual(['1 AUTH ops x', '1 SELECT 2', '1 HELLO 3'])
    for (const protocol of [undefined, 2] as const)
      expect(await linkTo(protocol === undefined ? {} : { protocol }).open(0)).toEqual({ db: 0, problems: [] })
    expect(nodes.heard).toEqual([])
  })

  it.each([
    ['AUTH', { db: 0, problems: ['AUTH failed: ERR no AUTH'] }, 1],
    ['SELECT', { db: 0, problems: ['SELECT 2 failed: ERR no SELECT'] }, 2],
    ['HELLO', { db: 2, problems: ['HELLO 3 failed: ERR no HELLO'] }, 3],
  ])('stays open when %s is refused, and greets no further', async (name, opened, count) => {
    refused = name
    const link = linkTo({ credentials: { password: 'x' }, protocol: '3-if-possible' })
    expect([await link.open(2), link.isOpen, nodes.heard.length]).toEqual([opened, true, count])
  })

  it('goes to another node, and leaves the first', async () => {
    const link = linkTo()
    expect([link.isOpen, link.address]).toEqual([false, nodeAt(1)])
    await expect(link.send(['PING'])).rejects.toMatchObject({
      reason: 'lost',
      detail: 'Connection closed',
      address: nodeAt(1),
    })
    await expect(
      link.stream(
        ['MONITOR'],
        () => true,
        () => undefined,
      ),
    ).rejects.toMatchObject({ reason: 'lost' })
    await link.open(0)
    await link.open(0, nodeAt(2))
    expect([await link.send(['PING']), link.address, nodes.openCount]).toEqual([bulk('2'), nodeAt(2), 1])
    expect(await link.explainError()).toEqual([])
  })

  it('takes the password to no machine that only a local server named, unless that is allowed', async () => {
    const elsewhere = { host: 'elsewhere.invalid', port: 2 }
    const local = { address: { host: '127.0.0.1', port: 1 }, credentials: { password: 'x' } }
    await expect(linkTo(local).sendBeside(elsewhere, ['PING'], 1000)).rejects.toMatchObject({ reason: 'foreign' })
    expect(nodes.heard).toEqual([])
    expect(await linkTo({ ...local, followForeignHosts: true }).sendBeside(elsewhere, ['PING'], 1000)).toEqual(
      bulk('2'),
    )
  })

  it('logs in at other nodes with the password that was typed', async () => {
    const link = linkTo()
    await link.open(0)
    await link.send(['AUTH', 'typed'])
    await link.sendBeside(nodeAt(2), ['PING'], 1000)
    expect(nodes.heard).toEqual(['1 AUTH typed', '2 AUTH typed', '2 PING'])
  })

  it('asks another node beside it over a connection that lives as long', async () => {
    const link = linkTo({ credentials: { password: 'x' } })
    await link.open(0)
    nodes.heard.splice(0)
    expect(await link.sendBeside(nodeAt(2), ['PING'], 1000)).toEqual(bulk('2'))
    await expect(link.sendBeside(nodeAt(2), ['HANG'], 10)).rejects.toMatchObject({ reason: 'timeout' })
    expect([nodes.heard, nodes.openCount]).toEqual([['2 AUTH x', '2 PING', '2 AUTH x', '2 HANG'], 1])
  })

  it('tells of pushes and of its loss, but not of an end that was wanted', async () => {
    const link = linkTo()
    const told: string[] = []
    link.onLost(() => told.push('lost'))
    link.onPush((push) => told.push(push.type))
    await link.open(0)
    nodes.tell(1, { wire: '>1\r\n+x\r\n' })
    await new Promise(setImmediate)
    link.drop()
    await link.open(0)
    nodes.tell(1, { wire: '>1\r\n+x\r\n' })
    await nodes.hangUp(1)
    expect([told, link.isOpen]).toEqual([['push', 'push', 'lost'], false])
    await expect(link.send(['PING'])).rejects.toMatchObject({ detail: 'Server closed the connection' })
  })

  it('streams until it has had enough', async () => {
    const link = linkTo()
    await link.open(0)
    const heard: RespValue[] = []
    const lost: string[] = []
    await link.stream(
      ['ECHO', 'one'],
      (reply) => heard.push(reply) < 2,
      (detail) => lost.push(detail),
    )
    link.sendToStream(['ECHO', 'two'])
    await new Promise(setImmediate)
    expect([heard, await link.send(['ECHO', 'three'])]).toEqual([[bulk('one'), bulk('two')], bulk('three')])
    await nodes.hangUp(1)
    expect(lost).toEqual(['Server closed the connection'])
  })
})
