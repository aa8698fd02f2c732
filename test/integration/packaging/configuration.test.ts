import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { publishing } from '../../../packaging/publishing.ts'
import { areToolsMissing, ROOT, tool } from './tools.ts'

type Configuration = Record<string, unknown>

interface ConfigurationReader {
  getConfig(projectDir: string, path: string): Promise<Configuration>
  validateConfiguration(configuration: Configuration, log: { readonly isEnabled: boolean }): Promise<void>
}

describe.skipIf(areToolsMissing('the packages’ configuration'))('the packages’ configuration', () => {
  let reader: ConfigurationReader
  let configuration: Configuration
  const check = (changes: Configuration): Promise<void> =>
    reader.validateConfiguration({ ...configuration, ...changes }, { isEnabled: false })

  beforeAll(async () => {
    reader = tool<ConfigurationReader>('app-builder-lib/out/util/config/config')
    configuration = await reader.getConfig(ROOT, join(ROOT, 'packaging/electron-builder.config.ts'))
  })

  it('is what electron-builder’s own schema asks for', async () => {
    await check({})
    await expect(check({ linux: { targets: ['deb'] } })).rejects.toThrow(/linux/)
  })

  it('is valid for a publisher, too', () => {
    const { everywhere, mac } = publishing({ SLOTSCOPE_PUBLISH_TO: 'shop/slotscope' })
    return check({ ...everywhere, mac: { ...(configuration['mac'] as object), identity: undefined, ...mac } })
  })

  it('has a package for each kind of system', () => {
    const targets = ['linux', 'mac', 'win'].map((system) => (configuration[system] as { target: string[] }).target)
    expect(targets).toEqual([
      ['deb', 'rpm', 'AppImage'],
      ['dmg', 'zip'],
      ['nsis', 'zip'],
    ])
  })
})
