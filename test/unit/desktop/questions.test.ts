import { describe, expect, it } from 'vitest'
import { quitQuestion } from '../../../src-main/desktop/questions.ts'
import { wordsIn } from '../../../src-main/desktop/words.ts'

describe('the question before the end', () => {
  const nothing = { sandboxes: [], changes: [] }

  it('is not asked when nothing runs', () => {
    expect(quitQuestion(nothing, wordsIn('en'), true)).toBeUndefined()
  })

  it('tells what stops, what is lost and what is interrupted', () => {
    const underWay = {
      sandboxes: [
        { name: 'shop', keepsData: true },
        { name: 'cart', keepsData: true },
        { name: 'trial', keepsData: false },
      ],
      changes: [{ cluster: 'orders', kind: 'reshard' }],
    }
    const question = quitQuestion(underWay, wordsIn('en'), true)
    expect(question?.detail.split('\n\n')).toEqual([
      'orders is being changed (reshard). That stops at its next safe point; “trib resume” goes on with it.',
      'These sandboxes stop, and their data is lost: trial.',
      'These sandboxes stop: shop, cart. Their data is kept, so you can start them again.',
    ])
    expect(quitQuestion(underWay, wordsIn('zh-CN'), true)?.detail).toContain('shop, cart')
  })

  it('offers to go on without a window only to those who close one, and does nothing by mistake', () => {
    const underWay = { ...nothing, sandboxes: [{ name: 'shop', keepsData: true }] }
    const answers = (mayKeepRunning: boolean): string[] | undefined =>
      quitQuestion(underWay, wordsIn('en'), mayKeepRunning)?.choices.map(({ answer }) => answer)
    expect(answers(true)).toEqual(['quit', 'keep-running', 'cancel'])
    expect(answers(false)).toEqual(['quit', 'cancel'])
    expect(quitQuestion(underWay, wordsIn('en'), true)?.safe).toBe('cancel')
  })
})
