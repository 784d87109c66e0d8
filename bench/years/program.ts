// Starts one of Mukda's programs for an office, at a time of that office's day, and measures what the process uses.
import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {join} from 'node:path'
import type {Readable} from 'node:stream'
import {json, text} from 'node:stream/consumers'
import {startFlags} from '../ratio.ts'

export type BenchOffice = {dataDir: string; databaseUrl: string; day: string}

export type ProgramUsage = {processorMs: number; megabytes: number}

/** Starts a script as the command `mukda` would. `time` is Bangkok time. `usage` is known once the process has ended. */
export function startProgram({dataDir, databaseUrl, day}: BenchOffice, time: string, ...command: string[]) {
  const clockShiftMs = Date.parse(`${day}T${time}+07:00`) - Date.now()
  const flags = [...startFlags, ...process.execArgv, `--import=${import.meta.resolve('./preload.ts')}`]
  const child = spawn(process.execPath, [...flags, ...command], {
    cwd: join(import.meta.dirname, '..', '..'),
    env: {
      BENCH_CLOCK_SHIFT_SECONDS: String(Math.round(clockShiftMs / 1000)),
      MALLOC_ARENA_MAX: '1',
      DATA_DIR: dataDir,
      DATABASE_URL: databaseUrl,
      BACKUP_DIR: 'off',
      LIBREOFFICE: 'off',
      LOG_LEVEL: 'warn',
      HOST: '127.0.0.1',
      PORT: '0',
      PROCESSES: '1',
    },
    stdio: ['ignore', 'pipe', 'inherit', 'pipe'],
  })
  const reported = json(child.stdio[3] as Readable) as Promise<ProgramUsage>
  const usage = Promise.all([reported, once(child, 'exit')]).then(([used, [status]]): ProgramUsage => {
    if (status !== 0) throw new Error(`${command.join(' ')} ended with status ${status}`)
    return used
  })
  return {child, output: child.stdout as Readable, usage, clockShiftMs}
}

export async function runProgram(office: BenchOffice, time: string, ...command: string[]) {
  const {output, usage} = startProgram(office, time, ...command)
  const [printed, used] = await Promise.all([text(output), usage])
  return {...used, printed}
}
