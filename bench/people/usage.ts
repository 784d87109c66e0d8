// Reads the CPU time and memory of a process and its children from Linux's `/proc`.
import {readdirSync, readFileSync} from 'node:fs'

const sum = (values: number[]) => values.reduce((all, each) => all + each, 0)

/** Reads a file under `/proc`. Returns an empty string for a thread or process that has just ended. */
function readProcFile(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8')
  } catch {
    return ''
  }
}

export const pidWithChildren = (pid: number): number[] => [
  pid,
  ...(readProcFile(`${pid}/task/${pid}/children`).match(/\d+/g) ?? []).map(Number),
]

/**
 * Returns a function that gives the total CPU milliseconds of these processes, including threads that have ended since
 * an earlier reading.
 */
export function createCpuTimeReader(pids: number[]): () => number {
  const byThread = new Map<string, number>()
  return () => {
    for (const pid of pids)
      for (const thread of readdirSync(`/proc/${pid}/task`)) {
        const nanoseconds = Number.parseInt(readProcFile(`${pid}/task/${thread}/schedstat`), 10)
        if (nanoseconds) byThread.set(thread, nanoseconds / 1e6)
      }
    return sum([...byThread.values()])
  }
}

export const peakMegabytes = (pids: number[]): number =>
  sum(pids.map((pid) => Number(/VmHWM:\s*(\d+)/.exec(readProcFile(`${pid}/status`))?.[1]) / 1024))
