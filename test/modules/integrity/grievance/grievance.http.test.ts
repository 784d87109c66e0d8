import test, {type ExecutionContext} from 'ava'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {newGrievancePath} from '#modules/integrity/grievance/grievance.ts'
import type {Client} from '../../../support/app.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const letter = {
  aggrieved: 'จำเลย สมมุติ',
  cause: 'below',
  superior: 'นายอำเภอคนก่อน',
  title: 'ไม่มอบหมายงาน',
  what: 'ขอให้มอบหมายงานตามตำแหน่ง',
  causeKnownOn: '20/12/2569',
  receivedOn: '15/1/2570',
}

async function grieving(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  async function file(more: object = {}, by: Client = office.officer) {
    const answer = await by.postJson(newGrievancePath, {...letter, ...more})
    t.is(answer.status, 201, answer.text)
    const {id} = await office.deps.db.selectFrom('docket').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
    const path = `/integrity/dockets/${id}`
    const page = async (who: Client = office.officer) => (await who.getJson(path)).json()
    const send = (kind: string, fields: object) => office.officer.postJson(newStepPath(id, kind), fields)
    async function sign(who: Client, outcome: string) {
      const {decision} = (await page()).waiting[0]
      const row = office.deps.db.selectFrom('decision').select('version').where('id', '=', decision.split('/').at(-1))
      await who.postJson(`${decision}/signature`, {outcome, ...(await row.executeTakeFirstOrThrow())})
    }
    return {address: path, page, send, sign}
  }
  return {...office, file}
}

const kindsOf = (ways: {kind: string}[]) => ways.map(({kind}) => kind)

test('the governor decides a grievance about a lower-ranking superior, and no disciplinary step is offered', async (t) => {
  const {file, chief, governor, officer} = await grieving(t)
  const {page, send, sign} = await file()
  const {state, next, otherWays} = await page()
  t.deepEqual([state, kindsOf(next)], ['grieved', ['grievance-decided']])
  t.deepEqual(
    kindsOf(otherWays).filter((kind) => !['note', 'evidence'].includes(kind)),
    ['grievance-sent'],
  )
  t.deepEqual(listInvalidFields(await send('grievance-decided', {outcome: 'upheld'})), ['words', 'remedy'])
  t.deepEqual(listInvalidFields(await send('grievance-decided', {outcome: 'late', words: 'ช้า'})), ['outcome'])
  await send('grievance-decided', {outcome: 'upheld', remedy: 'ให้มอบหมายงานภายในเดือนนี้', words: 'ฟังได้ตามคำร้อง'})
  await sign(chief, 'agree')
  await sign(governor, 'approve')
  const decided = await page()
  t.is(decided.state, 'final')
  t.regex((await officer.get(decided.steps[0].paper)).text, /จำเลย สมมุติ[\s\S]*ฟังขึ้น ให้มอบหมายงาน[\s\S]*เกรียง เมืองมั่น/)
})

test('a grievance that names the governor goes to the permanent secretary, even if the form says that it is about a lower-ranking superior', async (t) => {
  const {file, chief, governor, officer} = await grieving(t)
  const {address: path, page, send, sign} = await file({superior: 'เกรียง เมืองมั่น'})
  const {next} = await page()
  t.deepEqual(kindsOf(next), ['grievance-sent'])
  t.is((await governor.get(path)).status, 404)
  const to = (await officer.getJson(next[0].href)).json().form.fields.to.value
  t.is(to, 'ปลัดกระทรวงมหาดไทย')
  await send('grievance-sent', {to})
  await sign(chief, 'approve')
  t.like(await page(), {state: 'handed-over'})
})

test('a grievance is hidden from both the aggrieved official and the superior, even if one of them entered it', async (t) => {
  const {file, head, officer, chief} = await grieving(t)
  const {address: path} = await file({aggrieved: 'อุทัย รับเรื่อง', superior: 'หาญ ดูแลคน'})
  const statuses = await Promise.all([officer, head, chief].map(async (who) => (await who.get(path)).status))
  t.deepEqual(statuses, [404, 404, 200])
})

test('a late grievance is marked as late, and an invalid one is rejected with all its errors', async (t) => {
  const {file, officer} = await grieving(t)
  const {page, send} = await file({causeKnownOn: '15/12/2569'})
  t.regex(JSON.stringify((await page()).steps[0].facts), /ยื่นเกินกำหนด \(ครบกำหนดวันที่ 14 มกราคม/)
  t.is((await send('grievance-decided', {outcome: 'late', words: 'ยื่นช้า'})).status, 200)
  const wrong = {...letter, superior: letter.aggrieved, title: '', causeKnownOn: '20/1/2570', receivedOn: '16/1/2570'}
  t.deepEqual(listInvalidFields(await officer.postJson(newGrievancePath, wrong)), [
    'title',
    'superior',
    'receivedOn',
    'causeKnownOn',
  ])
})
