import { describe, expect, it } from 'vitest'
import { GRID_COLUMNS } from '../../../../src-renderer/features/slots/slot-grid.ts'
import { paintSlots } from '../../../../src-renderer/features/slots/slot-paint.ts'

const CELL = 4
const SLOTS = 16384
const ink = { ink: 'ink', ground: 'ground', line: 'line', focus: 'focus', moving: 'moving', mono: 'mono' }

/** The lines that are drawn, in cells. */
function linesOf(owners: Int32Array): string[] {
  const lines: string[] = []
  let from = ''
  const at = (x: number, y: number): string => `${x / CELL},${y / CELL}`
  const pen = {
    clearRect() {},
    drawImage() {},
    beginPath() {},
    stroke() {},
    moveTo: (x: number, y: number) => (from = at(x, y)),
    lineTo: (x: number, y: number) => lines.push(`${from} ${at(x, y)}`),
  }
  const size = { width: CELL * GRID_COLUMNS, height: (CELL * SLOTS) / GRID_COLUMNS }
  const picture = {
    view: { cell: CELL, x: 0, y: 0 },
    size,
    slots: {} as CanvasImageSource,
    owners,
    shardCount: 2,
    selected: undefined,
    hovered: undefined,
    open: [],
    phase: 0,
    ink,
  }
  paintSlots(pen as unknown as CanvasRenderingContext2D, picture)
  return lines
}

describe('the map of slots', () => {
  it('has no border where all slots have one owner', () => {
    expect(linesOf(new Int32Array(SLOTS).fill(1))).toEqual([])
  })

  it('has borders around a slot of another owner, and nowhere else', () => {
    const owners = new Int32Array(SLOTS).fill(1)
    owners[GRID_COLUMNS + 5] = 2
    expect(linesOf(owners).sort()).toEqual(['5,1 5,2', '5,1 6,1', '5,2 6,2', '6,1 6,2'])
  })
})
