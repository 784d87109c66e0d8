import test, {type ExecutionContext} from 'ava'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {setUpOrderOffice} from '../../../../support/modules/personnel/order-office.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'

const orders = '/personnel/orders'

async function setUp(t: ExecutionContext) {
  const office = await setUpOrderOffice(t)
  const add = (values: Parameters<typeof insertTestOfficial>[2]) =>
    insertTestOfficial(office.deps, office.id(treasuryOfficeName), values)
  const officialId = await add({firstName: 'มานะ', birthDate: '1967-05-01', enteredOn: '1992-10-01'})
  const page = async (path: string) => (await office.hr.getJson(path)).json()
  const countOrders = async () => (await office.deps.db.selectFrom('personnelOrder').select('id').execute()).length
  return {...office, add, officialId, page, countOrders}
}

test('a personnel file offers the orders of its staff category, and each form asks only its own questions', async (t) => {
  const {hr, add, officialId, page} = await setUp(t)
  const common = ['subject', 'effectiveOn', 'preamble', 'cites', 'secret']
  async function questionsByKind(id: string) {
    const found: Record<string, string> = {}
    for (const {href} of (await page(`/personnel/officials/${id}`)).orderMenu) {
      const {form, hidden} = await page(href)
      found[hidden[0].value] = Object.keys(form.fields)
        .filter((name) => !common.includes(name))
        .join(' ')
    }
    return found
  }
  const post = 'toUnitId toPositionTitle toPositionNumber toPositionType toPositionLevel'
  const acting = 'office toUnitId position untilOn matters limit agencies'
  t.deepEqual(await questionsByKind(officialId), {
    promote: `${post} toSalary delegationCited`,
    relocate: `${post} toSalary consent delegationCited`,
    transfer: `${post} toDepartment toRegisterKeeper toPayer toSalary consent delegationCited`,
    'move-out': 'otherOffice toDepartment',
    second: `${post} untilOn`,
    salary: 'toSalary',
    'act-in': acting,
    'act-for': acting,
    delegate: acting,
    resign: 'submittedOn politicalOrElection heldDays',
    retire: '',
  })
  const employee = await add({firstName: 'มานี', personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null})
  t.like(await questionsByKind(employee), {renew: 'untilOn contractNumber', 'end-contract': '', retire: undefined})
  const {text} = await hr.get(`${orders}/new?kind=promote&officialId=${officialId}`)
  t.deepEqual(await listHtmlValidationErrors(text), [])
})

test('one form saves an order with its entry, whether the province or a department issues it', async (t) => {
  const {hr, officialId, page} = await setUp(t)
  const typed = {kind: 'promote', officialId, subject: 'เลื่อน', effectiveOn: '1/2/2570', toPositionLevel: 'ชำนาญการพิเศษ'}
  const {callout} = await page(`${orders}/new?kind=promote&officialId=${officialId}`)
  const paper = {
    issuer: 'กรมบัญชีกลาง',
    number: '7/2570',
    orderedOn: '10/1/2570',
    signedByName: 'นายก',
    signedByPost: 'อธิบดี',
  }
  for (const [action, more] of [
    [orders, {}],
    [(await page(callout.items[0].href)).action, paper],
  ] as const) {
    const {lines, notice} = await page((await hr.post(action, {...typed, ...more})).location ?? '')
    t.regex(lines[0].after, /ชำนาญการพิเศษ/)
    t.is(notice, null)
  }
})

test('a mistyped entry saves no order, and the form comes back with the same questions', async (t) => {
  const {hr, officialId, countOrders} = await setUp(t)
  const typed = {kind: 'salary', officialId, subject: 'เลื่อน', effectiveOn: '1/2/2570', toSalary: '900,000'}
  const {status, text} = await hr.post(orders, typed)
  t.is(status, 422)
  t.regex(text, new RegExp(`name="officialId" value="${officialId}"[^]*name="unusualConfirmed"`))
  t.is((await hr.post(orders, {...typed, officialId: '0'.repeat(26)})).status, 404)
  t.is(await countOrders(), 0)
  t.is((await hr.post(orders, {...typed, unusualConfirmed: 'yes'})).status, 303)
})

test('a retirement order offers the date in the file, and every form questions another date', async (t) => {
  const {hr, officialId, page} = await setUp(t)
  const {form} = await page(`${orders}/new?kind=retire&officialId=${officialId}`)
  t.regex(form.fields.effectiveOn.value, /^0?1\/10\/2570$/)
  const question = /วันเกษียณอายุ.*1 ตุลาคม.*วันสุดท้ายเป็นวันที่ 29 กันยายน/
  const early = {kind: 'retire', subject: 'เกษียณ', effectiveOn: '30/9/2570'}
  async function assertQuestioned(path: string, fields: Record<string, string>) {
    const {status, text} = await hr.post(path, {...fields, confirmed: 'none'})
    t.is(status, 409, path)
    t.regex(text, question)
  }
  await assertQuestioned(orders, {...early, officialId})
  await assertQuestioned(orders, {...early, official: officialId})
  const right = await hr.post(orders, {...early, officialId, effectiveOn: '1/10/2570', confirmed: 'none'})
  t.falsy((await page(right.location ?? '')).lines[0].warning)
  await assertQuestioned(`${right.location}/heading`, {...early, version: '1'})
  const order = (await hr.post(orders, early)).location ?? ''
  await assertQuestioned(`${order}/lines`, {officialId})
  await hr.post(`${order}/lines`, {officialId})
  t.regex((await page(order)).lines[0].warning, question)
})
