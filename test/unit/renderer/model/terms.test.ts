import { describe, expect, it } from 'vitest'
import { en } from '../../../../src-renderer/i18n/en.ts'
import { zhCN } from '../../../../src-renderer/i18n/zh-CN.ts'
import { partsOf, termsMatching } from '../../../../src-renderer/features/learn/terms.ts'

describe('terms in a text', () => {
  it('are marked once each, and the text stays whole', () => {
    expect(partsOf('PFAIL, then FAIL; FAIL stays')).toEqual([
      { text: 'PFAIL', term: 'pfail', mark: ',' },
      { text: ' then ' },
      { text: 'FAIL', term: 'fail', mark: ';' },
      { text: ' FAIL stays' },
    ])
  })

  it('are not found inside other words', () => {
    expect(partsOf('Slotscope: ASKING and FAILOVER may fail')).toEqual([
      { text: 'Slotscope: ASKING and FAILOVER may fail' },
    ])
  })

  it.each([
    ['English', en],
    ['Chinese', zhCN],
  ])('are found by their names in %s', (_, { terms }) => {
    const marked = [
      'slot',
      'hash-tag',
      'epoch',
      'pfail',
      'fail',
      'quorum',
      'moved',
      'ask',
      'crossslot',
      'replica',
      'failover',
      'lag',
      'backlog',
      'sdown',
      'limits',
    ] as const
    expect(marked.map((id) => partsOf(terms[id].name).find(({ term }) => term !== undefined)?.term)).toEqual(marked)
  })
})

describe('the search for terms', () => {
  it('finds a term by its name before those that only mention it', () => {
    expect(termsMatching('FAIL', en.terms).slice(0, 3)).toEqual(['fail', 'pfail', 'failover'])
    expect(termsMatching('maxmemory', en.terms)).toEqual(['eviction'])
  })

  it('takes English words in Chinese too, and finds all for no word', () => {
    expect([termsMatching('hit rate', zhCN.terms), termsMatching('命中率', zhCN.terms)]).toEqual([
      ['hit-rate'],
      ['hit-rate'],
    ])
    expect(termsMatching('', en.terms).toSorted()).toEqual(Object.keys(en.terms).sort())
  })
})
