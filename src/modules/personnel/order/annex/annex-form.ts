// The annex as offices type it. It shows the old place beside the new one, so a column is read as the new one only
// where its heading says so, or its sender does.
import {type Column, type TableForm, type Vocabulary, vocabularyOf} from '#lib/tables'
import {cleanText} from '#thai'
import {type Columns, mostRows} from '../../workbook/listed.ts'
import {nameAndId} from '../../workbook/name-parts.ts'
import {everydayHeadings as everyday} from '../../workbook/officials-form.ts'
import {levelLabels, levelOffTitle, typeLabels} from '../../workbook/position-words.ts'
import type {Unit} from '../../workbook/unit-lookup.ts'
import {unitVocabularies} from '../../workbook/unit-words.ts'
import type {AnnexField, ReadField} from './annex.ts'

type ColumnSpec = Omit<Column<ReadField>, 'field' | 'heading'>

const office = '(?:หน่วยงาน|ส่วนราชการ|สังกัด)'
const post = '(?:ชื่อ)?ตำแหน่ง(?:ในสายงาน|(?:และ)?ระดับ)?'
const place = `${office}(?:และ)?${post}|${post}(?:และ)?${office}`
const anew = '(?:ใหม่|(?:ที่|หลัง)(?:ได้รับ|ให้|รับ|ไป)?(?:การ)?(?:ย้าย|โอน|เลื่อน|(?:บรรจุและ)?แต่งตั้ง|บรรจุ|ช่วยราชการ)(?:ไป|ใหม่)?)'

/** The heading says that it is the new one, or its group does. Alone it may be either. */
const ofNew = (what: string, ...others: string[]) => ({
  also: [new RegExp(`^(?:${what})${anew}$|^(?:${place}|${post}|${office})?${anew}(?:${what})$`), ...others],
  perhaps: new RegExp(`^(?:${what})$`),
})

const beginsPost = /(?<!\S)(?:นัก|เจ้า|นาย|ผู้|หัวหน้า|พนักงาน|ปลัด(?!กระทรวง)|นิติกร|พยาบาล|เภสัชกร|ทันตแพทย์|วิศวกร)/
const beginsUnit = /(?<!\S)(?:สำนัก|สนง|ที่ทำการ|ที่ว่าการ|กลุ่ม|ฝ่าย|หน่วย|ศูนย์|กอง|กรม|กระทรวง|โรงพยาบาล)/

/** Office and post in either order. A post that no word gives away is the last line. */
function splitPlace(cell: string, unit: Vocabulary) {
  const text = cell
    .split(/[\r\n/]/)
    .map(cleanText)
    .filter(Boolean)
    .join('\n')
  let from = text.search(beginsPost)
  if (from < 0 && typeof unit.read(cleanText(text), '') !== 'string') from = text.lastIndexOf('\n')
  const [title = ''] = from < 0 ? [] : text.slice(from).split(beginsUnit)
  return {toUnitId: text.replace(title, ' '), toPositionTitle: title}
}

const splitTitle: NonNullable<ColumnSpec['split']> = (text, beside) => {
  const parts = levelOffTitle(text, beside('toPositionLevel'))
  return parts && {toPositionTitle: parts.title, toPositionLevel: parts.level}
}

/** `คงเดิม` says what an empty cell does. */
const unlessAsBefore =
  (field: ReadField, split: ColumnSpec['split']): NonNullable<ColumnSpec['split']> =>
  (text, beside) =>
    /^\(?(?:คง|ตาม|เหมือน|เท่า|ตำแหน่ง|สังกัด|เลขที่|อัตรา|ระดับ)*เดิม\)?$/.test(cleanText(text))
      ? {[field]: ''}
      : (split?.(text, beside) ?? null)

const consentLabels = vocabularyOf('consent', [
  {value: 'yes', label: 'มี', also: ['ยินยอม', '✓', '/']},
  {value: 'no', label: 'ไม่มี', also: ['ไม่ยินยอม']},
])

export function annexForm({headings, required}: Columns<AnnexField>, units: readonly Unit[]): TableForm<ReadField> {
  const {unit} = unitVocabularies(units)
  const specs: Record<AnnexField, ColumnSpec> = {
    nationalId: {kind: 'nationalId', key: true, also: everyday.nationalId},
    name: {kind: 'text', key: true, also: [...everyday.wholeName, 'ชื่อ', ...everyday.firstName], split: nameAndId},
    toUnitId: {kind: unit, ...ofNew(office, 'ย้ายไป', 'ไปช่วยราชการที่')},
    toPositionTitle: {kind: 'term', ...ofNew(post), ...('toPositionLevel' in headings && {split: splitTitle})},
    toPositionNumber: {kind: 'code', ...ofNew('เลข(?:ที่)?ตำแหน่ง|(?:ตำแหน่ง)?เลขที่')},
    toPositionType: {kind: typeLabels, ...ofNew('ประเภท(?:ตำแหน่ง)?|ตำแหน่งประเภท')},
    toPositionLevel: {kind: levelLabels, within: 'toPositionType', ...ofNew('(?:ประเภท(?:และ)?)?ระดับ(?:ตำแหน่ง)?')},
    toSalary: {kind: 'money', ...ofNew('(?:อัตรา)?(?:เงินเดือน|ค่าจ้าง|ค่าตอบแทน)(?!ที่.*เลื่อน)', 'ให้ได้รับเงินเดือน')},
    toDepartment: {kind: 'term', ...ofNew('กรม')},
    toRegisterKeeper: {kind: 'term', ...ofNew('ผู้เก็บทะเบียนประวัติ')},
    toPayer: {kind: 'term', ...ofNew('ผู้เบิกจ่าย(?:เงินเดือน)?')},
    untilOn: {kind: 'day', ...ofNew('(?:วัน|วันที่)?สิ้นสุด(?:สัญญา(?:จ้าง)?)?', 'จนถึงวันที่', 'ถึง')},
    contractNumber: {kind: 'code', ...ofNew('เลขที่สัญญา(?:จ้าง)?|สัญญา(?:จ้าง)?เลขที่')},
    consent: {kind: consentLabels, also: ['ความยินยอม', 'การยินยอม']},
  }
  const own = (Object.keys(headings) as AnnexField[]).map((field) => ({
    field,
    heading: headings[field],
    needed: required.includes(field),
    ...specs[field],
    ...(field.startsWith('to') && {split: unlessAsBefore(field, specs[field].split)}),
  }))
  const others: Column<ReadField>[] = [
    {field: 'surname', heading: 'นามสกุล', also: everyday.surname, kind: 'text', key: true},
  ]
  if ('toUnitId' in headings)
    others.push({
      field: 'toPlace',
      heading: 'หน่วยงานและตำแหน่งใหม่',
      ...ofNew(place),
      kind: 'text',
      gives: ['toUnitId', 'toPositionTitle'],
      split: (text) => splitPlace(text, unit),
    })
  return {name: 'annex', people: true, mostRows, columns: [...own.slice(0, 2), ...others, ...own.slice(2)]}
}
