import { expect, it, onTestFinished } from 'vitest'
import { cpuLines } from '../../../../src-main/engine/commands/server/helpers/info/server.ts'

it('INFO works where Node can’t tell the processor time of a thread', () => {
  const { threadCpuUsage } = process
  Object.assign(process, { threadCpuUsage: undefined })
  onTestFinished(() => void Object.assign(process, { threadCpuUsage }))
  expect(cpuLines().map((line) => line.split(':')[0])).toEqual([
    'used_cpu_sys',
    'used_cpu_user',
    'used_cpu_sys_children',
    'used_cpu_user_children',
  ])
})
