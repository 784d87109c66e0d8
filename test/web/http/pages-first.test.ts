import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {countRequests, pagesFirst} from '#web'

const request = (answer: Promise<unknown>) => countRequests()({} as never, () => answer)

test.serial('work in the background goes on once the request under way has ended, also by an error', async (t) => {
  const answer = Promise.withResolvers()
  const order: string[] = []
  const asked = request(answer.promise).catch(() => order.push('request'))
  const work = pagesFirst(2000)().then(() => order.push('work'))
  await pause(20)
  answer.reject(new Error('refused'))
  await Promise.all([asked, work])
  t.deepEqual(order, ['request', 'work'])
})

test.serial('a request that does not end holds the work up only for a while', async (t) => {
  const answer = Promise.withResolvers()
  const asked = request(answer.promise)
  t.is(await Promise.race([pagesFirst(5)().then(() => 'work'), asked]), 'work')
  answer.resolve(null)
  await asked
})
