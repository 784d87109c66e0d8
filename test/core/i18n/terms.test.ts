import test from 'ava'
import {translateGlossaryTermsToEnglish} from '#core'
import {readTermTranslations} from '#core/i18n/message-folders.ts'
import {readText} from '#lib'
import {penalties} from '#modules/committee/resolution/penalty.ts'
import {decorationNames} from '#modules/personnel/entry/decorations.ts'
import {personnelTypes} from '#modules/personnel/official/official.ts'
import {officialStatuses} from '#modules/personnel/official/official-status.ts'
import {positionLevels, positionTypes} from '#modules/personnel/position/position-level.ts'
import {knownSettings} from '#services/settings/setting.ts'

const read = (path: string) => readText(new URL(`../../../${path}`, import.meta.url))
const found = (path: string, pattern: RegExp) => [...read(path).matchAll(pattern)].map(([, text]) => text ?? '')
const unitTable = 'src/modules/personnel/unit/units-mukdahan.csv'

const closedLists: Record<string, readonly string[]> = {
  personnelTypes,
  officialStatuses,
  positionTypes,
  positionLevels,
  decorationNames,
  penalties,
  channels: knownSettings['centre.channels'].default,
  topics: knownSettings['centre.topics'].default,
  importances: knownSettings['centre.importances'].default,
  services: knownSettings['centre.services'].default,
  severities: knownSettings['audit.severities'].default,
  findingCategories: knownSettings['audit.findingCategories'].default,
  ratings: knownSettings['audit.ratings'].default,
  units: found(unitTable, /\n([^,]+),/g),
  ministries: found(unitTable, /,([^,a-z]+),[a-z-]+$/gm),
  grades: found('rules/parameters/appraisal-schemes.json', /"grade": "([^"]+)"/g),
  holidays: found('rules/parameters/holidays.json', /"th": "(วัน[^"]+)"/g),
}

test('every stored Thai value from a fixed list has an English translation', (t) => {
  const english = new Map(readTermTranslations())
  for (const [name, members] of Object.entries(closedLists)) {
    t.true(members.length > 2, name)
    t.deepEqual(
      members.filter((thai) => !/[A-Za-z]/.test(english.get(thai) ?? '')),
      [],
      name,
    )
  }
})

test('no term is translated in two places', (t) => {
  const terms = readTermTranslations().map(([thai]) => thai)
  t.deepEqual(
    terms.filter((thai, at) => terms.indexOf(thai) !== at),
    [],
  )
})

test('terms are translated on their own, in sequence, and inside an English sentence', (t) => {
  t.is(translateGlossaryTermsToEnglish('ชำนาญการพิเศษ'), 'Senior professional')
  t.is(translateGlossaryTermsToEnglish('นิติกรชำนาญการ'), 'Legal Officer, Professional')
  t.is(translateGlossaryTermsToEnglish('วิชาการ ปฏิบัติการ/ชำนาญการ'), 'Knowledge worker, Practitioner/Professional')
  t.is(translateGlossaryTermsToEnglish('นายต้น ใจดี · Channel: สายด่วน 1567'), 'นายต้น ใจดี · Channel: Hotline 1567')
})

test('terms inside a person’s name, a Thai sentence or a quotation are not translated', (t) => {
  for (const text of ['นายต้น ดีมาก', 'ถนนหน้าสำนักงานจังหวัด', 'หนี้สิน นอกระบบ', 'Found for “นิติกร”', 'No "นิติกร"'])
    t.is(translateGlossaryTermsToEnglish(text), text)
})

test('a year after a translated term is shown in the Gregorian calendar, and a year in typed English is kept', (t) => {
  t.is(
    translateGlossaryTermsToEnglish('คำรับรองการปฏิบัติราชการ ปีงบประมาณ พ.ศ. 2570'),
    'Performance agreement for FY 2027 (2570)',
  )
  t.is(
    translateGlossaryTermsToEnglish('เลื่อนเงินเดือนข้าราชการ ณ วันที่ 1 ตุลาคม พ.ศ. 2569 · 1 October 2569'),
    'Salary increases as of 1 October 2026 · 1 October 2569',
  )
})
