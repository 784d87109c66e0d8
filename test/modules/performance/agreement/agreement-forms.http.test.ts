import test, {type ExecutionContext} from 'ava'
import type {Writer} from '#core'
import {readTable} from '#lib/tables'
import {buildIndicatorImportColumns, resultImportColumns} from '#modules/performance/import/columns.ts'
import {onceOf} from '../../../support/database.ts'
import {answerImportQuestions, layoutCombinations} from '../../../support/formats/table-answers.ts'
import {
  applyTableLayouts,
  type Layout,
  readCleanTable,
  readSampleSpreadsheet,
  tableLayouts,
  writeThirdPartyWorkbook,
} from '../../../support/formats/table-forms.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'

const once = onceOf(test)
const csv = (...lines: string[]) => Buffer.from(lines.join('\n'))

async function desk(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t, {today: '2027-04-05'})
  const send = async (path: string, bytes: Uint8Array, client = office.hr.client) =>
    (await client.upload(path, {}, {field: 'file', name: 'ก.xlsx', bytes})).location ?? ''
  const preview = async (path: string, bytes: Uint8Array) => readAgreementPage(office.hr, await send(path, bytes))
  async function inputs(path: string, bytes: Uint8Array) {
    const query = office.deps.db
      .selectFrom('agreementImport')
      .select('content')
      .where('id', '=', (await send(path, bytes)).slice(-26))
    return JSON.parse((await query.executeTakeFirstOrThrow()).content).rows.map(({input}: {input: object}) => input)
  }
  return {...office, send, preview, inputs}
}

once('each sample indicator workbook imports with the expected values', async (t) => {
  const {drafted, inputs, preview} = await desk(t)
  const path = `${await drafted()}/imports/indicators`
  const wanted = await inputs(path, readSampleSpreadsheet('76-indicators-control.xlsx'))
  t.like(wanted, [{weight: 4000, direction: 'rising'}, {weight: 3000, direction: 'falling'}, {weight: 3000}])
  for (const name of ['77-indicators-official-form', '78-indicators-weight-percent', '79-indicators-total-row'])
    t.deepEqual(await inputs(path, readSampleSpreadsheet(`${name}.xlsx`)), wanted, name)
  const steps = (...weights: string[]) =>
    csv('ตัวชี้วัด,น้ำหนัก,หน่วยวัด,1,2,3,4,5', ...weights.map((weight, at) => `งาน ${at},${weight},ระดับ,1,2,3,4,5`))
  t.like(await inputs(path, steps('0.6%', '0.4%')), [{weight: 60}, {weight: 40}], 'targets 1 to 5 are no headings')
  const fractions = await preview(path, steps('0.6', '0.4'))
  t.is(fractions.apply, null)
  t.regex(fractions.items[0].problems[0], /รวมกันได้ 1 แทนที่จะเป็น 100/)
})

