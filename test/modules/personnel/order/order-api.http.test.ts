import test, {type ExecutionContext} from 'ava'
import {addMs} from '#lib'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {answerAll, createApiClient, readChangedIds} from '../../../support/services/tokens.ts'

const orders = '/personnel/orders'
const heading = {subject: 'คำสั่งทดสอบ', effectiveOn: '2027-02-01'}
const idOf = (path: string) => path.slice(-26)

async function openOffice(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const deputy = await createApiClient(await office.as({roles: ['deputy-governor']}))
  return {...office, deputy, program: await createApiClient(office.hr)}
}

test('an order gives its lines as data, and pay, drafts and secret orders only to those who see them on the page', async (t) => {
  const {official, inForce, draft, program, deputy} = await openOffice(t)
  const at = await inForce({preamble: 'ให้ได้รับเงินเดือน 26,000 บาท'}, {toSalary: '26000'})
  t.like((await program.get(at)).json(), {
    ...{number: '77/2570', kindCode: 'salary', state: 'applied', orderedOn: '2027-01-05'},
    preamble: 'ให้ได้รับเงินเดือน 26,000 บาท',
    lines: [{officialId: official.id, action: 'salary', toSalary: 26_000}],
  })
  const {text, json} = await deputy.get(at)
  t.like(json().lines, [{officialId: official.id}])
  t.notRegex(text, /26,?000|toSalary/)
  const secret = await inForce({number: '78', secret: 'yes', effectiveOn: '12/1/2570'}, {toSalary: '26500'})
  for (const path of [secret, await draft({number: '79'}, {toSalary: '27000'})])
    t.deepEqual([(await program.get(path)).status, (await deputy.get(path)).status], [200, 404], path)
})

test('a program drafts an order with the checks and questions of the form, and a correction as a copy only if it asks', async (t) => {
  const {official, treasury, inForce, program, deputy} = await openOffice(t)
  const refused = async (fields: object) =>
    Object.keys((await program.postJson(orders, {...heading, officialId: official.id, ...fields})).json().error.fields)
  t.deepEqual(await refused({kind: 'salary'}), ['toSalary'])
  t.deepEqual(await refused({kind: 'resign', officialId: treasury}), ['officialId'])
  t.deepEqual(await refused({kind: 'resign', toSalary: 26_000}), ['toSalary'])
  t.deepEqual(await refused({kind: 'resign', copyOriginal: true}), ['copyOriginal'])
  const typo = {...heading, kind: 'salary', officialId: official.id, toSalary: 260_000}
  t.is((await deputy.postJson(orders, typo)).status, 403)
  const asked = await program.postJson(orders, typo)
  t.like(asked.json().error.questions, [{field: 'toSalary'}])
  t.is((await program.get(orders)).json().total, 0)
  t.like((await program.postJson(orders, {...typo, answers: answerAll(asked)})).json(), {state: 'draft', people: 1})

  const authority = {office: 'unit-head', position: 'คลังจังหวัด', limit: 500_000, matters: [], agencies: [treasury]}
  const delegation = {...heading, kind: 'delegate', officialId: official.id, toUnitId: treasury, ...authority}
  t.like((await program.postJson(orders, delegation)).json(), {lines: [{toUnitId: treasury, authority}]})

  const correctsOrderId = idOf(await inForce({}, {toSalary: '26000'}))
  const correction = {...heading, kind: 'correct', correctsOrderId}
  t.like((await program.postJson(orders, correction)).json(), {correctsOrderId, people: 0})
  t.like((await program.post(orders, {...correction, copyOriginal: 'yes'})).json().lines, [{toSalary: 26_000}])
})

test('`changedSince` gives discarded, corrected and cancelled orders, and names a secret one only to those who knew it', async (t) => {
  const {deps, send, record, draft, enforce, inForce, program, deputy} = await openOffice(t)
  let since = ''
  const mark = () => (since = addMs(deps.clock.now(), 1))
  const changesOf = (who = program, path = orders) => readChangedIds(who, path, since)
  const none = {items: [], removed: []}
  const unwanted = await draft({number: '70'}, {toSalary: '26000'})
  mark()
  await send(`${unwanted}/discard`, {reason: 'ร่างผิด'})
  t.deepEqual([await changesOf(), await changesOf(deputy)], [{items: [idOf(unwanted)], removed: []}, none])
  t.deepEqual(await changesOf(program, `${orders}?state=draft`), {items: [], removed: [idOf(unwanted)]})

  const original = await inForce({}, {toSalary: '26000'})
  async function undo(at: string, kind: string, number: string) {
    mark()
    const {location} = await record({kind, number, correctsOrderId: idOf(at), copyOriginal: 'yes'})
    const undoing = location?.split('?')[0] ?? ''
    t.is(await enforce(undoing), 303)
    t.deepEqual(await changesOf(deputy), {items: [idOf(at), idOf(undoing)], removed: []})
    t.like((await deputy.get(at)).json(), {state: 'cancelled', undoneByOrderId: idOf(undoing)})
  }
  await undo(original, 'correct', '78')
  await undo(await inForce({number: '79', effectiveOn: '12/1/2570'}, {toSalary: '26500'}), 'cancel', '80')

  const open = await inForce({number: '81', effectiveOn: '13/1/2570'}, {toSalary: '27000'})
  mark()
  const secret = await inForce({number: '82', effectiveOn: '14/1/2570', secret: 'yes'}, {toSalary: '27500'})
  t.is((await send(`${secret}/correction`, {subject: 'เรื่องที่แก้แล้ว', reason: 'พิมพ์ผิด'})).status, 303)
  t.is((await send(`${open}/correction`, {secret: 'yes', reason: 'เป็นเรื่องลับ'})).status, 303)
  t.deepEqual(await changesOf(), {items: [idOf(open), idOf(secret)], removed: []})
  t.deepEqual(await changesOf(deputy), {items: [], removed: [idOf(open)]})
})
