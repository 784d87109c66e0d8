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

/** Starts the server and opens Today as the head of HR. `startMs` is the processor time that both took. */
export async function startOfficeServer(office: BenchOffice, databaseServerPids: number[]) {
  const db = openDatabase(office.databaseUrl)
  const cookies = new Map<MeasuredRole, string>()
  for (const role of measuredRoles) {
    const session = {now: `${office.day}T02:00:00.000Z`, address: '127.0.0.1', agent: 'bench'}
    const token = await openSession(db, {...session, accountId: await findAccountId(db, role)})
    cookies.set(role, `${sessionCookie}=${token}`)
  }
  const databaseServerMs = createCpuTimeReader(databaseServerPids)()
  const {child, output, usage, clockShiftMs} = startProgram(office, '09:00', 'src/main.ts')
  const readProcessorMs = createCpuTimeReader([Number(child.pid), ...databaseServerPids])
  const [printed] = await once(output, 'data')
  output.pipe(process.stderr)
  const agent = new Agent({keepAlive: true})
  const nobody = createTestClient(/http:\S+/.exec(String(printed))?.[0] ?? '', agent, null)
  const clientOf = (role: MeasuredRole) => nobody.as(cookies.get(role) ?? null)
  const {status} = await clientOf('hr-head').get('/')
  if (status !== 200) throw new Error(`Today answers ${status}`)

  /** Waits until no job is running or due, such as the rule check that follows a save. */
  async function waitForJobs(): Promise<void> {
    const dueBy = () => new Date(Date.now() + clockShiftMs + 2000).toISOString()
    const unfinished = db.selectFrom('job').select('id').where('state', 'in', ['waiting', 'running'])
    while (await unfinished.where('runAt', '<=', dueBy()).executeTakeFirst()) await pause(100)
  }

  async function stop() {
    agent.destroy()
    child.kill()
    await db.destroy()
    return usage
  }
  return {
    db,
    day: office.day,
    clientOf,
    readProcessorMs,
    startMs: readProcessorMs() - databaseServerMs,
    waitForJobs,
    stop,
  }
}

export type OfficeServer = Awaited<ReturnType<typeof startOfficeServer>>
