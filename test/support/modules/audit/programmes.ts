import type {ExecutionContext} from 'ava'
import {type Caller, type Deps, type Role, type Tx, transact} from '#core'
import {newId} from '#lib'
import {
  addObjective,
  openSpecialEngagement,
  planEngagement,
} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {advanceEngagement} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {type Client, serve, testDeps} from '../../app.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {insertTestOfficial} from '../personnel/officials.ts'
import {insertExampleUnits} from '../personnel/province.ts'

export const procedureInput = (more: Record<string, string> = {}): Record<string, string> => ({
  subject: 'การจัดซื้อจัดจ้าง',
  purpose: 'ให้มั่นใจว่าเป็นไปตามระเบียบ',
  what: 'ตรวจสัญญาและใบสำคัญ',
  population: 'สัญญา 120 ฉบับ',
  sample: 'สุ่ม 20 ฉบับ',
  officialId: '',
  dueOn: '',
  version: '0',
  ...more,
})

export const auditMeetingInput = (more: Record<string, string> = {}): Record<string, string> => ({
  kind: 'opening',
  heldOn: '12/1/2570',
  place: 'ห้องประชุมคลังจังหวัด',
  attendees: 'นายหนึ่ง คลังจังหวัด\nนายสอง',
  minutes: 'ชี้แจงขอบเขตการตรวจสอบ',
  version: '0',
  ...more,
})

const recorded = (tx: Tx) => ({recordedAt: tx.now, recordedByName: tx.actor.name})

/**
 * Runs `act` in a transaction to write engagement test data directly, and records the event that every write requires.
 */
export const writeEngagementFixture = async (deps: Deps, act: (tx: Tx) => Promise<unknown>) => {
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await act(tx)
    tx.record({type: 'test.engagement.set', subject: 'Engagement', subjectId: newId(), unitId: null})
  })
}

/** Puts an official on the team of an engagement. */
const join = (deps: Deps, engagementId: string, officialId: string, role: 'lead' | 'member', from = '2027-01-01') =>
  writeEngagementFixture(deps, (tx) =>
    tx.db
      .insertInto('engagementMember')
      .values({
        id: newId(),
        engagementId,
        officialId,
        role,
        fromDay: from,
        toDay: null,
        reason: null,
        ...recorded(tx),
        version: 1,
      })
      .execute(),
  )

/** Creates a user who is the external peer reviewer of one engagement. */
export async function createPeerReviewer(deps: Deps, client: Client, engagementId: string) {
  const made = await createTestPerson(deps, {name: 'ผู้สอบทานจากนครพนม'})
  await writeEngagementFixture(deps, async (tx) => {
    await tx.db
      .insertInto('roleGrant')
      .values({
        id: newId(),
        accountId: made.accountId,
        role: 'peer-reviewer',
        scopeKind: 'engagement',
        scopeId: engagementId,
        fromDay: '2027-01-01',
        toDay: null,
        grantedBy: null,
        grantedAt: tx.now,
        awaitsSecond: 0,
        confirmedBy: null,
        confirmedAt: null,
        revokedBy: null,
        revokedAt: null,
        reason: null,
        version: 1,
      })
      .execute()
    await tx.db
      .insertInto('engagementPeer')
      .values({
        id: newId(),
        engagementId,
        accountId: made.accountId,
        name: 'ผู้สอบทานจากนครพนม',
        office: 'จังหวัดนครพนม',
        fromDay: '2027-01-01',
        toDay: null,
        ...recorded(tx),
        version: 1,
      })
      .execute()
  })
  return {...made, client: client.as(made.cookie)}
}

/** Opens an engagement at an agency and plans it fully, except for its work programme. Returns the engagement's id. */
export async function openTestEngagement(
  deps: Deps,
  caller: Caller,
  unitId: string,
  agencyId: string,
  title = 'ตรวจการจัดซื้อ',
) {
  return transact(deps, caller, async (tx) => {
    const id = await openSpecialEngagement(tx, unitId, {
      title,
      agencyId,
      kind: 'compliance',
      specialReason: 'ผู้ว่าราชการจังหวัดสั่ง',
      specialLetter: null,
      personDays: 20,
    })
    await addObjective(tx, id, {objective: 'ให้มั่นใจว่าจัดซื้อถูกต้อง'})
    await planEngagement(tx, id, {scope: 'ปีงบประมาณ 2570', criteria: 'ระเบียบพัสดุ', risks: 'ซื้อซ้ำ', version: 1})
    return id
  })
}

type Options = {today?: string; alone?: boolean}

/** An audit unit of a chief and an auditor (or of the chief alone), and an engagement with them as its team. */
export async function setUpEngagementWithTeam(t: ExecutionContext, {today, alone = false}: Options = {}) {
  const deps = await testDeps(t, today ? {today} : {})
  const {id} = await insertExampleUnits(deps)
  const unit = id('หน่วยงานตรวจสอบภายใน')
  const nobody = await serve(t, deps)
  const staff = async (role: Role | null, name: string, where: {unitId?: string; officialId?: string} = {}) => {
    const {unitId = id('จังหวัดมุกดาหาร'), officialId = null} = where
    const made = await createTestPerson(deps, {roles: role ? [role] : [], unitId, officialId, name})
    return {...made, client: nobody.as(made.cookie)}
  }
  const headId = await insertTestOfficial(deps, unit, {firstName: 'นภา', surname: 'ใจกล้า'})
  const head = await staff('chief-auditor', 'นภา', {unitId: unit, officialId: headId})
  const aideId = await insertTestOfficial(deps, unit, {firstName: 'ปิติ', surname: 'ใจเย็น'})
  const aide = await staff(alone ? null : 'auditor', 'ปิติ', {unitId: unit, officialId: aideId})
  const agency = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const engagement = await openTestEngagement(deps, head.caller, unit, agency)
  await join(deps, engagement, headId, 'lead')
  if (!alone) await join(deps, engagement, aideId, 'member')
  const path = `/audit/engagements/${engagement}`
  /** Marks the engagement's notice as sent to the agency. */
  const notify = () =>
    transact(deps, head.caller, async (tx) => {
      const row = await engagements.locked(tx, engagement, null)
      await advanceEngagement(tx, row, 'notified', tx.today, {notifiedOn: tx.today, noticeLetter: 'มห 1'})
    })
  const state = async () =>
    (await deps.db.selectFrom('engagement').select('state').where('id', '=', engagement).executeTakeFirstOrThrow())
      .state
  return {
    deps,
    id,
    unit,
    staff,
    head,
    headId,
    aide,
    aideId,
    agency,
    engagement,
    address: path,
    base: `${path}/programme`,
    notify,
    state,
  }
}
