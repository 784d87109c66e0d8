import type {ExecutionContext} from 'ava'
import {type Deps, transact, translator} from '#core'
import {findAccountActor} from '#services/accounts'
import type {ResponsibilityHolder} from '#services/handover'
import {scheduleJob} from '#services/jobs'
import type {Client} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {runJobsOrFail} from '../performance/appraisals.ts'
import {readCorrectionFormValues} from './official-form.ts'

const followJobs = [
  'committee.follow-seats',
  'performance.follow-officials',
  'development.follow-superiors',
  'integrity.guard',
]

export const buildTestResponsibilityHolder = (officialId: string, name = 'นายผู้รับ มอบงาน'): ResponsibilityHolder => ({
  officialId,
  accountId: null,
  name,
})

/**
 * Returns functions that record an official's departure or move through HR's form, and that list and hand over the
 * official's responsibilities.
 */
export async function setUpDepartures(t: ExecutionContext, {deps}: {deps: Deps}, nobody: Client) {
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const hr = await createTestPerson(deps, {roles: ['hr-officer'], unitId: province.id})
  async function change(id: string, fields: Record<string, string>) {
    const client = nobody.as(hr.cookie)
    const input = {...(await readCorrectionFormValues(client, id)), reason: 'ตามคำสั่ง', orderNumber: '1/2570', ...fields}
    const {status, text} = await client.postJson(`/personnel/officials/${id}/correction`, input)
    t.true(status < 300, text)
  }
  async function kind(module: string, name: string, accountId = hr.accountId) {
    const found = (await deps.modules.find((each) => each.name === module)!.responsibilities!())[name]!
    const actor = (await findAccountActor(deps.db, accountId, deps.clock.today()))!
    const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    return {
      of: async (from: ResponsibilityHolder, day = deps.clock.today()) =>
        (await found.of(deps.db, from, day, translator('th'), deps)).map((item) => ({
          ...item,
          isPassable: item.mayPass(caller.ability),
        })),
      pass: (id: string, from: ResponsibilityHolder, to: ResponsibilityHolder | null, day = deps.clock.today()) =>
        transact(deps, caller, (tx) => found.pass!(tx, {id, from, to, day, reason: 'ส่งมอบงาน'}, deps)),
    }
  }
  return {
    kind,
    change,
    leave: (id: string, statusSince: string) =>
      change(id, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince}),
    move: (id: string, unitId: string, postingSince: string) =>
      change(id, {unitId, postingManner: 'change', postingSince}),
    async night() {
      for (const each of followJobs) await scheduleJob(deps.db, {kind: each})
      await runJobsOrFail(t, deps)
    },
  }
}
