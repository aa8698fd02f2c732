import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { defineConfig } from 'vitest/config'

/** Named by `main.ts`, separated by spaces. */
const FILES = (process.env['MUTANTS_TESTS'] ?? '').split(' ')

/** A change is noticed by the first test that fails, so the quick files come first, as `main.ts` names them. */
class AsNamed extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const placeOf = ({ moduleId }: TestSpecification): number => FILES.findIndex((name) => moduleId.endsWith(name))
    return Promise.resolve(files.toSorted((a, b) => placeOf(a) - placeOf(b)))
  }
}

export default defineConfig({
  test: {
    include: FILES,
    // Stryker ends what a change makes endless. The first run, without a change, must not fail because the machine is busy.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    sequence: { sequencer: AsNamed },
    // Each change loads the tests again. Node does that in a third of the time.
    isolate: false,
    setupFiles: ['test/tools/mutants/keep-compiled.ts'],
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
})
