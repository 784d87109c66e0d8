// Setup for the tests that run random sequences of operations on an audit engagement. It creates the users, and takes
// the snapshot of the engagement that each operation works from.
import type {ExecutionContext} from 'ava'
import {type Deps, type Tx, transact} from '#core'
import {fixedDateClock, newId, Refusal} from '#lib'
import {openSpecialEngagement} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {engagementById} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {readEngagementWithRelatedRecords} from '#modules/audit/fieldwork/engagement/read-engagement.ts'
import {testDeps} from '../../../app.ts'
import {createTestPerson, type TestPerson} from '../../../people.ts'
import {loadCurrentCaller} from '../../../services/paper-office.ts'
import {insertTestOfficial} from '../../personnel/officials.ts'
import {insertExampleUnits} from '../../personnel/province.ts'

export const sequenceStartDate = '2027-01-15'
/** The day on which two auditors came to the audit unit from an agency. */
const cameOn = '2026-07-01'

export const randomSequenceTestUsers = [
  'chief',
  'first',
  'served',
  'second',
  'peer',
  'contact',
  'head',
  'governor',
] as const
export type SequenceUser = (typeof randomSequenceTestUsers)[number]

/**
 * Sets up the users of the sequence tests. In the past year, one auditor joined the unit from the treasury, and the
 * chief auditor from the land office.
 */
export async function setUpRandomSequenceOffice(t: ExecutionContext) {
  const deps = await testDeps(t, {today: sequenceStartDate})
  const {id} = await insertExampleUnits(deps)
  const unit = id('หน่วยงานตรวจสอบภายใน')
  const everywhere = id('จังหวัดมุกดาหาร')
  const treasury = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const land = id('สำนักงานที่ดินจังหวัดมุกดาหาร')
  const official = (firstName: string) => insertTestOfficial(deps, unit, {firstName})
  const officials = {
    chief: await official('หนึ่ง'),
    first: await official('สอง'),
    second: await official('สี่'),
    served: await official('สาม'),
  }
  await cameFrom(deps, officials.served, treasury)
  await cameFrom(deps, officials.chief, land)
  const auditor = (role: 'chief-auditor' | 'auditor', officialId: string) =>
    createTestPerson(deps, {roles: [role], unitId: everywhere, officialId})
  const people: Record<SequenceUser, TestPerson> = {
    chief: await auditor('chief-auditor', officials.chief),
    first: await auditor('auditor', officials.first),
    served: await auditor('auditor', officials.served),
    second: await auditor('auditor', officials.second),
    peer: await createTestPerson(deps),
    contact: await createTestPerson(deps, {roles: ['auditee-contact'], unitId: everywhere}),
    head: await createTestPerson(deps, {roles: ['unit-head'], unitId: everywhere}),
    governor: await createTestPerson(deps, {roles: ['governor'], unitId: everywhere}),
  }
  return {deps, unit, treasury, land, people, officials: Object.values(officials)}
}

export type SequenceOffice = Awaited<ReturnType<typeof setUpRandomSequenceOffice>>

async function cameFrom({db}: Deps, officialId: string, unitId: string): Promise<void> {
  await db.updateTable('officialPosting').set({validFrom: cameOn}).where('officialId', '=', officialId).execute()
  const row = await db
    .selectFrom('officialPosting')
    .selectAll()
    .where('officialId', '=', officialId)
    .executeTakeFirstOrThrow()
  await db
    .insertInto('officialPosting')
    .values({...row, id: newId(), unitId, validFrom: null})
    .execute()
}

/** Deactivates the accounts of the users in `absent`, and reactivates all other accounts. */
export async function setAbsentUsers({deps, people}: SequenceOffice, absent: readonly SequenceUser[]): Promise<void> {
  await deps.db.updateTable('account').set({closedAt: null}).execute()
  for (const who of absent)
    await deps.db
      .updateTable('account')
      .set({closedAt: deps.clock.now()})
      .where('id', '=', people[who].accountId)
      .execute()
}

/**
 * Runs an action as a user, with that user's permissions on `day`.
 * @returns False if the action was refused.
 */
export async function attemptAsUser(
  {deps, people}: SequenceOffice,
  who: SequenceUser,
  day: string,
  act: (tx: Tx, then: Deps) => Promise<unknown>,
): Promise<boolean> {
  const then = {...deps, clock: fixedDateClock(day)}
  const {closedAt} = await deps.db
    .selectFrom('account')
    .select('closedAt')
    .where('id', '=', people[who].accountId)
    .executeTakeFirstOrThrow()
  if (closedAt !== null) return false
  const caller = await loadCurrentCaller(then, {...people[who], client: undefined as never})
  try {
    await transact(then, caller, (tx) => act(tx, then))
    return true
  } catch (error) {
    if (error instanceof Refusal) return false
    throw error
  }
}

/** Opens an engagement outside the plan at an agency. @returns its id */
export async function openEngagementAtAgency({deps, people, unit}: SequenceOffice, agencyId: string): Promise<string> {
  const caller = await loadCurrentCaller(deps, {...people.chief, client: undefined as never})
  const input = {title: 'ตรวจสอบการเบิกจ่าย', agencyId, kind: 'compliance', specialReason: 'สั่งตรวจ'} as const
  return transact(deps, caller, (tx) =>
    openSpecialEngagement(tx, unit, {...input, specialLetter: null, personDays: 20}),
  )
}

/** Loads all data of an engagement as of a date, without permission checks. */
export async function loadEngagementSnapshot(
  {deps: {db}, officials, people}: SequenceOffice,
  id: string,
  today: string,
) {
  const engagement = await engagementById(db, id)
  if (!engagement) throw new Error('it was opened')
  const [report] = await db
    .selectFrom('engagementReport')
    .selectAll()
    .where('engagementId', '=', id)
    .orderBy('edition', 'desc')
    .execute()
  const file = await readEngagementWithRelatedRecords(db, engagement, today)
  const findings = file.findings.map((each) => each.id)
  return {
    id,
    today,
    officials,
    outsider: people.peer.accountId.toLowerCase(),
    engagement,
    file,
    procedures: file.procedures,
    findings: file.findings,
    report,
    members: await db.selectFrom('engagementMember').selectAll().where('engagementId', '=', id).execute(),
    peers: await db.selectFrom('engagementPeer').selectAll().where('engagementId', '=', id).execute(),
    slots: await db.selectFrom('engagementSlot').selectAll().where('engagementId', '=', id).execute(),
    impairments: await db.selectFrom('impairment').selectAll().where('engagementId', '=', id).execute(),
    objectives: await db.selectFrom('engagementObjective').selectAll().where('engagementId', '=', id).execute(),
    papers: await db.selectFrom('workingPaper').selectAll().where('engagementId', '=', id).execute(),
    notes: await db.selectFrom('reviewNote').selectAll().where('engagementId', '=', id).execute(),
    decisions: await db.selectFrom('decision').selectAll().where('subjectId', '=', id).execute(),
    responses:
      findings.length === 0
        ? []
        : await db.selectFrom('findingResponse').selectAll().where('findingId', 'in', findings).execute(),
  }
}

export type EngagementSnapshot = Awaited<ReturnType<typeof loadEngagementSnapshot>>
