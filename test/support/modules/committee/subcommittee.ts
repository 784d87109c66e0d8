import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import {setUpComplaintCaseOffice, type TestOfficialClient} from '../integrity/dockets.ts'
import {insertTestCommittee, insertTestMember} from './committees.ts'
import {postAcceptedForm} from './meetings.ts'

/**
 * Sets up the office of `setUpComplaintCaseOffice` with its Civil Service Sub-Commission (อ.ก.พ.จังหวัด): the governor as chair,
 * four other members and a secretary.
 */
export async function setUpSubcommitteeOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, province, colleague, governor} = office
  const committeeId = await insertTestCommittee(deps, province)
  const secretary = await colleague('เลขา ถนัดจด', ['committee-secretary'])

  async function seat(who: TestOfficialClient, capacity = 'elected') {
    const {accountId, officialId, name} = who
    const grantId = newId()
    const scope = {
      role: 'committee-member',
      scopeKind: 'committee',
      scopeId: committeeId,
      fromDay: '2020-01-01',
    } as const
    const made = {id: grantId, accountId, grantedAt: deps.clock.now(), awaitsSecond: 0, version: 1}
    const memberId = await insertTestMember(deps, committeeId, {capacity, name, accountId, officialId, grantId})
    await office.bySystem(async (tx) => {
      await tx.db
        .insertInto('roleGrant')
        .values({...scope, ...made} as never)
        .execute()
      await tx.db.updateTable('account').set({accessVersion: 1000}).where('id', '=', accountId).execute()
      tx.record({type: 'test.member.made', subject: 'Committee', subjectId: committeeId, unitId: province})
    })
    return {...who, memberId}
  }
  const members = [await seat(governor, 'chair')]
  for (const called of ['วีระ กล้าหาญ', 'ปิติ ยินดี', 'มานะ อดทน', 'ชูชัย เลิศล้ำ'])
    members.push(await seat(await colleague(called)))

  /** Creates a disciplinary case whose inquiry has found each accused official guilty of a serious offence. */
  async function reported(...args: Parameters<typeof office.docket>) {
    const docket = await office.docket(...args)
    const {put, accusedIds} = docket
    await put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
    await put('inquiry-ordered', {accusedIds, serious: true, members: [], chairBelowAccused: false}, '2026-10-20')
    const opinion = {guilt: 'serious', section: 'มาตรา 85 (1)', penalty: 'ไล่ออก'} as const
    const opinions = accusedIds.map((accusedId) => ({accusedId, ...opinion}))
    await put('inquiry-reported', {accusedIds, opinions}, '2026-12-20')
    return docket
  }

  /** Creates a meeting for today, and returns the secretary's actions on it. */
  async function meeting() {
    const path = await postAcceptedForm(t, secretary, '/meetings', {
      committeeId,
      heldOn: '15/1/2570',
      startsAt: '09:30',
      place: 'ห้อง 1',
    })
    const id = path.split('/').at(-1) ?? ''
    const version = async (table: 'meeting' | 'agendaOffer', id: string) =>
      String((await deps.db.selectFrom(table).select('version').where('id', '=', id).executeTakeFirst())?.version)
    return {
      id,
      address: path,
      /**
       * Adds the oldest proposed item to the agenda.
       * @returns The agenda item's path.
       */
      async place() {
        const [offer] = (await secretary.getJson('/meetings/offers')).json().items
        await postAcceptedForm(t, secretary, offer.actions[0].link.href, {
          meetingId: id,
          part: '4',
          version: await version('agendaOffer', offer.id),
        })
        const {itemId} = await deps.db
          .selectFrom('agendaOffer')
          .select('itemId')
          .where('id', '=', offer.id)
          .executeTakeFirstOrThrow()
        return `${path}/items/${itemId}`
      },
      invite: async () =>
        postAcceptedForm(t, secretary, `${path}/notice`, {
          letter: 'มห 0017/ว 12',
          sentOn: '5/1/2570',
          version: await version('meeting', id),
        }),
      async open() {
        for (const {memberId} of members) await postAcceptedForm(t, secretary, `${path}/arrivals`, {memberId})
        await postAcceptedForm(t, secretary, `${path}/opening`)
      },
      async resolve(item: string, vote: Record<string, string> = {}, by: TestOfficialClient = secretary) {
        await postAcceptedForm(t, by, `${item}/opening`)
        await postAcceptedForm(t, by, `${item}/resolution`, {way: 'assent', text: 'ให้ลงโทษไล่ออกจากราชการ', ...vote})
      },
      end: () => postAcceptedForm(t, secretary, `${path}/ending`),
    }
  }
  return {...office, committeeId, secretary, members, seat, reported, meeting}
}
