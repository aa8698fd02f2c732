/** The folders of src-main, lowest first. A folder imports only from the rows above its own. */
const LAYERS = [
  ['shared'],
  ['resp'],
  ['engine', 'client'],
  // Features
  ['topology', 'trace', 'simulator', 'kubernetes'],
  ['keys'],
  ['profiles', 'lab', 'trib', 'proxy'],
  ['metrics', 'terminal', 'sandbox', 'deploy'],
  ['doctor', 'drills', 'gossip', 'testing'],
  // Services
  ['contract'],
  ['services'],
  // Shells
  ['web'],
  ['cli', 'desktop'],
]

const folders = (names) => `^src-main/(${names.join('|')})/`
const PURE_CORES = folders(['engine/cluster', 'engine/sentinel/core', 'trib/plan'])

const layerRules = LAYERS.flatMap((layer, index) =>
  layer.map((name) => ({
    name: `layers-${name}`,
    from: { path: folders([name]) },
    to: { path: '^src-', pathNot: folders([name, ...LAYERS.slice(0, index).flat()]) },
  })),
)

/** docs/dev/architecture.md gives the reasons. */
const rules = [
  ...layerRules,
  {
    name: 'every-folder-has-a-layer',
    from: { path: '^src-main/[^/]+/', pathNot: folders(LAYERS.flat()) },
    to: {},
  },
  { name: 'no-circles', from: {}, to: { circular: true } },
  { name: 'pure-cores-have-no-node', from: { path: PURE_CORES }, to: { dependencyTypes: ['core', 'npm'] } },
  {
    name: 'pure-cores-reach-no-system',
    from: { path: PURE_CORES },
    to: { path: '^src-main/(shared/system/|engine/ports/system-)', reachable: true },
  },
  {
    name: 'page-imports-contract-and-shared',
    from: { path: '^src-renderer/' },
    to: { path: '^src-main/', pathNot: folders(['contract', 'shared']) },
  },
  {
    name: 'contract-takes-only-types-from-features',
    from: { path: folders(['contract']) },
    to: { path: '^src-main/', pathNot: folders(['contract', 'shared']), dependencyTypesNot: ['type-only'] },
  },
  { name: 'no-tests-in-product', from: { path: '^src-' }, to: { path: '^test/' } },
]

module.exports = {
  forbidden: rules.map((rule) => ({ severity: 'error', ...rule })),
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.main.json' },
    exclude: { path: '^out/' },
  },
}
