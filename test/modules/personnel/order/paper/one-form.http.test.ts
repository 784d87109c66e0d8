import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {downloadBytes} from '../../../../support/formats/pdf.ts'
import {readWordXml} from '../../../../support/formats/word.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../../support/modules/personnel/official-form.ts'
import {buildNamedPdfUpload} from '../../../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../../support/services/wording.ts'

async function office(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, official, page} = desk
  await desk.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  async function drafted(kind: string, line = {}, head = {}) {
    const {location} = await hr.post('/personnel/orders', {kind, subject: 'ทดสอบ', effectiveOn: '1/2/2570', ...head})
    const at = location?.split('?')[0] ?? ''
    t.is((await hr.post(`${at}/lines`, {officialId: official.id, ...line})).status, 303)
    return {at, editor: editDocumentWordingPath('order', at.slice(-26))}
  }
  async function proposed() {
    const {at} = await drafted('salary', {toSalary: '26000'})
    const form = `${(await hr.post(`${at}/proposal`, {route: 'governor'})).location?.split('?')[0]}/paper`
    async function record(typed: Record<string, string>) {
      const shown = prefilledValues((await page(form)).form) as Record<string, string>
      const fields = {...shown, outcome: 'approve', signedOn: deps.clock.today(), ...typed}
      return hr.upload(form, fields, buildNamedPdfUpload('signed.pdf', 'scan'))
    }
    return {at, form, record}
  }
  return {...desk, drafted, proposed}
}

for (const [typed, number] of [
  [{number: '138'}, '138'],
  [{manner: 'next'}, '1'],
] as const)
  test(`the paper form issues an order as number ${number}, and the archived order shows its one scan`, async (t) => {
    const {deps, hr, as, proposed} = await office(t)
    const {at, record} = await proposed()
    t.is((await record({...typed, signerChanges: 'แก้คำสะกด'})).status, 303)
    t.regex(
      await fetchPrintedDocumentText(hr, `${at}/print`),
      new RegExp(`ที่ ${number}/2570.*ต้นฉบับ.*วิชัย|ต้นฉบับ.*ที่ ${number}/2570.*วิชัย`, 's'),
    )
    const [file, ...others] = await deps.db.selectFrom('file').select('id').execute()
    t.deepEqual(others, [])
    t.true((await hr.get(`${at}/print`)).text.includes(String(file?.id)))
    const withoutPay = await as({roles: ['deputy-governor']})
    t.false((await withoutPay.get(`${at}/print`)).text.includes(String(file?.id)))
  })

test('a number that cannot be used records nothing, and an order without one is numbered on its own page', async (t) => {
  const {deps, proposed, send} = await office(t)
  const {at, record} = await proposed()
  const state = async () => (await deps.db.selectFrom('personnelOrder').select('state').executeTakeFirst())?.state
  for (const typed of [
    {number: '5', outcome: 'reject', words: 'ไม่อนุมัติ'},
    {manner: 'external'},
    {manner: 'reserved', number: '5'},
    {signerChanges: 'แก้คำสะกด'},
  ] as Record<string, string>[])
    t.is((await record(typed)).status, 422, JSON.stringify(typed))
  t.is(await state(), 'proposed')
  t.is((await record({})).status, 303)
  t.is(await state(), 'approved')
  t.is((await send(`${at}/issue`, {})).status, 303)
})

const question = /ข้อความระบุ/

test('a promotion’s wording raises a question about 44,500 baht, and none about the 43,280 in the file', async (t) => {
  const {hr, drafted} = await office(t)
  const {at, editor} = await drafted('promote', {
    toPositionLevel: 'ชำนาญการพิเศษ',
    toSalary: '43280',
    unusualConfirmed: 'yes',
  })
  const type = (amount: string, path = editor) =>
    submitEditedWording(hr, path, (text) => `${text} โดยให้ได้รับเงินเดือน ${amount} บาท`, {confirmed: 'none'})
  t.regex((await type('44,500')).text, /ข้อความระบุ 44,500/)
  const right = await type('43,280')
  t.notRegex(right.text, question)
  t.is(right.status, 422, 'pay belongs in its placeholder, where it can be withheld')
  const memo = editDocumentWordingPath('personnel-order-request', at.slice(-26))
  t.regex((await type('44,500', memo)).text, /ข้อความระบุ 44,500/)
  t.is((await type('43,280', memo)).status, 303)
})

test('the dates in an order’s annex are among its facts', async (t) => {
  const {deps, hr, treasury, province, drafted} = await office(t)
  const {at, editor} = await drafted('second', {toUnitId: province, untilOn: '30/6/2570'})
  const other = await insertOfficialFromForm(deps, 2, treasury)
  t.is((await hr.post(`${at}/lines`, {officialId: other.id, toUnitId: province, untilOn: '31/7/2570'})).status, 303)
  const type = (day: string) => submitEditedWording(hr, editor, (text) => `${text} ${day}`, {confirmed: 'none'})
  t.regex((await type('30 กรกฎาคม 2570')).text, question)
  t.is((await type('1 ก.พ. 2570 ถึง 31 กรกฎาคม 2570')).status, 303)
})

test('saving an order’s wording unchanged prints the same sheet, in print and in Word', async (t) => {
  const {hr, drafted} = await office(t)
  for (const [kind, line] of [
    ['salary', {toSalary: '26000'}],
    ['probation-failed', {}],
  ] as const) {
    const {at, editor} = await drafted(kind, line, {preamble: 'มีเหตุจำเป็น', cites: 'มาตรา 57'})
    const sheets = async () => [
      /<main.*<\/main>/s.exec((await hr.get(`${at}/print`)).text)?.[0],
      await readWordXml(await downloadBytes(hr, `${at}/print?as=word`)),
    ]
    const saveUnchanged = async () => {
      const before = await sheets()
      t.is((await submitEditedWording(hr, editor, (text) => text)).status, 303)
      t.deepEqual(await sheets(), before)
    }
    await saveUnchanged()
    await submitEditedWording(hr, editor, (text) => `${text}\n  ข้อหนึ่ง\n    ข้อย่อย`)
    t.regex((await sheets())[0] ?? '', /indent-1">ข้อหนึ่ง.*indent-2">ข้อย่อย/s)
    await saveUnchanged()
  }
})

test('a failed probation’s order leaves marked places for the recipient, time limit and basis of the remedy', async (t) => {
  const {hr, drafted} = await office(t)
  const {at} = await drafted('probation-failed')
  await hr.post(`${at}/proposal`, {route: 'governor'})
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), /ร้องทุกข์.*โดยยื่นต่อ \.+ \(ระบุ.*ภายใน \.+.*\(ระบุบทบัญญัติ\)/)
})
