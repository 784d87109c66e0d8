import type {ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {newId} from '#lib'
import {openSpecialEngagement} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import type {EngagementTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {setUpAuditOffice, type TestPersonWithClient} from './audit-office.ts'

/**
 * Sets up an engagement in fieldwork with two auditors on its team, and functions to write, sign and review its working
 * papers.
 */
export async function setUpWorkingPaperOffice(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditOffice(t, options)
  const {deps, id, unit, chief, auditor} = office
  const engagementId = await createEngagementInState(deps, unit, id('สำนักงานคลังจังหวัดมุกดาหาร'), 'fieldwork')
  for (const {caller} of [chief, auditor]) await join(deps, engagementId, caller.actor.officialId ?? '')
  const papers = `/audit/engagements/${engagementId}/papers`
  const read = async (who: TestPersonWithClient, path: string) => (await who.client.getJson(path)).json()
  /**
   * Creates a complete working paper, numbered, and so on.
   * @returns The working paper's path.
   */
  const paper = async (who: TestPersonWithClient = auditor, more: Record<string, string> = {}): Promise<string> => {
    const page = (await who.client.getJson(`${papers}/new`)).json()
    const sent = await who.client.post(papers, {
      ...workingPaperInput,
      reference: page.form.fields.reference.value,
      ...more,
    })
    t.is(sent.status, 303, sent.text)
    return sent.location ?? ''
  }
  const sign = async (who: TestPersonWithClient, path: string) => {
    const {version} = await read(who, path)
    return who.client.post(`${path}/signature`, {version: String(version)})
  }
  const review = async (who: TestPersonWithClient, path: string, more: Record<string, string | string[]> = {}) => {
    const {version} = await read(who, path)
    return who.client.post(`${path}/review`, {version: String(version), note: '', ...more})
  }
  return {...office, engagementId, papers, read, paper, sign, review}
}

export const workingPaperInput = {
  title: 'ตรวจใบสำคัญคู่จ่าย',
  procedureId: '',
  purpose: 'ให้ทราบว่าการเบิกจ่ายมีหลักฐานครบ',
  source: 'ทะเบียนคุมใบสำคัญ',
  workDone: 'ตรวจใบสำคัญ 25 ฉบับ',
  result: 'ครบทุกฉบับ',
  conclusion: 'เป็นไปตามระเบียบ',
}

/** Creates an engagement outside the annual plan in the given state, and returns its id. */
export const createEngagementInState = async (
  deps: Deps,
  unitId: string,
  agencyId: string,
  state: EngagementTable['state'],
): Promise<string> =>
  transact(deps, await consoleCaller(deps), async (tx) => {
    const id = await openSpecialEngagement(tx, unitId, {
      title: 'ตรวจสอบการเงินและบัญชี',
      agencyId,
      kind: 'financial',
      specialReason: 'ตามคำสั่ง',
      specialLetter: null,
      personDays: 20,
    })
    await engagements.update(tx, await engagements.locked(tx, id, null), {state, startedOn: tx.today})
    return id
  })

export const forceEngagementState = async (deps: Deps, id: string, state: EngagementTable['state']) =>
  transact(deps, await consoleCaller(deps), async (tx) => {
    await engagements.update(tx, await engagements.locked(tx, id, null), {state})
    tx.record({type: 'test.engagement.moved', subject: 'Engagement', subjectId: id})
  })

const join = (deps: Deps, engagementId: string, officialId: string) =>
  deps.db
    .insertInto('engagementMember')
    .values({
      id: newId(),
      engagementId,
      officialId,
      role: 'member',
      fromDay: '2026-10-01',
      toDay: null,
      reason: null,
      recordedAt: deps.clock.now(),
      recordedByName: 'ผู้ทดสอบ',
      version: 1,
    })
    .execute()

/** Creates a user from another province who is the peer reviewer of one engagement. */
export async function createExternalPeer(
  deps: Deps,
  engagementId: string,
  client: TestPersonWithClient['client'],
): Promise<TestPersonWithClient> {
  const {accountId} = await createTestPerson(deps, {name: 'ผู้ตรวจสอบจังหวัดอื่น'})
  const now = deps.clock.now()
  await deps.db
    .insertInto('roleGrant')
    .values({
      id: newId(),
      accountId,
      role: 'peer-reviewer',
      scopeKind: 'engagement',
      scopeId: engagementId,
      fromDay: '2026-10-01',
      toDay: null,
      grantedBy: null,
      grantedAt: now,
      awaitsSecond: 0,
      confirmedBy: null,
      confirmedAt: null,
      revokedBy: null,
      revokedAt: null,
      reason: null,
      version: 1,
    })
    .execute()
  await deps.db
    .insertInto('engagementPeer')
    .values({
      id: newId(),
      engagementId,
      accountId,
      name: 'ผู้ตรวจสอบจังหวัดอื่น',
      office: 'จังหวัดนครพนม',
      fromDay: '2026-10-01',
      toDay: null,
      recordedAt: now,
      recordedByName: 'ผู้ทดสอบ',
      version: 1,
    })
    .execute()
  const session = await sessionOf(deps, accountId)
  return {accountId, ...session, client: client.as(session.cookie)}
}

async function sessionOf(deps: Deps, accountId: string) {
  const {openSession} = await import('#services/accounts/session/session.store.ts')
  const {sessionCookie} = await import('#services/accounts/session/authenticate.ts')
  const {buildAccountActor} = await import('#services/accounts/account/account-actor.ts')
  const name = 'ผู้ตรวจสอบจังหวัดอื่น'
  const token = await openSession(deps.db, {accountId, now: deps.clock.now(), address: '127.0.0.1', agent: 'test'})
  const actor = await buildAccountActor(deps.db, {id: accountId, name, officialId: null}, deps.clock.today())
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  return {cookie: `${sessionCookie}=${token}`, caller}
}
