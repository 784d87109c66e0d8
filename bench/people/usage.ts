// What a process and its children have used, as Linux tells it.
import {readdirSync, readFileSync} from 'node:fs'

const sum = (values: number[]) => values.reduce((all, each) => all + each, 0)

/** Empty for a thread or process that has just ended. */
function told(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8')
  } catch {
    return ''
  }
}

export const withChildren = (pid: number): number[] => [
  pid,
  ...(told(`${pid}/task/${pid}/children`).match(/\d+/g) ?? []).map(Number),
]

/** A clock of processor milliseconds. It remembers the threads that have ended since it was last read. */
export function processorClock(pids: number[]): () => number {
  const byThread = new Map<string, number>()
  return () => {
    for (const pid of pids)
      for (const thread of readdirSync(`/proc/${pid}/task`)) {
        const nanoseconds = Number.parseInt(told(`${pid}/task/${thread}/schedstat`), 10)
        if (nanoseconds) byThread.set(thread, nanoseconds / 1e6)
      }
    return sum([...byThread.values()])
  }
}

export const peakMegabytes = (pids: number[]): number =>
  sum(pids.map((pid) => Number(/VmHWM:\s*(\d+)/.exec(told(`${pid}/status`))?.[1]) / 1024))
