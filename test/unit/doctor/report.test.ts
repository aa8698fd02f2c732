import { describe, expect, it } from 'vitest'
import { diagnose } from '../../../src-main/doctor/diagnose.ts'
import { jsonReport } from '../../../src-main/doctor/report/json.ts'
import { markdownReport } from '../../../src-main/doctor/report/markdown.ts'
import { reportOf } from '../../../src-main/doctor/report/report.ts'
import { textReport } from '../../../src-main/doctor/report/text.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { server, snapshot } from '../../tools/support/snapshots.ts'

const ONE = snapshot([server('a:1', { info: { role: 'master' } })])

function rule(name: string, problem: object, more = {}) {
  const whole = {
    severity: 'error',
    nodes: [],
    summary: name,
    impact: 'i',
    cause: 'c',
    evidence: [],
    remedy: [],
    ...problem,
  }
  return { name, needs: [], check: () => [whole], ...more }
}

function tree(...rules): string[] {
  return diagnose(ONE, rules).findings.map(({ severity, rule, symptoms }) =>
    [severity, rule, ...symptoms.map((each) => each.rule)].join(' '),
  )
}

const reportWith = (...rules) => ({ ...reportOf(ONE), ...diagnose(ONE, rules) })

describe('grouping', () => {
  it('puts a chain of symptoms beneath its root, which becomes as grave as they are', () => {
    expect(
      tree(
        rule('down', {}),
        rule('link', { nodes: ['b:1'] }, { explains: ['down'] }),
        rule('auth', { severity: 'warning', nodes: ['a:1'], affected: ['b:1'] }, { explains: ['link'] }),
      ),
    ).toEqual(['error auth down link'])
  })

  it.each(['explains', 'hides'])('keeps a finding with a node that nothing %s', (relation) => {
    const cause = rule('cause', { severity: 'info', nodes: ['a:1'] }, { [relation]: ['link'] })
    expect(tree(cause, rule('link', { nodes: ['a:1', 'b:1'] }))).toEqual(['error link', 'info cause'])
  })

  it('leaves out what is hidden', () => {
    expect(tree(rule('moving', { severity: 'info' }, { hides: ['open'] }), rule('open', {}))).toEqual(['info moving'])
  })

  it('loses neither of two findings that explain each other', () => {
    expect(tree(rule('a', {}, { explains: ['b'] }), rule('b', {}, { explains: ['a'] }))).toEqual(['error b a'])
  })
})

describe('output', () => {
  it('lists symptoms after their cause in JSON', () => {
    const { findings } = JSON.parse(jsonReport(reportWith(rule('down', {}), rule('cause', {}, { explains: ['down'] }))))
    expect(findings).toMatchObject([{ rule: 'cause' }, { rule: 'down', symptomOf: 'cause' }])
  })

  it('quotes commands for a shell, and takes no odd name for a host', () => {
    const commands = ['::1:7000', '--eval:1', 'nodes.txt'].map((node) => ({ node, args: ['ECHO', "$(x)'"] }))
    expect(reportWith(rule('r', { remedy: [{ text: 't', commands }] })).findings[0].remedy[1].shell).toEqual([
      String.raw`slotscope cli -h ::1 -p 7000 ECHO '$(x)'\'''`,
      String.raw`slotscope cli -h '<host>' -p 1 ECHO '$(x)'\'''`,
      String.raw`slotscope cli -h '<host>' -p '<port>' ECHO '$(x)'\'''`,
    ])
  })

  it('keeps hostile text as text in Markdown and in a terminal', () => {
    for (const whole of [...HOSTILE_CORPUS, '```\n<b>', '`<b>', '![a](https://a.invalid) @all']) {
      const text = whole.slice(0, 500)
      const report = reportWith(rule('r', { summary: text, cause: text, nodes: [text], evidence: [text] }))
      const prose = markdownReport(report).replace(/(?<!`)(`+)(?!`)[^]*?(?<!`)\1(?!`)/g, '')
      expect(prose).not.toMatch(/[<>[\]`@&\\]|:\/\//)
      expect(textReport(report, { columns: 80 })).not.toMatch(/[\x00-\x09\x0b-\x1f\x7f-\x9f\u202e]/)
    }
  })
})

it('gives a script no command with a placeholder', () => {
  const commands = [['CONFIG', 'SET', 'masterauth', '<password>'], ['PING']].map((args) => ({ node: 'a:1', args }))
  const { findings } = JSON.parse(jsonReport(reportWith(rule('login', { remedy: [{ text: 'Set it.', commands }] }))))
  expect(findings[0].remedy.at(-1).commands).toEqual([commands[1]])
})
