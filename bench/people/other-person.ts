// Keeps opening a page from a thread of its own. In the benchmark's thread, which holds the large test data, the pauses
// for garbage collection would count as waits.
import {once} from 'node:events'
import {setTimeout as pause} from 'node:timers/promises'
import {isMainThread, parentPort, Worker, workerData} from 'node:worker_threads'

type Page = {url: string; cookie: string}

/** Starts opening `page` every 10 ms. */
export async function startOtherPerson(page: Page) {
  const worker = new Worker(new URL(import.meta.url), {workerData: page})
  await once(worker, 'message')
  return {
    /** Returns the longest wait since the previous call, in milliseconds. */
    async takeLongestWait(): Promise<number> {
      worker.postMessage(null)
      return (await once(worker, 'message'))[0]
    },
    [Symbol.asyncDispose]: async () => void (await worker.terminate()),
  }
}

async function keepOpening({url, cookie}: Page): Promise<never> {
  let longest = 0
  let isAsked = true
  parentPort?.on('message', () => {
    isAsked = true
  })
  for (; ; await pause(10)) {
    const start = performance.now()
    const response = await fetch(url, {headers: {cookie}, redirect: 'error'})
    await response.arrayBuffer()
    if (!response.ok) throw new Error(`${url}: ${response.status}`)
    longest = Math.max(longest, performance.now() - start)
    if (!isAsked) continue
    parentPort?.postMessage(longest)
    longest = 0
    isAsked = false
  }
}

if (!isMainThread) await keepOpening(workerData)
