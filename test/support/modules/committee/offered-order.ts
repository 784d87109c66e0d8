import type {ExecutionContext} from 'ava'
import {openRenderedForm} from '../../pages/long-form.ts'
import {createTestPerson} from '../../people.ts'
import {insertTestOfficial} from '../personnel/officials.ts'
import {postAcceptedForm, setUpCommitteeWithMembers} from './meetings.ts'
import {extractIdFromPathEnd as idOf} from './proceedings.ts'

export const held = {opened: '09.30', ended: '11.00', attendance: 'room', outcome: 'resolved'}
export const citation = /มติ อ\.ก\.พ\.จังหวัดมุกดาหาร ในการประชุมครั้งที่ 1\/2570/

/** A draft that promotes these people, a meeting that is planned for today, and an HR officer who is also the secretary. */
export async function setUpDraft(t: ExecutionContext, firstNames = ['หนึ่ง', 'สอง']) {
  const office = await setUpCommitteeWithMembers(t)
  const {deps, unitId, committeeId, secretary} = office
  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    secretary.as((await createTestPerson(deps, {unitId, ...who})).cookie)
  const hr = await as({roles: ['hr-head', 'committee-secretary']})
  const governor = await as({roles: ['governor'], name: 'นายผู้ว่า ราชการ'})
  const post = (path: string, fields = {}) => postAcceptedForm(t, hr, path, fields)
  const submit = async (path: string, typed = {}) =>
    t.is(await (await openRenderedForm(hr, path)).submit(typed), 'saved')
  const meeting = await post('/meetings', {committeeId, heldOn: '15/1/2570', startsAt: '09:30', place: 'ห้อง 1'})
  const order = await post('/personnel/orders', {kind: 'promote', subject: 'เลื่อนข้าราชการ', effectiveOn: '1/2/2570'})
  async function add(firstName: string, surname = 'ก้าวหน้า') {
    const officialId = await insertTestOfficial(deps, unitId, {firstName, surname})
    await post(`${order}/lines`, {
      officialId,
      toPositionLevel: 'ชำนาญการพิเศษ',
      toSalary: '26,120',
      unusualConfirmed: 'yes',
    })
  }
  for (const firstName of firstNames) await add(firstName)
  const offer = {subject: 'Order', ids: idOf(order), meetingId: idOf(meeting)}
  return {
    ...{...office, as, hr, governor, post, submit, meeting, order, add, offer},
    async place() {
      await post('/meetings/offers', offer)
      const {id} = await deps.db.selectFrom('agendaItem').select('id').executeTakeFirstOrThrow()
      return `${meeting}/items/${id}`
    },
    send: () => post(`${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'}),
    record: (typed = {}) => submit(`${meeting}/proceedings`, {...held, reason: 'พิมพ์ผิด', ...typed}),
    async changeLine(typed: object) {
      const {id} = await deps.db
        .selectFrom('personnelOrderLine')
        .select('id')
        .orderBy('place')
        .executeTakeFirstOrThrow()
      await submit(`${order}/lines/${id}/change`, {unusualConfirmed: 'yes', ...typed})
    },
    printed: async () => (await hr.get(`${order}/print`)).text,
    warnings: async (): Promise<string> =>
      (await hr.getJson(order))
        .json()
        .committeeNotice?.items.map(({text}: {text: string}) => text)
        .join('\n') ?? '',
  }
}
