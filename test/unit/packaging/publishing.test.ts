import { describe, expect, it } from 'vitest'
import { publishing } from '../../../packaging/publishing.ts'

describe('publishing', () => {
  it('is off until somebody names a place for it', () => {
    expect(publishing({})).toMatchObject({ everywhere: { publish: null }, mac: { identity: '-' } })
    expect(publishing({ SLOTSCOPE_PUBLISH_TO: '' })).toMatchObject({
      everywhere: { publish: null },
      mac: { identity: '-' },
    })
  })

  it('goes to the named repository, and asks for keys and Apple’s hardened runtime', () => {
    expect(publishing({ SLOTSCOPE_PUBLISH_TO: 'shop/slotscope' })).toEqual({
      everywhere: {
        publish: { provider: 'github', owner: 'shop', repo: 'slotscope', releaseType: 'draft' },
        forceCodeSigning: true,
      },
      mac: { hardenedRuntime: true },
    })
  })

  it.each(['slotscope', 'shop/', '/slotscope', 'https://github.com/shop/slotscope'])('refuses %s', (text) => {
    expect(() => publishing({ SLOTSCOPE_PUBLISH_TO: text })).toThrow('owner/name')
  })
})
