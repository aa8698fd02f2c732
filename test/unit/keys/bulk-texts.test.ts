import { expect, it } from 'vitest'
import { type Finding, FINDING_TEXTS, Findings } from '../../../src-main/keys/bulk/findings.ts'
import { renderZh } from '../../../src-renderer/i18n/messages/zh.ts'

it('each thing that a job counts has its Chinese words, with the count', () => {
  const findings = new Findings()
  for (const finding of Object.keys(FINDING_TEXTS)) findings.add(finding as Finding, 'key', 1234)
  const told = findings.remarks.map(({ text }) => renderZh(text))
  expect([told.filter((text) => !text.endsWith('：1,234。')), new Set(told).size]).toEqual([
    [],
    Object.keys(FINDING_TEXTS).length,
  ])
})
