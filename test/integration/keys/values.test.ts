import { afterAll, beforeAll, describe } from 'vitest'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { describeValues } from './values-suite.ts'

describe('values on built-in nodes', () => {
  let lab: WorkbenchLab
  beforeAll(async () => {
    lab = await WorkbenchLab.open({ name: 'values', replicas: 0 })
  }, 120_000)
  afterAll(() => lab?.close())

  describeValues(() => ({ page: lab.page, ports: lab.sandbox.nodes.map(({ port }) => port) }), true)
})
