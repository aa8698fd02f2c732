/** What each module may import. docs/dev/architecture.md gives the reasons. */
const folder = (name) => `^src-main/${name}/`

module.exports = {
  forbidden: [
    { name: 'no-circles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'engine-stands-alone',
      severity: 'error',
      from: { path: folder('engine') },
      to: { path: '^src-', pathNot: folder('engine') },
    },
    {
      name: 'pure-cores-have-no-node',
      severity: 'error',
      from: { path: '^src-main/(engine/cluster|engine/sentinel/core|trib/plan)/' },
      to: { dependencyTypes: ['core', 'npm'] },
    },
    {
      name: 'cluster-core-imports-only-pure-things',
      severity: 'error',
      from: { path: '^src-main/engine/cluster/' },
      to: {
        path: '^src-main/',
        pathNot:
          '^src-main/engine/(cluster/|bus/(big-endian|layout|encode|decode|decode-extensions|message|names|rejection|shared-names)|ports/(random|clock|disk)|ascii|bytes|extremes|key-slot)',
      },
    },
    {
      name: 'sentinel-core-imports-only-pure-things',
      severity: 'error',
      from: { path: '^src-main/engine/sentinel/core/' },
      to: {
        path: '^src-main/',
        pathNot: '^src-main/engine/(sentinel/core/|resp/(reply-value|quoted)|ports/random|ascii|bytes|log)',
      },
    },
    {
      name: 'clients-import-only-helpers-from-engine',
      severity: 'error',
      from: { path: '^src-main/(trib|explorer|terminal)/' },
      to: {
        path: folder('engine'),
        pathNot:
          '^src-main/engine/(resp/|ascii|bytes|extremes|text|key-slot|ports/(sync-folder|living-process|lock-file)|replication/rdb/(crc64|dump-cutter|payload-facts))',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'features-import-only-helpers-from-engine',
      severity: 'error',
      from: { path: '^src-main/(proxy|deploy|partition|keys|figures)/' },
      to: {
        path: folder('engine'),
        pathNot: '^src-main/engine/(resp/|ascii|bytes|extremes|text|key-slot|client/direct-input|check-config)',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'trib-below-shells',
      severity: 'error',
      from: { path: '^src-main/(trib|explorer|terminal|sandbox|drills|proxy|deploy|partition|gossip|keys|figures)/' },
      to: { path: '^src-main/(services|contract|web|desktop|cli)/' },
    },
    {
      name: 'simulator-knows-only-the-engine',
      severity: 'error',
      from: { path: folder('simulator') },
      to: { pathNot: '^src-main/(simulator|engine)/' },
    },
    {
      name: 'only-gossip-plays-the-simulator',
      severity: 'error',
      from: { path: '^src-', pathNot: '^src-main/(simulator|gossip)/' },
      to: { path: folder('simulator') },
    },
    {
      name: 'gossip-knows-nodes-and-sandboxes',
      severity: 'error',
      from: { path: folder('gossip') },
      to: { path: '^src-main/', pathNot: '^src-main/(gossip|simulator|engine|sandbox)/' },
    },
    {
      name: 'explorer-below-terminal',
      severity: 'error',
      from: { path: folder('explorer') },
      to: { path: '^src-main/(terminal|sandbox|trib|proxy|deploy|partition|keys|figures)/' },
    },
    {
      name: 'renderer-knows-only-the-contract',
      severity: 'error',
      from: { path: '^src-renderer/' },
      to: { path: '^src-main/', pathNot: '^src-main/contract/' },
    },
    {
      name: 'contract-is-types',
      severity: 'error',
      from: { path: folder('contract') },
      to: { path: '^src-main/', pathNot: folder('contract'), dependencyTypesNot: ['type-only'] },
    },
    { name: 'no-tests-in-product', severity: 'error', from: { path: '^src-' }, to: { path: '^test/' } },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.main.json' },
    exclude: { path: '^out/' },
  },
}
