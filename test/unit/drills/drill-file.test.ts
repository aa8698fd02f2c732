import { describe, expect, it } from 'vitest'
import { BUILT_IN_DRILLS } from '../../../src-main/drills/drill/built-in-drills.ts'
import { readDrill } from '../../../src-main/drills/drill/drill-file.ts'
import { playedStep } from '../../../src-main/drills/drill/drill-steps.ts'
import { textOfFile } from '../../../src-main/shared/user-text.ts'
import { renderZh } from '../../../src-renderer/i18n/messages/zh.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'

const withStep = (step: string): string => `title: Mine\nsteps:\n  - do: heal\n  - ${step}\n`

describe('a drill file', () => {
  it.each(SAVED_FORMS)('reads the same as $form', ({ save }) => {
    for (const yaml of BUILT_IN_DRILLS.values()) expect(readDrill(textOfFile(save(yaml)))).toEqual(readDrill(yaml))
  })

  it('reads the same when it was copied from a web page', () => {
    const yaml = withStep('{ do: kill, nodes: A }')
    expect(readDrill(`\`\`\`yaml\n${yaml.replaceAll(' ', '\u00a0')}\`\`\`\n`)).toEqual(readDrill(yaml))
  })

  it('names nodes by their shards, and times in any unit', () => {
    const { cluster, steps } = readDrill(
      withStep(
        '{ say: "{A} and {B1}, not {Z}", do: slow, nodes: A, from: [B, B1], delay: 1.5s, expect: [{ that: primary, node: B1, within: 2min }, { that: outage, atMost: 250 }] }',
      ),
    )
    const ports: Record<string, number> = { A: 7000, B: 7001, B1: 7004 }
    expect(cluster).toEqual({ primaries: 3, replicas: 1, nodeTimeout: 2000, keys: 0 })
    expect(
      playedStep(
        steps[1]!,
        (name) => ports[name]!,
        (name) => ports[name],
      ),
    ).toEqual({
      say: { en: '7000 and 7004, not {Z}' },
      action: { kind: 'slow', ports: [7000], others: [7001, 7004], delayMs: 1500 },
      expectations: [
        { kind: 'role', role: 'primary', port: 7004, withinMs: 120_000 },
        { kind: 'outage', atMostMs: 250 },
      ],
    })
  })

  it.each([
    ['', 'Line 1: a drill needs a title and steps.'],
    ['just words', 'Line 1: a drill needs a title and steps.'],
    ['title: Mine', 'Line 1: "steps" is missing.'],
    ['Title: Mine\nsteps: [{ do: heal }]', 'Line 1: "Title" is no field here.'],
    ['title: 7\nsteps: [{ do: heal }]', 'Line 1: "title" must be a text.'],
    ['title: Mine\nsteps:\n\t- do: heal', 'Line 3: this is not YAML (Tabs are not allowed as indentation).'],
    [
      'title: Mine\ncluster: { primaries: 2 }\nsteps: [{ do: heal }]',
      'Line 2: "primaries" must be a whole number from 3 to 12.',
    ],
    [withStep('kill A'), 'Line 4: "steps" must have fields, each as name: value.'],
    [
      withStep('do: explode'),
      'Line 4: "do" must be a fault, or one of reshard, finish-reshard, failover, wait, not "explode".',
    ],
    [withStep('do: kill'), 'Line 4: "nodes" is missing.'],
    [withStep('{ do: kill, node: A }'), 'Line 4: "node" is no field here.'],
    [
      withStep('{ do: kill, nodes: 7000 }'),
      'Line 4: "nodes" must name a node, such as A for the first primary or A1 for its first replica.',
    ],
    [withStep('{ do: kill, nodes: [A, D] }'), 'Line 4: this cluster has no node D.'],
    [withStep('{ do: cut, nodes: B1, from: [A, B1] }'), "Line 4: node B1 can't be on both sides of a link."],
    [withStep('{ do: wait, for: soon }'), 'Line 4: "for" must be a time such as 500ms or 2s.'],
    [withStep('{ do: wait, for: 1h }'), 'Line 4: "for" must be from 1 to 600000 ms.'],
    [withStep('do: finish-reshard'), 'Line 4: there is no reshard to finish.'],
    [withStep('{ do: reshard, from: A, to: A, slots: 5 }'), 'Line 4: a reshard needs two different primaries.'],
    [
      withStep('expect:\n      - that: happy'),
      'Line 5: "that" must be one of serves, healthy, refuses, primary, replica, lost-writes, outage, not "happy".',
    ],
    ['#'.repeat(100_001), 'A drill may have at most 100000 characters.'],
  ])('is refused with its line and the reason, in both languages (%#)', (yaml, message) => {
    expect(() => readDrill(yaml)).toThrow(message)
    expect(() => readDrill(yaml)).toThrow(
      expect.toSatisfy(({ text }) => !/Line|must|missing|needs|there is|has no|can't|may have/.test(renderZh(text))),
    )
  })
})
