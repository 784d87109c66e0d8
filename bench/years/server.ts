// The running server of an office, and a signed-in client for each kind of user.
import {once} from 'node:events'
import {Agent} from 'node:http'
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, openDatabase, type Role} from '#core'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {createTestClient} from '../../test/support/client.ts'
import {createCpuTimeReader} from '../people/usage.ts'
import {type BenchOffice, startProgram} from './program.ts'

/** The roles whose pages are measured. `official` stands for an account without any role. */
export const measuredRoles = [
  'official',
  'hr-head',
  'chief-auditor',
  'governor',
  'committee-secretary',
  'centre-head',
  'unit-head',
  'head-of-office',
  'administrator',
] as const satisfies (Role | 'official')[]

export type MeasuredRole = (typeof measuredRoles)[number]

async function findAccountId(db: Deps['db'], role: MeasuredRole): Promise<string> {
  const grants = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('endedOn', 'is', null)
    .where('revokedAt', 'is', null)
    .where('toDay', 'is', null)
  const accounts = db.selectFrom('account').select('account.id').orderBy('account.id')
  const matching =
    role === 'official'
      ? accounts
          .innerJoin('official', 'official.id', 'account.officialId')
          .where('official.status', '=', 'ปฏิบัติราชการ')
          .where('account.id', 'not in', grants)
      : accounts.where('account.id', 'in', grants.where('role', '=', role))
  return (await matching.executeTakeFirstOrThrow()).id
}

type RunningServer = {origin: string; databaseUrl: string; day: string; pids: number[]; clockShiftMs: number}

/** Signs in a user of each role at a running server. `pids` are the processes whose processor time counts. */
export async function connectToServer({origin, databaseUrl, day, pids, clockShiftMs}: RunningServer) {
  const db = openDatabase(databaseUrl)
  const cookies = new Map<MeasuredRole, string>()
  for (const role of measuredRoles) {
    const session = {now: new Date(Date.now() + clockShiftMs).toISOString(), address: '127.0.0.1', agent: 'bench'}
    const token = await openSession(db, {...session, accountId: await findAccountId(db, role)})
    cookies.set(role, `${sessionCookie}=${token}`)
  }
  const agent = new Agent({keepAlive: true})
  const nobody = createTestClient(origin, agent, null)
  return {
    db,
    day,
    clientOf: (role: MeasuredRole) => nobody.as(cookies.get(role) ?? null),
    readProcessorMs: createCpuTimeReader(pids),
    /** Waits until no job is running or due, such as the rule check that follows a save. */
    async waitForJobs(): Promise<void> {
      const dueBy = () => new Date(Date.now() + clockShiftMs + 2000).toISOString()
      const unfinished = db.selectFrom('job').select('id').where('state', 'in', ['waiting', 'running'])
      while (await unfinished.where('runAt', '<=', dueBy()).executeTakeFirst()) await pause(100)
    },
    async [Symbol.asyncDispose]() {
      agent.destroy()
      await db.destroy()
    },
  }
}

export type OfficeServer = Awaited<ReturnType<typeof connectToServer>>

/** Starts the server and opens Today as the head of HR. `startMs` is the processor time that both took. */
export async function startOfficeServer(office: BenchOffice, databaseServerPids: number[]) {
  const databaseServerMs = createCpuTimeReader(databaseServerPids)()
  const {child, output, usage, clockShiftMs} = startProgram(office, '09:00', 'src/main.ts')
  const [printed] = await once(output, 'data')
  output.pipe(process.stderr)
  const origin = /http:\S+/.exec(String(printed))?.[0] ?? ''
  const server = await connectToServer({
    ...office,
    origin,
    pids: [Number(child.pid), ...databaseServerPids],
    clockShiftMs,
  })
  const {status} = await server.clientOf('hr-head').get('/')
  if (status !== 200) throw new Error(`Today answers ${status}`)

  async function stop() {
    await server[Symbol.asyncDispose]()
    child.kill()
    return usage
  }
  return {...server, startMs: server.readProcessorMs() - databaseServerMs, stop}
}
