// The columns of the personnel workbook.

export type PersonnelWorkbookColumn = {field: PersonnelColumnField; heading: string; required: boolean}

const table = [
  ['nationalId', 'เลขประจำตัวประชาชน', true],
  ['title', 'คำนำหน้า', true],
  ['firstName', 'ชื่อ', true],
  ['surname', 'นามสกุล', true],
  ['birthDate', 'วันเกิด', true],
  ['enteredOn', 'วันบรรจุ', true],
  ['personnelType', 'ประเภทบุคลากร', false],
  ['positionNumber', 'เลขที่ตำแหน่ง', false],
  ['positionTitle', 'ตำแหน่ง', false],
  ['positionType', 'ประเภทตำแหน่ง', false],
  ['positionLevel', 'ระดับ', false],
  ['unit', 'หน่วยงาน', true],
  ['group', 'กลุ่มงาน', false],
  ['salary', 'เงินเดือน', false],
  ['positionSince', 'วันที่ดำรงตำแหน่งปัจจุบัน', false],
  ['education', 'วุฒิการศึกษา', false],
  ['phone', 'โทรศัพท์', false],
  ['email', 'อีเมล', false],
  ['status', 'สถานะ', false],
] as const

export type PersonnelColumnField = (typeof table)[number][0]

/** All columns, in the order of an export. */
export const personnelWorkbookColumns: readonly PersonnelWorkbookColumn[] = table.map(([field, heading, required]) => ({
  field,
  heading,
  required,
}))

const byField = new Map(personnelWorkbookColumns.map((column) => [column.field, column]))

/** The correct heading of a column. */
export const personnelColumnHeading = (field: PersonnelColumnField): string => byField.get(field)!.heading
