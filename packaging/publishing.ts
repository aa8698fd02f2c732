/** What a publisher changes in the configuration. */
export interface Publishing {
  readonly everywhere: object
  readonly mac: object
}

/**
 * Where packages are published and looked for by installed apps. SLOTSCOPE_PUBLISH_TO names the repository on GitHub, as `owner/name`. Without
 * it nobody's keys are needed and the app never looks for updates; with it a package for macOS or Windows is only made if it can be signed.
 */
export function publishing(env: Readonly<Record<string, string | undefined>>): Publishing {
  const repository = env['SLOTSCOPE_PUBLISH_TO']
  if (repository === undefined || repository === '') {
    // Macs with Apple's processors start no program without a signature, so it gets one that names nobody. The hardened runtime would refuse that.
    return { everywhere: { publish: null }, mac: { identity: '-', hardenedRuntime: false } }
  }
  const [owner, repo, ...rest] = repository.split('/')
  if (!owner || !repo || rest.length > 0)
    throw new Error(`SLOTSCOPE_PUBLISH_TO must be owner/name, not "${repository}"`)
  return {
    everywhere: { publish: { provider: 'github', owner, repo, releaseType: 'draft' }, forceCodeSigning: true },
    mac: { hardenedRuntime: true },
  }
}
