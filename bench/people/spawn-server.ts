// Starts this checkout's server in a process of its own, with the flags and the allocator of an installation.
import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {join} from 'node:path'
import {startFlags} from '../ratio.ts'
import {readAllocatorEnv} from './version.ts'

const root = join(import.meta.dirname, '..', '..')

export async function spawnBenchServer(settings: Record<string, string>, today?: string) {
  const quiet = {PORT: '0', PROCESSES: '1', LOG_LEVEL: 'warn', BACKUP_DIR: 'off', LIBREOFFICE: 'off'}
  const server = spawn(process.execPath, [...startFlags, 'bench/people/server.ts', ...(today ? [today] : [])], {
    cwd: root,
    env: {...readAllocatorEnv(root), ...process.env, ...quiet, ...settings},
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [output] = await once(server.stdout, 'data')
  async function stop(): Promise<void> {
    if (server.kill()) await once(server, 'exit')
  }
  return {pid: Number(server.pid), origin: /http:\S+/.exec(String(output))?.[0] ?? '', stop}
}
