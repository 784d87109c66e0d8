import type {ExecutionContext} from 'ava'
import {type Deps, type Tx, transact, type Writer} from '#core'
import {newId} from '#lib'
import {openSpecialEngagement} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import type {EngagementTable, FindingTable} from '#modules/audit/tables.ts'
import {consoleCaller} from '../../console.ts'
import {setUpAuditOffice, type TestPersonWithClient} from './audit-office.ts'
import {postAndAssertAccepted} from './audit-plans.ts'

/** Builds the form fields of a complete finding. `more` overrides single values. */
export const findingInput = (agencyId: string, more: Record<string, string | string[]> = {}) => ({
  title: 'เบิกค่าเดินทางโดยไม่มีใบสำคัญ',
  severity: 'สูง',
  seriousNotedOn: '',
  agencyId,
  criteria: 'ระเบียบกระทรวงการคลังว่าด้วยการเบิกเงิน',
  conditionFound: 'เบิกจ่าย 12 รายการโดยไม่มีใบสำคัญ',
  cause: 'ผู้เบิกไม่ทราบระเบียบ',
  effect: 'ทางราชการจ่ายเงินโดยไม่มีหลักฐาน',
  recommendation: 'ให้เรียกใบสำคัญและเรียกเงินคืน',
  owner: 'หัวหน้ากลุ่มงานบัญชี',
  dueOn: '31/3/2570',
  damage: '',
  wronglyPaid: '12,500.50',
  toReturn: '12,500.50',
  returned: '',
  papers: [],
  version: '0',
  ...more,
})

/** Runs `act` in a transaction to write test data directly, and records the event that every write requires. */
export const writeFixtureInTransaction = async (
  deps: Deps,
  act: (db: Writer, tx: Tx) => Promise<unknown>,
): Promise<void> =>
  // A fixture may hold a state that no form reaches today, such as a date in the future.
  transact({...deps, invariants: []}, await consoleCaller(deps), async (tx) => {
    await act(tx.db, tx)
    tx.record({type: 'test.rows.made', subject: 'Unit', subjectId: newId()})
  })

/**
 * Sets up an audit unit with two auditors, both on the team of one engagement. The engagement is in fieldwork unless
 * `state` is given.
 */
export async function setUpAuditInFieldwork(
  t: ExecutionContext,
  {today, kind = 'compliance', ...changes}: {today?: string} & Partial<EngagementTable> = {},
) {
  const office = await setUpAuditOffice(t, today === undefined ? {} : {today})
  const {deps, chief, auditor, id, unit} = office
  const agency = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const input = {title: 'ตรวจสอบการเบิกจ่าย', agencyId: agency, specialReason: 'สั่งตรวจ', personDays: 20}
  const engagementId = await transact(deps, chief.caller, (tx) =>
    openSpecialEngagement(tx, unit, {...input, kind: kind as 'compliance', specialLetter: null}),
  )
  await writeFixtureInTransaction(deps, async (db, tx) => {
    await engagements.update(tx, await engagements.locked(tx, engagementId, null), {
      state: 'fieldwork',
      scope: 'ปีงบประมาณ 2569',
      notifiedOn: '2026-11-02',
      programmeApprovedOn: '2026-11-06',
      startedOn: '2026-11-10',
      ...changes,
    })
    const base = {engagementId, fromDay: '2026-11-01', toDay: null, reason: null, version: 1}
    const recorded = {recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ'}
    const people: [TestPersonWithClient, 'lead' | 'member'][] = [
      [chief, 'lead'],
      [auditor, 'member'],
    ]
    for (const [who, role] of people)
      await db
        .insertInto('engagementMember')
        .values({...base, ...recorded, id: newId(), officialId: who.caller.actor.officialId ?? '', role})
        .execute()
  })
  const path = `/audit/engagements/${engagementId}`
  /**
   * Adds a finding as the auditor.
   * @returns The finding's path.
   */
  const add = (more: Record<string, string | string[]> = {}) =>
    postAndAssertAccepted(t, auditor, `${path}/findings`, findingInput(agency, more))
  const rowOf = (findingPath: string): Promise<FindingTable> =>
    deps.db
      .selectFrom('finding')
      .selectAll()
      .where('id', '=', findingPath.split('/').at(-1) ?? '')
      .executeTakeFirstOrThrow()
  const engagement = () =>
    deps.db.selectFrom('engagement').selectAll().where('id', '=', engagementId).executeTakeFirstOrThrow()
  const bring = (more: Partial<EngagementTable>) =>
    writeFixtureInTransaction(deps, async (_, tx) => engagements.update(tx, await engagement(), more))
  return {...office, agency, engagementId, address: path, add, rowOf, engagement, bring}
}

/**
 * Inserts a working paper for an engagement.
 * @returns The working paper's id.
 */
export async function insertTestWorkingPaper(
  deps: Deps,
  engagement: EngagementTable,
  reference: string,
  more: object = {},
) {
  const id = newId()
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('workingPaper')
      .values({
        id,
        engagementId: engagement.id,
        unitId: engagement.unitId,
        procedureId: null,
        reference,
        referenceKey: reference,
        editedById: null,
        hands: '[]',
        preparedOn: null,
        title: `กระดาษทำการ ${reference}`,
        purpose: null,
        source: null,
        sample: null,
        workDone: null,
        result: null,
        conclusion: null,
        state: 'draft',
        preparerId: null,
        reviewerId: null,
        recordedAt: deps.clock.now(),
        recordedByName: 'ผู้ทดสอบ',
        version: 1,
        ...more,
      })
      .execute(),
  )
  return id
}
