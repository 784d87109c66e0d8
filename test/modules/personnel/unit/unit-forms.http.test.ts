import test from 'ava'
import {allUnits} from '#modules/personnel/unit/unit.store.ts'
import {unitImportFormat} from '#modules/personnel/unit/unit-table-form.ts'
import {onceOf} from '../../../support/database.ts'
import {readCleanTable, readSampleSpreadsheet, tableLayouts} from '../../../support/formats/table-forms.ts'
import {
  assertSameAcrossLayouts,
  listImportQuestions,
  replaceTableTexts,
  setUpTableImportOffice,
  workbookWithLayouts,
} from '../../../support/services/sent-tables.ts'

const once = onceOf(test)
const list = '/personnel/units'
const path = `${list}/import`
const control = () => readCleanTable(readSampleSpreadsheet('90-units-control.csv'))

for (const name of [
  '90-units-control.csv',
  '91-units-thai-headings.csv',
  '92-units.xlsx',
  '93-units-thai-kinds.csv',
  '94-units-only-new.csv',
])
  once(`importing the file ${name} adds two agencies to the province`, async (t) => {
    const {deps, upload, id} = await setUpTableImportOffice(t, 'administrator')
    t.is((await upload(path, readSampleSpreadsheet(name))).location, list)
    const units = await allUnits(deps.db)
    const agency = {kind: 'agency', parentId: id('จังหวัดมุกดาหาร'), provinceId: id('จังหวัดมุกดาหาร')}
    t.is(units.length, 53)
    t.like(
      units.filter(({abbreviation}) => abbreviation?.includes('.ทส')),
      [agency, agency],
    )
  })

once('an office name written informally matches the existing unit instead of creating another', async (t) => {
  const {deps, upload} = await setUpTableImportOffice(t, 'administrator')
  const rows = ['สนง.คลังจังหวัดมุกดาหาร', 'สำนักงานคลังจังหวัด'].map((name) => [
    name,
    null,
    'จังหวัดมุกดาหาร',
    null,
    'กระทรวงการคลัง',
    'agency',
  ])
  t.is((await upload(path, workbookWithLayouts({...(await control()), rows}))).location, list)
  t.is((await allUnits(deps.db)).length, 51)
})

once('the example table gives the same units in every layout and combination of layouts', async (t) => {
  const {deps, upload, download} = await setUpTableImportOffice(t, 'administrator')
  const clean = await download(`${path}/example.csv`)
  for (const layout of tableLayouts) {
    // Appends the layout to the names, so that each layout imports a different province.
    const rows = clean.rows.map((cells) => cells.map((cell, at) => (cell && at < 4 ? `${cell} ${layout}` : cell)))
    await upload(path, workbookWithLayouts({...clean, rows}, layout))
    t.is((await allUnits(deps.db)).filter(({name}) => name.endsWith(` ${layout}`)).length, 51, layout)
  }
  await assertSameAcrossLayouts(t, clean, unitImportFormat)
})

test('no unit is added until questions about an unknown heading and unit type are answered, and the answers are remembered', async (t) => {
  const {deps, send, answered} = await setUpTableImportOffice(t, 'administrator')
  const file = workbookWithLayouts(replaceTableTexts(await control(), {parent: 'หน่วยเหนือ', agency: 'ภูมิภาค'}))
  const first = await send(path, file)
  t.deepEqual(listImportQuestions(first), ['หน่วยเหนือ'])
  const second = await answered(first, 'parent')
  t.deepEqual(listImportQuestions(second), ['ภูมิภาค'])
  t.is((await allUnits(deps.db)).length, 51)
  t.is((await answered(second, 'agency')).at, list)
  t.is((await allUnits(deps.db)).length, 53)
  t.is((await send(path, file)).at, list)
})

test('an invalid row is reported with its sheet, and missing columns are reported at the upload field', async (t) => {
  const {upload} = await setUpTableImportOffice(t, 'administrator')
  const {status, text} = await upload(
    path,
    workbookWithLayouts(replaceTableTexts(await control(), {กระทรวงแรงงาน: '#N/A'}), 'sheets'),
  )
  t.is(status, 422)
  t.true(text.includes('แถวที่ 2 “ชุด 2”: ช่องกระทรวง'))
  t.true((await upload(path, Buffer.from('name,kind\nก,province\n'))).text.includes('อยู่ภายใต้, กระทรวง'))
})
