import { expect, it, onTestFinished } from 'vitest'
import { reserveUnused } from '../../../src-main/sandbox/growth.ts'
import { HOST } from '../../../src-main/sandbox/host.ts'
import { NodeBoard } from '../../../src-main/sandbox/node-board.ts'
import { reservePorts, type PortReservation } from '../../../src-main/sandbox/ports.ts'
import { removeIdleNodes } from '../../../src-main/sandbox/removal.ts'
import type { SandboxNodes } from '../../../src-main/sandbox/sandbox-nodes.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { QuickCluster } from '../../tools/support/quick-cluster.ts'

function boardWith(ports: readonly number[]): NodeBoard {
  const board = new NodeBoard(() => undefined)
  board.open(HOST, ports)
  for (const port of ports) board.setStatus(port, 'running')
  return board
}

it('a node that has left and doesn’t answer keeps its data, and does not keep the sandbox from stopping', async () => {
  const cluster = await QuickCluster.start()
  onTestFinished(() => cluster.stop())
  const [silent] = await freePorts(1)
  const board = boardWith([cluster.nodes[0]!.port, silent!])
  board.setMembership(silent!, 'left')
  await removeIdleNodes({ board } as SandboxNodes)
  expect(board.list.map(({ port }) => port)).toContain(silent)
})

it('a new node never gets the port of a stopped one, whose data is there', async () => {
  const next = await reservePorts(HOST, 1)
  next.release()
  const held: PortReservation[] = []
  // Above the last port there is no room, so any free port will do.
  const reservation = await reserveUnused(
    { board: boardWith([next.ports[0]!, 55_535]), hold: (one) => void held.push(one) },
    1,
  )
  for (const one of [reservation, ...held]) one.release()
  expect([reservation.ports.includes(next.ports[0]!), held.map(({ ports }) => ports)]).toEqual([false, [next.ports]])
})
