import { beforeEach, describe, expect, it } from 'vitest'
import { BackgroundFile } from '../../../../src-main/engine/persistence/background-file.ts'
import { MemoryDisk } from './memory-disk.ts'
import { Turns } from './turns.ts'

const MIB = 1024 * 1024
let turns: Turns
let disk: MemoryDisk
let told: string[]
let file: BackgroundFile

beforeEach(() => {
  turns = new Turns()
  disk = new MemoryDisk(turns)
  told = []
  file = new BackgroundFile(disk.openForAppend('a'), (error) => told.push(`failed: ${error.message}`))
})

const finish = (): void => file.finish((error) => told.push(error === undefined ? 'done' : `done: ${error.message}`))

describe('a file written in the background', () => {
  it('has all that came, in order and on the disk, when it is done', () => {
    for (const text of ['one ', 'two ', 'three ']) file.append(Buffer.from(text))
    turns.next()
    file.append(Buffer.from('four'))
    finish()
    expect(told).toEqual([])
    turns.finish()
    expect([told, disk.text('a'), disk.open.size]).toEqual([['done'], 'one two three four', 0])
    disk.syncFolderOf('a')
    disk.losePower()
    expect(disk.text('a')).toBe('one two three four')
  })

  it('is done at once when nothing came', () => {
    finish()
    turns.finish()
    expect(told).toEqual(['done'])
  })

  it('makes whoever fills it wait while more than four MB are on their way', () => {
    file.append(Buffer.alloc(MIB))
    file.append(Buffer.alloc(3 * MIB))
    expect(file.isBehind).toBe(false)
    file.append(Buffer.alloc(1))
    expect(file.isBehind).toBe(true)
    file.whenCaughtUp(() => told.push('go on'))
    expect(told).toEqual([])
    turns.next()
    expect([file.isBehind, told]).toEqual([false, ['go on']])
    turns.finish()
    expect(told).toEqual(['go on'])
  })

  it('tells of a failed write at once, and writes nothing after it', () => {
    disk.faults.add('write')
    file.append(Buffer.from('one'))
    file.append(Buffer.from('two'))
    turns.next()
    disk.faults.clear()
    file.append(Buffer.from('three'))
    turns.finish()
    finish()
    turns.finish()
    const why = 'ENOSPC: no space left on device, write'
    expect([told, disk.text('a'), disk.open.size]).toEqual([[`failed: ${why}`, `done: ${why}`], '', 0])
  })

  it('tells of a sync that failed', () => {
    disk.faults.add('sync')
    finish()
    turns.finish()
    expect(told).toEqual(['done: ENOSPC: no space left on device, sync'])
  })

  it('says nothing any more once it is closed, whatever becomes of what was on its way', () => {
    for (const fault of ['write', 'sync'] as const) {
      disk.faults.clear()
      file = new BackgroundFile(disk.openForAppend(fault), () => told.push('failed'))
      if (fault === 'write') file.append(Buffer.from('one'))
      finish()
      disk.faults.add(fault)
      file.close()
      file.append(Buffer.from('two'))
      turns.finish()
    }
    expect([told, disk.text('write')]).toEqual([[], ''])
  })
})
