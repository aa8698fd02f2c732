import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { movedNodes, type Whereabouts } from '../../../src-main/topology/moved-nodes.ts'

const id = (letter: string): string => letter.repeat(40)
const listed = parseClusterNodes(
  [
    `${id('a')} 127.0.0.1:7100@17100 myself,master - 0 0 1 connected 0-5460`,
    `${id('b')} 127.0.0.1:7001@17001 master,fail - 0 1 2 disconnected 5461-10922`,
    `${id('c')} 127.0.0.1:7002@17002 master,fail - 0 1 3 disconnected 10923-16383`,
    `${id('d')} 10.0.0.4:6379@16379 master,fail - 0 1 4 disconnected`,
  ].join('\n'),
)

function answering(port: number, letter: string, own: string, host = '127.0.0.1'): Whereabouts {
  return {
    address: { host, port },
    myself: parseClusterNodes(`${id(letter)} ${own} myself,master - 0 0 1 connected`)[0]!,
  }
}

describe('members that came back elsewhere', () => {
  it('are introduced by CLUSTER MEET with their new address, and with the bus port where it is unusual', () => {
    const found = movedNodes(listed, [
      answering(7100, 'a', '127.0.0.1:7100@17100'),
      answering(7101, 'b', '127.0.0.1:7101@17101'),
      answering(7102, 'c', '127.0.0.1:7102@9102'),
    ])
    expect(found.map(({ nodeId, command }) => [nodeId, command])).toEqual([
      [id('b'), 'CLUSTER MEET 127.0.0.1 7101'],
      [id('c'), 'CLUSTER MEET 127.0.0.1 7102 9102'],
    ])
  })

  it('are not those behind a port forward, which say themselves that they are where the others look', () => {
    expect(movedNodes(listed, [answering(16379, 'd', '10.0.0.4:6379@16379')])).toEqual([])
  })

  it('are none of which nobody knows where they are', () => expect(movedNodes(listed, [])).toEqual([]))
})
