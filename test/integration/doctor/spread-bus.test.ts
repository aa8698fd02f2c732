import { expect } from 'vitest'
import { describePods, trib, untilPingsStayOpen } from './pod-stories.ts'

describePods((story) => {
  story('spread does not count on a replica that a voter cannot reach', async ([a, b, , replica]) => {
    await replica.setBusBlocked(true, a.ip)
    await untilPingsStayOpen([a])
    expect(await trib('spread', b)).toEqual({ code: 1, text: expect.stringContaining('on the cluster bus') })
  })
})
