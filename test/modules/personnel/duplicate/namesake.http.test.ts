import test from 'ava'
import {newId} from '#lib'
import {importOfficials} from '#modules/personnel'
import {externalEntryPath, orderExternalEntryPath} from '#modules/personnel/liaison/liaison.ts'
import {orderApprovalKind} from '#modules/personnel/order/paper/paper.proposal.ts'
import {consoleCaller} from '../../../support/console.ts'
import {downloadBytes} from '../../../support/formats/pdf.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {
  insertOfficialFromForm,
  newOfficialInput,
  postOfficialCorrection,
  prefilledValues,
} from '../../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../../support/modules/personnel/personnel-file.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

const officials = '/personnel/officials'
const left = {status: 'พ้นจากราชการ', firstName: 'กลับมา'}

test('an existing name and birth date under another national ID needs one confirmation, which links to the existing file', async (t) => {
  const {hr, treasury, official} = await setUpPersonnelOrderOffice(t)
  const asked = await hr.post(officials, newOfficialInput(2, treasury, {title: 'ว่าที่ร้อยตรี'}))
  t.is(asked.status, 422)
  t.regex(asked.text, /ชื่อ นามสกุล และวันเกิดตรงกันอยู่แล้ว/)
  t.true(asked.text.includes(`href="${officials}/${official.id}"`))
  t.false(asked.text.includes('บรรจุกลับ'))
  t.deepEqual(await listHtmlValidationErrors(asked.text), [])
  t.is((await hr.post(officials, newOfficialInput(2, treasury, {unusualConfirmed: 'yes'}))).status, 303)
  t.is(
    (await postOfficialCorrection(hr, official.id, {phone: '042-111-111'})).status,
    303,
    'what stays is not asked again',
  )

  const other = await hr.post(officials, newOfficialInput(3, treasury, {birthDate: '6/3/2531'}))
  t.is(other.status, 303)
  t.is(
    (
      await postOfficialCorrection(hr, other.location?.split('/').at(-1) ?? '', {
        birthDate: '5/3/2531',
        submission: newId(),
      })
    ).status,
    422,
  )
})

test('a clerk is warned of a duplicate in another agency without seeing any details of that file', async (t) => {
  const {deps, as, named, treasury} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, named('สำนักงานวัฒนธรรมจังหวัดมุกดาหาร').id, left)
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  for (const number of [2, 3]) {
    const {status, text} = await clerk.post(officials, newOfficialInput(number, treasury, {firstName: left.firstName}))
    t.is(status, 422)
    t.is(text.includes('ในหน่วยงานที่ท่านไม่ได้ดูแล'), number === 3)
    t.false(text.includes(id) || text.includes('บรรจุกลับ'))
  }
})

test('adding a former official offers their old file and a reinstatement order (บรรจุกลับ), which returns them to service', async (t) => {
  const {deps, hr, treasury, page, inForce, file} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, left)
  const start = `/personnel/orders/new?kind=instate&official=${id}`
  for (const number of [2, 3]) {
    const {status, text} = await hr.post(officials, newOfficialInput(number, treasury, {firstName: left.firstName}))
    t.is(status, 422)
    t.true(text.includes(`href="${officials}/${id}"`))
    t.regex(text, /ร่างคำสั่งบรรจุกลับ นายกลับมา/)
  }
  const offers = async (id: string) => JSON.stringify((await page(`${officials}/${id}`)).menu).includes('kind=instate')
  t.true(await offers(id))
  t.false(
    await offers((await insertOfficialFromForm(deps, 4, treasury, {...left, birthDate: '5/3/2500'})).id),
    'he has retired',
  )

  const shown = prefilledValues((await page(start)).form)
  t.is(shown.subject, 'บรรจุกลับเข้ารับราชการ นายกลับมา ใจดี')
  const lines = (await hr.post('/personnel/orders', {...shown, official: id, effectiveOn: '10/1/2570'})).location ?? ''
  const order = lines.replace(/\/lines.*/, '')
  t.is((await hr.post(`${order}/lines`, {officialId: id, toUnitId: treasury, toSalary: '25,470'})).status, 303)
  t.regex((await page(`${order}/print`)).document.opening, /มีคำสั่งให้บรรจุ นายกลับมา \S+ กลับเข้ารับราชการ/)
  await inForce({kind: 'instate'}, {officialId: id, toUnitId: treasury, toSalary: '25470'})
  t.is((await file(id))?.status, 'ปฏิบัติราชการ')
  t.false(await offers(id))
})

