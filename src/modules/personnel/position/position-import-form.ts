// A table of posts as offices keep it: what its columns are called, and what they hold.
import {type Column, isNothing, type TableForm, vocabularyOf} from '#lib/tables'
import {addYears, type Day} from '#thai'
import {mostRows} from '../workbook/listed.ts'
import {everydayHeadings as everyday} from '../workbook/officials-form.ts'
import {kindLabels, levelLabels, mayHaveLevel, titleAndLevel, typeLabels} from '../workbook/position-words.ts'
import type {Unit} from '../workbook/unit-lookup.ts'
import {unitVocabularies} from '../workbook/unit-words.ts'
import {columns, type ImportField, type PostField} from './position-import.ts'
import {readPositionLevel} from './position-level.ts'

type Split = NonNullable<Column<PostField>['split']>

const upTo = /[/,–-]|หรือ|ถึง/

function levelIn(text: string) {
  const read = readPositionLevel(text, null)
  return read.ok ? read.level : null
}

/** `ปก./ชก.` */
const splitRange: Split = (text, beside) => {
  const [levelLow = '', ...higher] = text.split(upTo).filter((each) => each.trim())
  if (higher.length === 0 || levelIn(text) || !isNothing(beside('levelHigh') ?? '')) return null
  return {levelLow, levelHigh: higher.at(-1) ?? ''}
}

/** `นักจัดการงานทั่วไปปฏิบัติการ/ชำนาญการ`. Where the level's own cell says otherwise, the title stays whole. */
const splitTitle: Split = (text, beside) => {
  const [first = '', ...higher] = text.replace(/\)\s*$/, '').split(upTo)
  const parts = titleAndLevel(first)
  if (!parts || !higher.every(levelIn) || !mayHaveLevel(beside('kind'))) return null
  const own = [beside('levelLow'), beside('levelHigh')].flatMap((each = '') => each.split(upTo)).filter(Boolean)
  if (own.length > 0 && !own.some((each) => levelIn(each) === levelIn(parts.level))) return null
  return {title: parts.title, levelLow: [parts.level, ...higher].join('/')}
}

const administered = (value: string, word: string, ...ends: string[]) => ({
  value,
  label: `ส่วน${word}`,
  also: ['', 'ส่วน', 'ราชการส่วน', 'ราชการบริหารส่วน'].flatMap((start) => ['', ...ends].map((end) => start + word + end)),
})
const administrationLabels = vocabularyOf('administration', [
  administered('provincial', 'ภูมิภาค'),
  administered('central', 'กลาง', 'ที่ตั้งอยู่ในจังหวัด', 'ในภูมิภาค'),
])

const column = (field: ImportField, kind: Column['kind'], more: Partial<Column<PostField>>): Column<PostField> => ({
  field,
  heading: columns.headings[field],
  needed: columns.required.includes(field),
  kind,
  ...more,
})

export function positionsForm(units: readonly Unit[], today: Day): TableForm<PostField> {
  const {unit, group} = unitVocabularies(units)
  const applies: Column<PostField>['applies'] = ({kind}) => mayHaveLevel(kind)
  const level = {within: 'positionType', applies} as const
  return {
    name: 'positions',
    mostRows,
    columns: [
      // first, so that an unknown line between the rows is taken for an office
      column('unitId', unit, {also: everyday.unit, between: true}),
      {
        field: 'group',
        heading: 'กลุ่มงาน',
        also: everyday.group,
        kind: group,
        within: 'unitId',
        between: true,
        holds: (text) => /^(?:กลุ่ม|ฝ่าย)/.test(text),
      },
      column('kind', kindLabels, {also: everyday.personnelType, between: true}),
      column('number', 'code', {also: [...everyday.positionNumber, 'เลขที่'], key: true}),
      column('title', 'term', {also: ['ตำแหน่ง', ...everyday.positionTitle, 'สายงาน'], key: true, split: splitTitle}),
      column('positionType', typeLabels, {also: everyday.positionType, between: true, applies}),
      column('levelLow', levelLabels, {
        ...level,
        also: ['ระดับขั้นต่ำ', 'ตั้งแต่ระดับ', 'กรอบระดับ', 'กรอบระดับตำแหน่ง', 'ระดับ', ...everyday.positionLevel],
        holds: (text) => text.split(upTo).some(levelIn),
        split: splitRange,
      }),
      column('levelHigh', levelLabels, {...level, also: ['ระดับขั้นสูง', 'ถึงระดับ']}),
      column('ministry', 'term', {also: ['สังกัดกระทรวง', 'กระทรวงต้นสังกัด', 'ชื่อกระทรวง', 'ministry']}),
      column('department', 'term', {also: ['สังกัดกรม', 'กรมต้นสังกัด', 'ชื่อกรม', 'department']}),
      column('administration', administrationLabels, {also: ['ราชการบริหารส่วน', 'ส่วนกลาง/ภูมิภาค']}),
      column('registerKeeper', 'term', {also: ['หน่วยงานที่เก็บทะเบียนประวัติ']}),
      column('payer', 'term', {also: ['หน่วยเบิกจ่าย', 'หน่วยงานที่เบิกจ่าย', 'ผู้เบิกจ่าย']}),
      column('since', 'day', {
        also: ['วันที่มีผล', 'วันที่กำหนดตำแหน่ง', 'มีผลตั้งแต่วันที่', 'ตั้งแต่วันที่'],
        fits: (day) => day <= today && day >= addYears(today, -50),
      }),
    ],
  }
}
