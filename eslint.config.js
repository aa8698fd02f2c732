import js from '@eslint/js'
import svelte from 'eslint-plugin-svelte'
import globals from 'globals'
import ts from 'typescript-eslint'

/** Time and chance reach the engine's cores through ports only: a run must replay from its seed. */
const impure = [
  ['Date', 'Take the time from the injected clock.'],
  ['setTimeout', 'Take timers from the injected clock.'],
  ['setInterval', 'Take timers from the injected clock.'],
  ['setImmediate', 'Take timers from the injected clock.'],
  ['performance', 'Take the time from the injected clock.'],
  ['crypto', 'Take chance from the injected random source.'],
  ['process', 'The pure core knows no process.'],
  ['Buffer', 'The pure core works on byte strings.'],
].map(([name, message]) => ({ name, message }))

const noDefaultExport = {
  selector: 'ExportDefaultDeclaration',
  message: 'Export by name: a thing has one name everywhere.',
}

/** Commands that take keys away, as words of a command or in a script. */
const losesKeys = 'DEL|UNLINK|GETDEL|FLUSHALL|FLUSHDB|RESET|SHUTDOWN|MIGRATE|REPLACE'
const deletion = [
  `ArrayExpression > Literal[value=/^(${losesKeys})$/i]`,
  `TemplateElement[value.raw=/call\\(.(${losesKeys})\\b/i]`,
].map((selector) => ({
  selector,
  message: 'Only the files that look first whether keys are safe elsewhere send this: see src-main/trib/README.md.',
}))

/** They know letters and blanks beyond ASCII: the byte A0 is a blank to them, though it is a part of 忠, à and many more characters. */
const textFunctions = [
  'CallExpression[arguments.length=0] > MemberExpression.callee[property.name=/^(trim|trimStart|trimEnd|toLowerCase|toUpperCase|toLocaleLowerCase|toLocaleUpperCase)$/]',
  'Literal[regex.pattern=/\\\\[sS]/]',
].map((selector) => ({
  selector,
  message:
    'Byte strings must not meet the text functions of JavaScript: src-main/shared/ascii.ts has the same for ASCII; for a blank in a pattern write [ \\t-\\r].',
}))

const spreadNumbers = {
  selector: 'CallExpression[callee.object.name="Math"] > SpreadElement',
  message: 'A long list ends in "Maximum call stack size exceeded": src-main/shared/extremes.ts takes any.',
}

/** What all of src-main keeps to. */
const everywhere = [noDefaultExport, ...textFunctions, spreadNumbers]

/** Its rules would read every other file, too, and find nothing there. */
const svelteConfigs = svelte.configs.recommended.map((config) =>
  config.rules !== undefined && config.files === undefined ? { ...config, files: ['src-renderer/**'] } : config,
)

export default ts.config(
  { ignores: ['.cache/', '.svelte-check/', 'out/', 'dist/', '**/node_modules/', 'coverage/', 'test/e2e/results/'] },
  js.configs.recommended,
  ...ts.configs.recommended,
  ...svelteConfigs,
  {
    rules: {
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/consistent-type-imports': 'error',
      eqeqeq: ['error', 'always'],
      'no-console': 'error',
      'no-empty': ['error', { allowEmptyCatch: false }],
      'no-control-regex': 'off',
      'no-restricted-syntax': ['error', noDefaultExport],
      'prefer-const': 'error',
      'max-lines': ['error', { max: 500, skipBlankLines: true, skipComments: true }],
    },
  },
  {
    files: ['src-main/**/*.ts', 'bin/*.js', '*.config.ts', '*.config.js', '*.cjs', 'test/**/*.{ts,js}'],
    languageOptions: { globals: globals.node },
  },
  // What other programs load by its default export.
  {
    files: ['**/*.config.ts', '*.config.js', '*.cjs', 'test/tools/suite/results-reporter.ts'],
    rules: { 'no-restricted-syntax': 'off' },
  },
  { files: ['src-main/**/*.ts'], rules: { 'no-restricted-syntax': ['error', ...everywhere] } },
  {
    files: ['src-main/**/*.ts', 'src-renderer/**/*.{ts,svelte}', 'bin/*.js', 'dev/*.ts'],
    rules: { 'max-lines-per-function': ['error', { max: 60, IIFEs: true }] },
  },
  // These read decoded text, never byte strings, and must take a pasted no-break space for a blank.
  {
    files: ['src-main/contract/address-input.ts', 'src-main/services/connection-import/*.ts'],
    rules: { 'no-restricted-syntax': ['error', noDefaultExport, spreadNumbers] },
  },
  { files: ['src-main/shared/ascii.ts'], rules: { 'no-restricted-syntax': ['error', noDefaultExport, spreadNumbers] } },
  {
    files: [
      'src-main/engine/cluster/**/*.ts',
      'src-main/trib/plan/**/*.ts',
      'src-main/engine/sentinel/core/**/*.ts',
      'src-main/simulator/**/*.ts',
      'src-main/gossip/**/*.ts',
    ],
    ignores: ['src-main/gossip/playback-thread.ts', 'src-main/gossip/player.ts'],
    rules: {
      'no-restricted-globals': ['error', ...impure],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Take chance from the injected random source.' },
      ],
    },
  },
  {
    files: ['src-main/engine/**/*.ts'],
    ignores: ['src-main/engine/ports/**'],
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Take chance from the injected random source.' },
        { object: 'Date', property: 'now', message: 'Take the time from the injected clock.' },
      ],
    },
  },
  {
    files: ['src-main/trib/**/*.ts'],
    ignores: [
      'safe-deletion.ts',
      'mover/hand-over-script.ts',
      'mover/migrate-command.ts',
      'steps/reset.ts',
      'steps/membership.ts',
      'import/first-key.ts',
      'carry-libraries.ts',
    ].map((file) => `src-main/trib/${file}`),
    rules: { 'no-restricted-syntax': ['error', ...everywhere, ...deletion] },
  },
  {
    files: ['src-renderer/**/*.svelte', 'src-renderer/**/*.svelte.ts', 'src-renderer/**/*.ts'],
    languageOptions: { globals: globals.browser, parserOptions: { parser: ts.parser } },
    rules: { 'svelte/no-at-html-tags': 'error' },
  },
)
