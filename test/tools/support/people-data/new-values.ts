import type { Seeded } from '../../fuzz/seeded.ts'
import type { NewType } from '../kind-data.ts'
import { PHRASES, type Words } from './people-values.ts'

const DIMENSIONS = 8
/** So long that no id is forgotten before a test is over. */
const IDMP_SECONDS = 3600

const MAKERS: Readonly<Record<NewType, (random: Seeded, name: Buffer) => Words[]>> = {
  vectorset(random, name) {
    const quantization = random.pick(['Q8', 'NOQUANT', 'BIN'])
    return Array.from({ length: random.pick([1, 3, 30]) }, (_, i) => {
      const vector = Array.from({ length: DIMENSIONS }, () => random.below(2000) / 1000 - 0.9995)
      return [
        'VADD',
        name,
        'VALUES',
        DIMENSIONS,
        ...vector,
        `${random.pick(PHRASES)} ${i}`,
        quantization,
        ...(i % 2 === 0 ? ['SETATTR', JSON.stringify({ year: 2000 + i })] : []),
      ]
    })
  },
  idmp: (random, name) => [
    ['XGROUP', 'CREATE', name, 'workers', '0', 'MKSTREAM'],
    ['XCFGSET', name, 'IDMP-DURATION', IDMP_SECONDS, 'IDMP-MAXSIZE', 10 + random.below(50)],
    ...Array.from({ length: random.pick([2, 5, 40]) }, (_, i) => [
      'XADD',
      name,
      'IDMP',
      `producer-${i % 2}`,
      `order-${i}`,
      '*',
      'event',
      random.pick(PHRASES),
    ]),
    ['XREADGROUP', 'GROUP', 'workers', random.pick(PHRASES), 'COUNT', 2, 'STREAMS', name, '>'],
  ],
  array: (random, name) => [
    ['ARINSERT', name, random.pick(PHRASES), random.uint32()],
    ...Array.from({ length: random.pick([1, 4, 60]) }, () => [
      'ARSET',
      name,
      2 + random.below(random.pick([100, 10_000_000])),
      random.pick(PHRASES),
      random.hex(20),
    ]),
  ],
}

/** Commands that make a value which only the newest servers have. */
export function drawNewValue(random: Seeded, name: Buffer, type: NewType): Words[] {
  return MAKERS[type](random, name)
}
