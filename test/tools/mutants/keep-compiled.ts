import { flushCompileCache } from 'node:module'
import { afterAll } from 'vitest'

// Workers are ended from outside, so Node would never save what it has compiled.
afterAll(() => flushCompileCache())