once('filled templates import the same values in every layout and combination of layouts', async (t) => {
  const {hr, drafted, proposed, inputs} = await desk(t)
  const pagePath = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${pagePath}/indicators`, each)
  for (const [what, columns] of [
    ['indicators', buildIndicatorImportColumns('1-5')],
    ['6', resultImportColumns],
  ] as const) {
    if (what === '6') await proposed(pagePath)
    const path = `${pagePath}/imports/${what}`
    const template = await fetch(`${hr.client.url}${path}/template.xlsx`, {headers: {cookie: hr.cookie}})
    const clean = await readCleanTable(await template.bytes())
    if (what === '6') for (const [at, value] of [82, 2.5, 'ได้'].entries()) clean.rows[at]![2] = value
    const wanted = await inputs(path, writeThirdPartyWorkbook(applyTableLayouts(clean, [])))
    t.is(wanted.filter(Boolean).length, 3)
    for (const layout of tableLayouts)
      t.deepEqual(await inputs(path, writeThirdPartyWorkbook(applyTableLayouts(clean, [layout]))), wanted, layout)
    const values = (forms: Layout[]) =>
      readTable(applyTableLayouts(clean, forms), {name: what, columns}, {today: '2027-04-05'}).rows.map(
        ({values: {number: _, ...rest}}) => rest,
      )
    for (const forms of layoutCombinations) t.deepEqual(values(forms), values([]), forms.join())
  }
})

test('a missing column keeps stored values, and the preview lists the values that empty cells will clear', async (t) => {
  const {deps, hr, drafted, proposed, preview} = await desk(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {
    ...agreementIndicatorInputs[1],
    name: 'ก',
    dataSource: 'ทะเบียน',
    evidence: 'ฎีกา',
  })
  const {items, apply} = await preview(`${path}/imports/indicators`, csv('ตัวชี้วัด,น้ำหนัก,หน่วยวัด,หลักฐาน', 'ก,100,วัน,'))
  t.regex(items[0].emptied, /: หลักฐาน$/)
  t.is(apply.follows.length, 1)
  await postExpectingRedirect(t, hr.client, apply.action)
  t.like(await deps.db.selectFrom('indicator').selectAll().execute(), [
    {
      weight: 10_000,
      direction: 'falling',
      targets: '[50000,40000,30000,20000,10000]',
      dataSource: 'ทะเบียน',
      evidence: null,
    },
  ])
  await proposed(path)
  const results = (...lines: string[]) => preview(`${path}/imports/6`, csv(...lines))
  await postExpectingRedirect(t, hr.client, (await results('ตัวชี้วัด,ผล,หมายเหตุ', 'ก,3,ช้า')).apply.action)
  t.is((await results('ตัวชี้วัด,ผล', 'ก,3')).apply, null)
  t.regex((await results('ตัวชี้วัด,ผล,หมายเหตุ', 'ก,3,')).items[0].emptied, /: คำอธิบาย/)
})

const unknown = csv('งานที่วัด,น้ำหนัก,หน่วยวัด,ทิศทาง', 'ก,60,วัน,ลง', 'ข,40,-,Done or not done')

test('the import asks once about an unknown heading or value, and saves the choice for the agency', async (t) => {
  const {hr, head, auditor, drafted, send} = await desk(t)
  const path = `${await drafted()}/imports/indicators`
  const asking = await send(path, unknown)
  const address = (await answerImportQuestions(hr.client, asking, {งานที่วัด: 'name'})).location ?? ''
  const {apply} = await readAgreementPage(hr, address)
  await answerImportQuestions(hr.client, address, {ลง: 'falling'})
  t.is((await hr.client.post(apply.action, {version: String(apply.form.version)})).status, 409)
  const again = await readAgreementPage(head, await send(path, unknown, head.client))
  t.like(again, {apply: {label: 'นำเข้า 2 แถว'}, reading: {questions: {length: 0}}})
  await postExpectingRedirect(t, head.client, again.discard.action)
  t.is((await head.client.get(again.reading.action)).status, 404)
  await postExpectingRedirect(t, hr.client, apply.action, {version: '2'})
  t.is((await answerImportQuestions(hr.client, asking)).status, 409)
  t.is((await readAgreementPage(head, '/settings/words')).items.length, 2)
  t.deepEqual((await readAgreementPage(auditor, '/settings/words')).items, [])
})

once(
  'import choices made by an official without a role apply only to that file and are not saved for the office',
  async (t) => {
    const {deps, hr, unitId, drafted, send} = await desk(t)
    const officialId = await insertTestOfficial(deps, unitId, {firstName: 'ห้า'})
    const client = hr.client.as((await createTestPerson(deps, {roles: [], officialId})).cookie)
    const path = `${await drafted()}/imports/indicators`
    await (deps.db as Writer).updateTable('agreement').set({officialId}).execute()
    t.notRegex((await client.get(path)).text, /settings\/words/)
    const {location} = await answerImportQuestions(client, await send(path, unknown, client), {งานที่วัด: 'name'})
    await answerImportQuestions(client, location, {ลง: 'falling'})
    t.is((await readAgreementPage({client}, location ?? '')).apply.label, 'นำเข้า 2 แถว')
    t.deepEqual((await readAgreementPage(hr, '/settings/words')).items, [])
  },
)
