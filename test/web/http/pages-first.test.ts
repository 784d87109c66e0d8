import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {createServerIdleWaiter, inFlightRequestCounterMiddleware} from '#web'

const request = (answer: Promise<unknown>) => inFlightRequestCounterMiddleware()({} as never, () => answer)

test.serial('background work resumes once the current request has ended, even with an error', async (t) => {
  const answer = Promise.withResolvers()
  const order: string[] = []
  const asked = request(answer.promise).catch(() => order.push('request'))
  const work = createServerIdleWaiter(2000)().then(() => order.push('work'))
  await pause(20)
  answer.reject(new Error('refused'))
  await Promise.all([asked, work])
  t.deepEqual(order, ['request', 'work'])
})

test.serial('a request that never ends delays background work only until a timeout', async (t) => {
  const answer = Promise.withResolvers()
  const asked = request(answer.promise)
  t.is(await Promise.race([createServerIdleWaiter(5)().then(() => 'work'), asked]), 'work')
  answer.resolve(null)
  await asked
})
