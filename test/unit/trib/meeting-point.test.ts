import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { listedPoint, meetCommand, newcomersPoint, whoIsMet } from '../../../src-main/trib/join/meeting-point.ts'

const ID = 'a'.repeat(40)
const OTHER_ID = 'b'.repeat(40)
const lines = (endpoint: string, flags = 'master', id = ID) =>
  parseClusterNodes(`${id} ${endpoint} ${flags} - 0 0 1 connected\n`)
const pointAt = (ip: string) => ({ ip, port: 7000, busPort: 17000 })

describe('where others reach a node', () => {
  it('is what they list, with its bus port, whatever the node says itself', () => {
    const views = [
      lines('127.0.0.1:7000@17000', 'myself,master'),
      lines('10.0.0.1:7000@9000'),
      lines('10.0.0.2:7000@17000', 'master', OTHER_ID),
    ]
    expect(listedPoint(ID, views)).toEqual({ ip: '10.0.0.1', port: 7000, busPort: 9000 })
  })

  it('is 127.0.0.1 only if nobody lists it otherwise', () => {
    expect(listedPoint(ID, [lines('127.0.0.1:7000@17000'), lines('10.0.0.1:7000@17000')])).toEqual(pointAt('10.0.0.1'))
    expect(listedPoint(ID, [lines('127.0.0.1:7000@17000')])).toEqual(pointAt('127.0.0.1'))
  })

  it.each(['master,noaddr', 'handshake', 'myself,master'])('is not what a line with %s says', (flags) => {
    expect(listedPoint(ID, [lines('10.0.0.1:7000@17000', flags)])).toBeUndefined()
  })

  it('is, for a newcomer, where its user found it', () => {
    const [silent] = lines(':7000@17000', 'myself,master')
    expect(newcomersPoint({ ip: '10.0.0.5', port: 7000 }, silent!)).toEqual(pointAt('10.0.0.5'))
    expect(newcomersPoint({ ip: '127.0.0.1', port: 7000 }, silent!)).toEqual(pointAt('127.0.0.1'))
  })

  it('is, for a newcomer found at 127.0.0.1, what it announces', () => {
    const [announcing] = lines('10.0.0.5:7000@17000', 'myself,master')
    expect(newcomersPoint({ ip: '127.0.0.1', port: 7000 }, announcing!)).toEqual(pointAt('10.0.0.5'))
  })

  it('keeps the bus port a newcomer chose, or the usual one beside a forwarded port', () => {
    const [choosing] = lines(':7000@9000', 'myself,master')
    const [usual] = lines(':6379@16379', 'myself,master')
    expect(newcomersPoint({ ip: '10.0.0.5', port: 7000 }, choosing!).busPort).toBe(9000)
    expect(newcomersPoint({ ip: '10.0.0.5', port: 7000 }, usual!).busPort).toBe(17000)
  })
})

describe('who is met', () => {
  const isHere = (host: string): boolean => host.startsWith('127.') || host === '192.168.1.2'

  it('is everybody on one machine', () => {
    expect(whoIsMet(['127.0.0.1', '127.0.1.1'].map(pointAt), isHere)).toEqual([true, true])
    expect(whoIsMet(['127.0.0.1', '192.168.1.2'].map(pointAt), isHere)).toEqual([true, true])
  })

  it('is nobody at 127.0.0.1 where others are on other machines', () => {
    expect(whoIsMet(['127.0.0.1', '10.0.0.1', '10.0.0.2'].map(pointAt), isHere)).toEqual([false, true, true])
  })

  it('is told with the bus port where it is not the usual one', () => {
    expect(meetCommand(pointAt('10.0.0.1'))).toEqual(['CLUSTER', 'MEET', '10.0.0.1', '7000'])
    expect(meetCommand({ ip: '10.0.0.1', port: 7000, busPort: 9000 })).toEqual([
      'CLUSTER',
      'MEET',
      '10.0.0.1',
      '7000',
      '9000',
    ])
  })
})
