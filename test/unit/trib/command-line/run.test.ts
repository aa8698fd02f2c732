import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'
import { mixedCluster, temporaryFolder, trib } from './paper-trib.ts'

const SEED = '127.0.0.1:7001'
const RESHARD = `reshard --from 127.0.0.1:7001 --to 127.0.0.1:7002 --slots 2 ${SEED}`

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let folder: string
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
  folder = temporaryFolder()
})

describe('a refusal', () => {
  it('is told to people and to scripts', async () => {
    const { exitCode, lines, problems } = await trib(cluster, `del-node --json ${SEED} ${second.nodeId}`, [], {
      paint: (line) => `<${line}>`,
    })
    expect([exitCode, problems]).toEqual([
      1,
      [
        '<[ERR] Node 127.0.0.1:7002 is not empty! Reshard data away and try again.>',
        '<      Or let --drain move its slots to the other masters first.>',
      ],
    ])
    expect(JSON.parse(lines.at(-1)!)).toEqual({
      kind: 'refused',
      code: 'NODE_HAS_SLOTS',
      message: expect.stringMatching(/^Node 127\.0\.0\.1:7002 is not empty!/),
    })
  })
})

describe('a saved plan', () => {
  const save = async (): Promise<string> => {
    await trib(cluster, `${RESHARD} --dry-run --plan-out ${join(folder, 'plan')}`)
    return join(folder, 'plan')
  }
  const run = async (options = '', answers: readonly string[] = []) =>
    trib(cluster, `reshard --plan ${await save()}${options} ${SEED}`, answers)

  it('is carried out as it is, after a yes', async () => {
    expect(await run('', ['yes'])).toMatchObject({
      exitCode: 0,
      questions: ["Carry out this plan for reshard with 1 step(s)? (type 'yes' to accept): "],
    })
    expect([...first.slots]).toEqual([2, 3])
  })

  it('is not carried out without one, or in a dry run', async () => {
    expect(await run('', ['no'])).toMatchObject({ exitCode: 1, problems: ['*** Aborting...'] })
    expect(await run(' --dry-run')).toMatchObject({
      exitCode: 0,
      lines: ['Dry run: nothing was changed. 1 step(s) would be done: move-slots'],
      questions: [],
    })
    expect(first.slots.size).toBe(4)
  })

  it.each<[string, () => unknown, () => string]>([
    [
      'a source that has lost a slot',
      () => first.slots.delete(1) && second.slots.add(1),
      () => `node ${first.nodeId} does not serve slot 1.`,
    ],
    [
      'a target that is a replica now',
      () => (second.primaryId = first.nodeId),
      () => `node ${second.nodeId} is not one of its primaries.`,
    ],
  ])('is refused with %s', async (_, change, reason) => {
    const path = await save()
    change()
    expect(await trib(cluster, `reshard --yes --plan ${path} ${SEED}`)).toMatchObject({
      exitCode: 1,
      problems: [`[ERR] The cluster has changed since the plan was made: ${reason()} Plan again.`],
    })
    expect(first.heard).toEqual([])
  })

  it.each([
    'null',
    '5',
    '{}',
    '{"version":2,"kind":"fix","nodes":[],"steps":[]}',
    '{"version":1,"nodes":[],"steps":[]}',
    '{"version":1,"kind":"fix","steps":[]}',
    '{"version":1,"kind":"fix","nodes":[]}',
    '{"version":1,"kind":"fix","nodes":[],"steps":[{}]}',
  ])('is not %s', async (text) => {
    const path = join(folder, 'plan')
    writeFileSync(path, text)
    expect(await trib(cluster, `fix --plan ${path} ${SEED}`)).toMatchObject({
      exitCode: 2,
      problems: [`${path} is not a plan of this version`, 'See: slotscope trib help'],
    })
  })

  it('must be readable', async () => {
    expect((await trib(cluster, `fix --plan ${folder}/none ${SEED}`)).problems[0]).toMatch(
      /^Cannot read the plan .*\/none: ENOENT/,
    )
  })
})

describe('an operation that was interrupted', () => {
  /** @returns its name */
  async function interrupt(): Promise<string> {
    second.next(/SETSLOT \d+ IMPORTING/, new Error('ERR not now'), 2)
    const { exitCode, problems } = await trib(cluster, `${RESHARD} --yes --journal-dir ${folder}`)
    cluster.nodes.forEach((node) => (node.heard.length = 0))
    expect([exitCode, problems.at(-1), problems.at(-3)]).toEqual([
      1,
      expect.stringContaining('Both need --journal-dir '),
      expect.stringMatching(/^ {6}To continue: slotscope trib resume reshard-/),
    ])
    return problems.at(-2)!.split(' ').at(-1)!
  }

  it('is listed with how far it came', async () => {
    const operationId = await interrupt()
    const { exitCode, lines } = await trib(cluster, `resume --journal-dir ${folder}`)
    expect([exitCode, lines]).toEqual([
      0,
      [expect.stringMatching(new RegExp(`^${operationId} {2}started \\d{4}-.*, 0 of 1 steps done$`))],
    ])
  })

  it('is not resumed without its name, and that is said', async () => {
    await interrupt()
    const { problems } = await trib(cluster, `resume --yes --journal-dir ${folder}`)
    expect(problems).toEqual([expect.stringMatching(/^Nothing was resumed.*slotscope trib resume NAME/)])
  })

  it('can be gone on with', async () => {
    const operationId = await interrupt()
    const { exitCode, lines } = await trib(cluster, `resume ${operationId} --journal-dir ${folder}`)
    expect([exitCode, lines.at(-1), [...first.slots]]).toEqual([0, `[OK] Operation ${operationId} is done.`, [2, 3]])
  })

  it('can be taken back, and is not listed any more', async () => {
    const operationId = await interrupt()
    const { exitCode, lines } = await trib(cluster, `rollback ${operationId} --journal-dir ${folder}`)
    expect([exitCode, lines.at(-1), first.slots.size, first.migrating.size]).toEqual([
      0,
      `[OK] Operation ${operationId} is rolled back.`,
      4,
      0,
    ])
    expect((await trib(cluster, `resume --journal-dir ${folder}`)).lines).toEqual([
      '[OK] No operation was interrupted.',
    ])
  })

  it("needs the source's password again if there is one", async () => {
    second.next(/SETSLOT \d+ IMPORTING/, new Error('ERR not now'), Infinity)
    const { problems } = await trib(cluster, `${RESHARD} --yes --journal-dir ${folder}`, [], {
      env: { SLOTSCOPE_FROM_AUTH: 'secret' },
    })
    expect(problems.at(-1)).toBe(
      "      Both need the source's credentials again: --from-user and --from-pass, or SLOTSCOPE_FROM_AUTH for the password.",
    )
  })
})
