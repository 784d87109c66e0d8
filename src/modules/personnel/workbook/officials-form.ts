// Defines the columns for importing an office's personnel workbook: the accepted headings and the type of value in
// each.
import type {Column, ImportTableDefinition} from '#lib/tables'
import {addYears, cleanText, type Day, readTitle} from '#thai'
import {type PersonnelColumnField, personnelWorkbookColumns} from './columns.ts'
import {hasTitleFirstNameAndSurname, splitNameCell, splitTitleAndName} from './name-parts.ts'
import {
  canStaffCategoryHaveLevel,
  officialStatusAllowedValues,
  positionLevelVocabulary,
  positionTypeAllowedValues,
  splitLevelFromPositionTitle,
  staffCategoryAllowedValues,
} from './position-vocabulary.ts'
import type {ImportUnit} from './unit-lookup.ts'
import {buildUnitColumnAllowedValues} from './unit-vocabulary.ts'

/**
 * The fields read from a personnel workbook. `besideName` is not a column, but any text that follows a name in its
 * cell.
 */
export type PersonnelImportField = PersonnelColumnField | 'wholeName' | 'besideName'

const day = '(?:วัน|วันที่|วดป|วันเดือนปี)?(?:ที่)?'

/**
 * Alternative column headings that offices use in tables of people and positions. Headings with an underscore come from
 * DPIS (DX-05).
 */
export const alternativePersonnelHeadings = {
  nationalId: [
    /^(?:หมาย)?(?:เลข|รหัส)?(?:ที่)?(?:บัตร)?(?:ประจำตัว)?(?:บัตร)?(?:ประชาชน|ปชช)$/,
    'เลขบัตร',
    'เลข 13 หลัก',
    /^(?:national|citizen)id|^idcard|^[cp]id$/,
    'per_cardno',
  ],
  title: ['คำนำหน้าชื่อ', 'คำนำหน้านาม', 'คำนำ', 'ยศ/คำนำหน้า', 'คำนำหน้า/ยศ', 'prefix', 'title', 'prename_th', 'pn_name'],
  firstName: ['ชื่อตัว', 'ชื่อจริง', 'first name', 'given name', 'name', 'per_name'],
  surname: ['สกุล', 'ชื่อสกุล', 'last name', 'surname', 'family name', 'per_surname'],
  wholeName: [
    /^(?:ยศ|คำนำหน้า)?ชื่อ(?:ตัว)?(?:และ)?(?:นาม|ชื่อ)?สกุล(?:เลข\S*ประชาชน|(?:ผู้\S*)?ตำแหน่ง)?$/,
    'รายชื่อ',
    /^(?:ชื่อ)?ผู้(?:ครอง|ดำรง)ตำแหน่ง$/,
    'full name',
  ],
  birthDate: [new RegExp(`^${day}เกิด(?:เมื่อ|วันที่)?$`), /^(?:dateofbirth|birth(?:date|day)|dob)$/, 'per_birthdate'],
  enteredOn: [
    new RegExp(`^${day}(?:บรรจุ(?:เมื่อ|แต่งตั้ง|ครั้งแรก)?|(?:บรรจุ|เริ่ม)?(?:เข้า)?รับราชการ)$`),
    new RegExp(`^${day}(?:เริ่ม|เข้า)(?:ปฏิบัติ|ทำ)?งาน$`),
    /^(?:start|hire|entry)date$|^dateofentry$/,
    'per_startdate',
  ],
  personnelType: [
    'ประเภทเจ้าหน้าที่',
    'ประเภทการจ้าง',
    'ประเภทพนักงาน',
    'ประเภทข้าราชการ',
    'ประเภท',
    'personnel type',
    'staff type',
    'employee type',
    'pertype_name',
    'pertype',
  ],
  positionNumber: ['ตำแหน่งเลขที่', 'เลขตำแหน่ง', 'เลขประจำตำแหน่ง', 'เลขที่อัตรา', /^pos(?:ition|t)(?:no|number)$/, 'pos_no'],
  positionTitle: [
    'ชื่อตำแหน่ง',
    /^(?:ชื่อ)?ตำแหน่ง(?:ใน|ทาง)?สายงาน$/,
    'ตำแหน่งปัจจุบัน',
    'ตำแหน่ง ชื่อ',
    /^ตำแหน่ง(?:และ)?ระดับ$/,
    'position',
    'job title',
    'pl_name',
  ],
  positionType: ['ตำแหน่งประเภท', 'ประเภท', 'position type'],
  positionLevel: [
    'ระดับตำแหน่ง',
    'ระดับปัจจุบัน',
    /^ประเภท(?:และ)?ระดับ(?:ตำแหน่ง)?$/,
    'level',
    'levelname_th',
    'per_level_name',
  ],
  unit: [
    'ชื่อหน่วยงาน',
    /^หน่วยงาน(?:ที่|ต้น)?สังกัด$|^สังกัดหน่วยงาน$/,
    'ส่วนราชการ',
    'สังกัด',
    'ต้นสังกัด',
    'สำนัก/กอง',
    'สำนักงาน',
    'office',
    'agency',
    'unit',
    'org_name',
  ],
  group: [/^(?:กลุ่มงาน|กลุ่ม|ฝ่าย)(?:กลุ่ม|ฝ่าย|งาน){0,2}$/, 'group', 'section', 'org_name1'],
  salary: ['เงินเดือนปัจจุบัน', 'อัตราเงินเดือน', /^(?:อัตรา)?เงินเดือน(?:ค่าจ้าง|ค่าตอบแทน)+$/, 'salary', 'per_salary'],
  positionSince: [new RegExp(`^${day}(?:ดำรง|เข้าสู่|เข้ารับ)ตำแหน่ง(?:ปัจจุบัน)?(?:เมื่อ|ตั้งแต่)?$`)],
  education: ['วุฒิการศึกษาสูงสุด', 'วุฒิ', 'คุณวุฒิ', 'การศึกษา', 'ระดับการศึกษา', 'education'],
  phone: [
    /^(?:เบอร์|หมายเลข)?โทร(?:ศัพท์)?(?:(?:ที่)?ติดต่อ(?:ได้)?)?$/,
    /^(?:เบอร์|หมายเลข)?(?:โทรศัพท์)?มือถือ$/,
    'เบอร์ติดต่อ',
    /^(?:tel|(?:tele)?phone|mobile)$/,
  ],
  email: ['อีเมล์', 'อีเมลล์', 'e-mail', 'e-mail address', 'ที่อยู่อีเมล'],
  status: ['สถานะการปฏิบัติงาน', 'สถานะการปฏิบัติราชการ', 'สถานะปัจจุบัน', 'สถานภาพ', 'status', 'per_status'],
} satisfies Record<PersonnelColumnField | 'wholeName', Column['also']>

