import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { MANIFEST, REFUSED_EDITS } from '../../unit/deploy/review/manifest-cases.ts'
import { ControlPlane, isKubernetesMissing } from './control-plane.ts'
import { expectSuccess } from './export-lab.ts'

describe.skipIf(isKubernetesMissing('manifests before an API server'))('a real API server', () => {
  let plane: ControlPlane
  let folder: string

  const apply = (namespace: string, options: string) =>
    plane.shell(namespace, folder, `kubectl apply --dry-run=server ${options}`)

  beforeAll(async () => {
    plane = new ControlPlane()
    await plane.start()
  })
  afterAll(() => plane.stop())
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'slotscope-admission-'))))
  afterEach(() => rmSync(folder, { recursive: true }))

  it('admits pods with TLS, metrics and shared hosts at the level "restricted"', async () => {
    const options = ['--with-tls', '--metrics', '--allow-shared-hosts', '--no-password']
    expectSuccess(await slotscope(['export', 'kubernetes', '--out', folder, ...options]))
    await plane.addNamespace('admission', 0)
    const applyExport = () => apply('admission', '--warnings-as-errors -f redis-cluster.yaml')
    expectSuccess(await applyExport())
    const file = join(folder, 'redis-cluster.yaml')
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replaceAll('allowPrivilegeEscalation: false', 'allowPrivilegeEscalation: true'),
    )
    expect((await applyExport()).stderr).toContain('would violate PodSecurity "restricted')
  })

  it('refuses the manifests that the review refuses', async () => {
    const nameOf = (at: number): string => `edit-${at}.yaml`
    writeFileSync(join(folder, 'good.yaml'), MANIFEST)
    REFUSED_EDITS.forEach(([from, to], at) => writeFileSync(join(folder, nameOf(at)), MANIFEST.replace(from, to)))
    expectSuccess(await apply('default', '-f good.yaml'))
    // kubectl goes on after a refusal, and names the file of each.
    const { code, stderr } = await apply('default', '-f .')
    expect([code, stderr.includes('good.yaml')], stderr).toEqual([1, false])
    expect(
      REFUSED_EDITS.filter((_, at) => !stderr.includes(nameOf(at))),
      stderr,
    ).toEqual([])
  })
})
