import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {consoleCaller} from '../../../support/console.ts'
import {postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {extractIdFromPathEnd as idOf} from '../../../support/modules/committee/proceedings.ts'
import {insertTestAgreement} from '../../../support/modules/performance/agreement-rows.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {openRenderedForm} from '../../../support/pages/long-form.ts'
import {createTestPerson} from '../../../support/people.ts'
import {findTodayTaskLinkingTo, listTodayRows} from '../../../support/services/tasks.ts'

async function committee(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t)
  const {deps, unitId, committeeId, secretary} = office
  const hr = secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const post = (path: string, fields = {}) => postAcceptedForm(t, secretary, path, fields)
  const plan = (heldOn: string) => post('/meetings', {committeeId, heldOn, startsAt: '09:30', place: 'ห้อง 1'})
  const meeting = await plan('25/1/2570')
  const latest = deps.db.selectFrom('agendaItem').selectAll().orderBy('id', 'desc')
  return {
    ...office,
    ...{hr, post, plan, meeting},
    row: () => latest.executeTakeFirstOrThrow(),
    async place(subject: string, ids: string) {
      await postAcceptedForm(t, hr, '/meetings/offers', {subject, ids, committeeId})
      const [offer] = (await secretary.getJson('/meetings/offers')).json().items
      await (await openRenderedForm(secretary, offer.actions[0].link.href)).submit()
      return `${meeting}/items/${(await latest.executeTakeFirstOrThrow()).id}`
    },
    send: () => post(`${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'}),
    findTask: async (client = secretary) =>
      (await listTodayRows(client)).find(({href}) => href.startsWith('/changed-sources/'))?.href,
  }
}

/** A draft order about one person is on a draft agenda. */
async function placedOrder(t: ExecutionContext) {
  const office = await committee(t)
  const {deps, unitId, hr, secretary, row} = office
  const head = {kind: 'salary', subject: 'เลื่อนพิเศษ', effectiveOn: '1/4/2570', cites: '', delegationCited: 'yes'}
  const order = await postAcceptedForm(t, hr, '/personnel/orders', head)
  async function add(firstName: string) {
    const officialId = await insertTestOfficial(deps, unitId, {firstName})
    await postAcceptedForm(t, hr, `${order}/lines`, {officialId, toSalary: '30,000', unusualConfirmed: 'yes'})
  }
  await add('หนึ่ง')
  const item = await office.place('Order', idOf(order))
  return {
    ...office,
    ...{order, item, add},
    background: async () => (await row()).background ?? '',
    edit: async (typed = {}) => (await openRenderedForm(secretary, `${item}/edit`)).submit(typed),
  }
}

test('an item on a draft agenda follows its order, also after its form was saved or by an earlier release', async (t) => {
  const {deps, secretary, add, background, edit, row, findTask} = await placedOrder(t)
  t.is(await edit({title: 'เลื่อนเงินเดือน'}), 'saved')
  await add('สอง')
  t.regex(await background(), /จำนวน 2 ราย/)
  await deps.db.deleteFrom('textBasis').execute()
  await add('สาม')
  t.regex(await background(), /จำนวน 3 ราย/)
  t.regex((await secretary.get(`/meetings/${(await row()).meetingId}/print`)).text, /เลื่อนเงินเดือน.*จำนวน 3 ราย/s)
  t.is(await findTask(), undefined)
})

test('the notice’s form first shows how the order differs from a reworded item', async (t) => {
  const {secretary, meeting, item, add, background, edit} = await placedOrder(t)
  await edit({background: `${await background()}\nความเห็นเลขานุการ`})
  await add('สอง')
  t.regex(await background(), /จำนวน 1 ราย/)
  t.is((await secretary.get(`${meeting}/notice`)).location, `${item}/edit`)
  t.is(await edit({'difference:background': 'apply'}), 'saved')
  t.regex(await background(), /^[^\n]*จำนวน 2 ราย[^\n]*\nความเห็นเลขานุการ$/)
  t.is((await secretary.get(`${meeting}/notice`)).status, 200)
})

test('a sent item stays until its secretary takes the order’s change, of which the members are then told', async (t) => {
  const {deps, secretary, members, meeting, item, add, background, edit, send, findTask} = await placedOrder(t)
  await send()
  await add('สอง')
  t.regex(await background(), /จำนวน 1 ราย/)
  const task = String(await findTask())
  t.regex((await secretary.get(task)).text, /จำนวน 2 ราย/)
  t.is((await members[0]?.client.get(task))?.status, 404)
  t.is((await secretary.getJson(task)).json().callout.items[0].href, `${item}/edit`)
  for (const page of [item, meeting]) {
    t.is((await secretary.getJson(page)).json().changedSource, task)
    t.is((await members[0]?.client.getJson(page))?.json().changedSource, null)
  }
  t.regex(await edit(), /^422/)
  t.is(await edit({'difference:background': 'take'}), 'saved')
  t.regex(await background(), /จำนวน 2 ราย/)
  t.deepEqual(await deps.db.selectFrom('agendaChange').select('kind').orderBy('id').execute(), [
    {kind: 'annex'},
    {kind: 'reworded'},
  ])
  t.is(await findTask(), undefined)
})

test('the secretary and the members are told when a person is replaced in an order that they were sent', async (t) => {
  const {deps, hr, unitId, order, secretary, members, item, send} = await placedOrder(t)
  async function replace(firstName: string) {
    const {id} = await deps.db.selectFrom('personnelOrderLine').select('id').executeTakeFirstOrThrow()
    const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
    await postAcceptedForm(t, hr, `${order}/lines/${id}/removal`, {version: String(version)})
    const officialId = await insertTestOfficial(deps, unitId, {firstName})
    await postAcceptedForm(t, hr, `${order}/lines`, {officialId, toSalary: '30,000', unusualConfirmed: 'yes'})
  }
  await replace('สอง')
  await send()
  t.is(await findTodayTaskLinkingTo(secretary, item), '')
  await replace('สาม')
  for (const client of [secretary, members[0]!.client])
    t.regex(await findTodayTaskLinkingTo(client, item), /บัญชีเดิมจนกว่าเลขานุการจะเปลี่ยน/)
})

test('the secretary is told plainly that a discarded order has left an agenda that was sent', async (t) => {
  const {deps, hr, order, secretary, meeting, item, add, row, send, findTask} = await placedOrder(t)
  await send()
  await add('สอง')
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  await postAcceptedForm(t, hr, `${order}/discard`, {reason: 'ไม่ออกคำสั่ง', version: String(version)})
  t.is((await row()).state, 'withdrawn')
  t.is(await findTask(), undefined)
  const givenUp = /เจ้าของเรื่องยกเลิกหรือถอนเรื่องแล้ว วาระนี้จึงถูกถอน/
  t.regex(await findTodayTaskLinkingTo(secretary, item), givenUp)
  t.regex((await secretary.get(item)).text, givenUp)
  const {action, hidden} = (await secretary.getJson(meeting)).json().unseen.seen
  await postAcceptedForm(t, secretary, action, {upTo: hidden[0].value})
  t.is(await findTodayTaskLinkingTo(secretary, item), '')
})

test('an item under discussion stays when its order is discarded, and the secretary is told so', async (t) => {
  const {deps, hr, order, secretary, item, row, send} = await placedOrder(t)
  await send()
  await deps.db.updateTable('meeting').set({state: 'open'}).execute()
  await deps.db.updateTable('agendaItem').set({state: 'open'}).execute()
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  await postAcceptedForm(t, hr, `${order}/discard`, {reason: 'ไม่ออกคำสั่ง', version: String(version)})
  t.is((await row()).state, 'open')
  t.regex(await findTodayTaskLinkingTo(secretary, item), /วาระนี้ยังอยู่ในระเบียบวาระ/)
})

test('an outdated reworded item is flagged on its pages, and today’s notice waits until it is checked', async (t) => {
  const {secretary, meeting, item, add, edit} = await placedOrder(t)
  await edit({background: 'เลื่อนให้หนึ่งราย'})
  await add('สอง')
  const listWarnings = () =>
    Promise.all(
      [item, meeting, `${meeting}/print`].map(async (path) =>
        /ข้อมูลต้นทางเปลี่ยนไป/.test((await secretary.get(path)).text),
      ),
    )
  const send = async () =>
    (await secretary.post(`${meeting}/notice`, {letter: 'มห 1', sentOn: '15/1/2570', version: '1'})).status
  t.deepEqual(await listWarnings(), [true, true, true])
  t.is(await send(), 409)
  t.is(await edit({'difference:background': 'keep'}), 'saved')
  t.deepEqual(await listWarnings(), [false, false, false])
  t.is(await send(), 303)
})

test('a notice of an earlier date is recorded despite an outdated item, which becomes a task', async (t) => {
  const {secretary, add, edit, send, findTask} = await placedOrder(t)
  await edit({background: 'เลื่อนให้หนึ่งราย'})
  await add('สอง')
  await send()
  t.regex((await secretary.get((await findTask()) ?? '/')).text, /จำนวน 2 ราย/)
})

test('an item that is carried over catches up with what changed in its order meanwhile', async (t) => {
  const {secretary, meeting, add, background, plan, send, row} = await placedOrder(t)
  await send()
  await (await openRenderedForm(secretary, `${meeting}/cancellation`)).submit({reason: 'งด'})
  await add('สอง')
  const next = await plan('25/2/2570')
  t.is((await row()).meetingId, idOf(next))
  t.regex(await background(), /จำนวน 2 ราย/)
})

test('a cancelled agreement leaves the agenda', async (t) => {
  const {deps, unitId, place, row} = await committee(t)
  const id = await insertTestAgreement(deps, unitId, {state: 'draft'})
  await place('Agreement', id)
  t.is((await row()).state, 'waiting')
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db.updateTable('agreement').set({state: 'cancelled'}).where('id', '=', id).execute()
    tx.record({type: 'performance.agreement.cancelled', subject: 'Agreement', subjectId: id})
  })
  t.is((await row()).state, 'withdrawn')
})