type Split = NonNullable<Column<PersonnelImportField>['split']>

const splitFirstName: Split = (text, beside) => {
  if (beside('surname') === undefined) return splitNameCell(text, beside('title'))
  if (beside('title')) return null
  const {title, rest} = splitTitleAndName(cleanText(text), undefined)
  return title ? {title, firstName: rest} : null
}

const splitPositionTitle: Split = (text, beside) => {
  const parts = splitLevelFromPositionTitle(text, beside('positionLevel'))
  return parts && canStaffCategoryHaveLevel(beside('personnelType'))
    ? {positionTitle: parts.title, positionLevel: parts.level}
    : null
}

/** The lower end of the plausible age range of people in a workbook. */
const minAge = 15
const maxAge = 75

export function buildPersonnelImportFormat(
  units: readonly ImportUnit[],
  today: Day,
): ImportTableDefinition<PersonnelImportField> {
  const {unit, group} = buildUnitColumnAllowedValues(units)
  const inService: Column<PersonnelImportField>['fits'] = (day, beside) =>
    day <= addYears(today, 1) && day >= addYears(beside('birthDate') ?? addYears(today, -maxAge), minAge)
  const ofCivilServants: Column<PersonnelImportField>['applies'] = ({personnelType}) =>
    canStaffCategoryHaveLevel(personnelType)
  const specs: Record<PersonnelColumnField, Omit<Column<PersonnelImportField>, 'field' | 'heading'>> = {
    nationalId: {kind: 'nationalId', key: true, unique: true},
    title: {kind: 'text', holds: (text) => readTitle(text).ok},
    firstName: {kind: 'text', key: true, split: splitFirstName},
    surname: {kind: 'text', key: true},
    birthDate: {kind: 'day', fits: (day) => day >= addYears(today, -maxAge) && day <= addYears(today, -minAge)},
    enteredOn: {kind: 'day', fits: inService},
    personnelType: {kind: staffCategoryAllowedValues, between: true},
    positionNumber: {kind: 'code'},
    positionTitle: {
      kind: 'term',
      split: splitPositionTitle,
      holds: (text) => /^(?:นัก|เจ้าพนักงาน|เจ้าหน้าที่|นายช่าง)/.test(text),
    },
    positionType: {kind: positionTypeAllowedValues, between: true, applies: ofCivilServants},
    positionLevel: {kind: positionLevelVocabulary, within: 'positionType', applies: ofCivilServants},
    unit: {kind: unit, between: true},
    group: {kind: group, within: 'unit', between: true, holds: (text) => /^(?:กลุ่ม|ฝ่าย)/.test(text)},
    salary: {kind: 'money'},
    positionSince: {kind: 'day', fits: inService},
    education: {kind: 'term'},
    phone: {kind: 'phone'},
    email: {kind: 'email'},
    status: {kind: officialStatusAllowedValues},
  }
  const wholeName: Column<PersonnelImportField> = {
    field: 'wholeName',
    heading: 'ชื่อ-นามสกุล',
    also: ['ชื่อ-สกุล', ...alternativePersonnelHeadings.wholeName],
    kind: 'text',
    key: true,
    gives: ['firstName', 'surname'],
    holds: hasTitleFirstNameAndSurname,
    split: (text, beside) => splitNameCell(text, beside('title')),
  }
  const own = personnelWorkbookColumns.map(({field, heading, required: needed}) => ({
    field,
    heading,
    needed,
    also: alternativePersonnelHeadings[field],
    ...specs[field],
  }))
  return {name: 'officials', people: true, columns: [...own.slice(0, 4), wholeName, ...own.slice(4)]}
}

/**
 * Defines a sheet that only updates existing files, and so needs no column but the national ID. Its title and
 * subheadings supply no values, because a column that the sheet lacks must change nothing.
 */
export function buildPersonnelUpdateFormat(
  units: readonly ImportUnit[],
  today: Day,
): ImportTableDefinition<PersonnelImportField> {
  const {columns, ...form} = buildPersonnelImportFormat(units, today)
  return {
    ...form,
    columns: columns.map((column) => ({
      ...column,
      needed: column.field === 'nationalId',
      between: false,
      kind: typeof column.kind === 'string' ? column.kind : {...column.kind, inTitle: () => []},
      // Without a column of offices, a group stays text until the official's own office is known.
      ...(column.field === 'group' && {applies: ({unit}) => unit !== undefined}),
    })),
  }
}
