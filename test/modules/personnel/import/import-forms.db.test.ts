import test, {type ExecutionContext} from 'ava'
import {type ImportOptions, importOfficials} from '#modules/personnel'
import {testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {readSampleSpreadsheet} from '../../../support/formats/table-forms.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'

const expected: Record<string, object> = JSON.parse(readSampleSpreadsheet('expected.json').toString())

async function register(t: ExecutionContext, first: string | null = '00-base.xlsx') {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  const bring = (name: string, options: ImportOptions = {dryRun: true}) =>
    importOfficials(deps, caller, readSampleSpreadsheet(name), {alone: true, ...options})
  if (first) await bring(first, {})
  return {deps, bring}
}

/**
 * The warning expected for each fixture workbook, by its number. Workbooks that are not listed must give no warning.
 */
const remarks: Record<string, RegExp> = {
  '08': /เดือน\/วัน\/ปี/,
  12: /รวมยอด 1 แถว \(แถวที่ 10\)/,
  15: /หัวข้อคั่น 2 แถว/,
  16: /“วันเกิด” ซึ่งถูกซ่อนไว้.*ซ่อนหรือกรองไว้ด้วย 2 แถว/,
  17: /ซ่อนหรือกรองไว้ด้วย 4 แถว/,
  20: /ปีสองหลักเป็น พ.ศ./,
  23: /ตัวเลขเป็นวันที่/,
  30: /เลขกำกับคอลัมน์ 1 แถว/,
  33: /2 แผ่นงานรวมกัน: สนจ., คลังจังหวัด/,
  50: /บันทึกเป็น .xlsx/,
  60: /0011 กับ 11 ในทะเบียนเป็นเลขเดียวกัน/,
  62: /ขีดฆ่าไว้ \(แถวที่ 5\)/,
  63: /อายุ \(ปี\)/,
}
const questions: Record<string, string[]> = {57: ['repeated:nationalId'], 69: ['zero:nationalId']}

test('every variant of the personnel workbook gives the expected counts, warnings and questions', async (t) => {
  const {bring} = await register(t)
  for (const [name, counts] of Object.entries(expected)) {
    const [number = ''] = name.split('-')
    const report = await bring(name)
    t.like(report, counts, name)
    // Ignores namesake warnings, because the fixtures reuse names and birth dates under other national IDs.
    const said = report.warnings.map(({problem}) => problem).filter((text) => !text.includes('วันเกิดตรงกัน'))
    t.regex(said.join(' '), remarks[number] ?? /^$/, name)
    t.deepEqual(
      report.questions.map(({id}) => id),
      questions[number] ?? [],
      name,
    )
  }
})

for (const name of [
  '04-full-name-in-one-column',
  '34-post-and-level-in-one-cell',
  '40-office-with-line-breaks',
  '11-post-number-with-decimal',
])
  test(`importing ${name} stores the same data as the clean workbook`, async (t) => {
    const {deps} = await register(t, `${name}.xlsx`)
    const stored = await deps.db.selectFrom('official').selectAll().execute()
    for (const it of JSON.parse(readSampleSpreadsheet('people.json').toString()))
      t.like(
        stored.find(({surname}) => surname === it.last),
        {
          title: it.title,
          firstName: it.first,
          birthDate: it.born,
          positionNumber: it.no,
          positionTitle: it.post,
          positionType: it.type || null,
          positionLevel: it.level || null,
        },
      )
  })

test('each row with an unsupported staff category is reported once, with a hint that the user need not fix it', async (t) => {
  const {problems} = await (await register(t)).bring('48-other-kinds-of-staff.xlsx')
  t.deepEqual(
    problems.map(({row, hint}) => [row, hint]),
    [7, 8, 9].map((row) => [row, 'ไม่ต้องแก้ไข']),
  )
})

test('answers to import questions choose between duplicate rows and restore a national ID’s leading zero', async (t) => {
  const {bring} = await register(t)
  const twice = (answer: string) =>
    bring('57-person-in-two-offices.xlsx', {dryRun: true, answers: {'repeated:nationalId': answer}})
  t.like(await twice('firstRow'), {read: 8, unchanged: 8})
  t.like(await twice('lastRow'), {read: 8, unchanged: 7, changed: 1})
  const wrong = await twice('both')
  t.like(wrong, {refused: 2, questions: [{rows: 2, choices: ['firstRow', 'lastRow', 'noRow']}]})
  t.regex(wrong.warnings[0]?.problem ?? '', /ไม่ได้ใช้คำตอบ/)
  t.like(await bring('69-id-lost-leading-zero.xlsx', {answers: {'zero:nationalId': 'addZero'}}), {
    created: 1,
    refused: 0,
  })
})