test('an order for a returning official is labelled as a reinstatement (บรรจุกลับ) on its page, in lists and in the personnel file', async (t) => {
  const {deps, hr, treasury, page, inForce} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, left)
  const order = await inForce({kind: 'instate'}, {officialId: id, toUnitId: treasury, toSalary: '25470'})
  const {lead, lines} = await page(order)
  const lists = [
    '/personnel/orders',
    externalEntryPath,
    orderExternalEntryPath(order.split('/').at(-1) ?? ''),
    `${officials}/${id}`,
  ]
  const shown = [lead, lines, await parseSheet(await downloadBytes(hr, '/personnel/orders/export.xlsx'))]
  for (const path of lists) shown.push(await page(path))
  for (const each of shown) t.regex(JSON.stringify(each), /บรรจุกลับเข้ารับราชการ/)
})

test('an order’s memorandum says reinstatement (บรรจุกลับ) for returning officials', async (t) => {
  const {deps, hr, treasury, official, draft} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, left)
  const order = await draft({kind: 'instate'}, {officialId: id, toUnitId: treasury, toSalary: '25,470'})
  const memo = (frozen?: Record<string, string>) =>
    orderApprovalKind.draw(deps.db, order.split('/').at(-1) ?? '', frozen)
  const kindsIn = (paper: {document: object} | null) => JSON.stringify(paper?.document).match(/บรรจุ(กลับ|และแต่งตั้ง)/g)
  const first = await memo()
  t.deepEqual(kindsIn(first), ['บรรจุกลับ', 'บรรจุกลับ'])
  t.deepEqual(await memo(first?.names), first)
  t.is((await hr.post(`${order}/lines`, {officialId: official.id, toUnitId: treasury, toSalary: '25,470'})).status, 303)
  const both = await memo()
  t.deepEqual(kindsIn(both), ['บรรจุและแต่งตั้ง'])
  t.regex(JSON.stringify(both?.document), /"text":"กลับเข้ารับราชการ.*"text":"เข้ารับราชการ/, 'the annex has each verb')
})

test('an import warns of a namesake in the register or in the workbook, and of a return to service without an order', async (t) => {
  const {deps, treasury} = await setUpPersonnelOrderOffice(t)
  await insertOfficialFromForm(deps, 2, treasury, left)
  const twin = {firstName: 'ฝาแฝด', surname: 'ใจดี'}
  const bytes = await buildPersonnelWorkbook([
    personnelWorkbookRow(2, {firstName: left.firstName, surname: 'ใจดี'}),
    personnelWorkbookRow(3, {firstName: 'สมชาย', surname: 'ใจดี'}),
    personnelWorkbookRow(4, twin),
    personnelWorkbookRow(5, twin),
    personnelWorkbookRow(6, {...twin, birthDate: '6 มี.ค. 2531'}),
  ])
  const report = await importOfficials(deps, await consoleCaller(deps), bytes, {dryRun: true, lang: 'en'})
  const said = report.warnings.map((warning) => JSON.stringify(warning))
  t.is(said.length, 3, said.join('\n'))
  t.regex(said[0] ?? '', /"row":2.*has left/)
  t.regex(said[1] ?? '', /"row":3.*this name and date of birth is already/)
  t.regex(said[2] ?? '', /"row":5.*Row 4 has/)
})
