import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {
  type PersonnelColumnField,
  personnelColumnHeading,
  personnelWorkbookColumns,
} from '#modules/personnel/workbook/columns.ts'

/** A row of a personnel workbook, by the fields of its columns. */
export type PersonnelWorkbookRow = Partial<Record<PersonnelColumnField, ExportCellValue>>

/** The national id of an invented person: it begins with 9 and has a correct check digit. */
export function fakeNationalId(number: number): string {
  const digits = `9${String(number).padStart(11, '0')}`
  let sum = 0
  for (let place = 0; place < 12; place += 1) sum += Number(digits[place]) * (13 - place)
  return digits + String((11 - (sum % 11)) % 10)
}

const letters = 'กขคงจฉชซฌญฎฏฐฑฒณดตถทธนบปผฝพฟภมยรลวศษสหฬอฮ'
const nameOf = (number: number): string =>
  [...String(number)].map((digit) => letters[Number(digit)]).join('') + letters[number % letters.length]

export const treasuryOfficeName = 'สำนักงานคลังจังหวัดมุกดาหาร'

/** Builds a complete row of a personnel workbook. `more` overrides single values. */
export const personnelWorkbookRow = (number: number, more: PersonnelWorkbookRow = {}): PersonnelWorkbookRow => ({
  nationalId: fakeNationalId(number),
  title: 'นาย',
  firstName: `สมชาย${nameOf(number)}`,
  surname: `ใจดี${nameOf(number)}`,
  birthDate: '5 มี.ค. 2531',
  enteredOn: '1/10/2555',
  personnelType: 'ข้าราชการ',
  positionNumber: String(1000 + number),
  positionTitle: 'นักวิชาการเงินและบัญชี',
  positionType: 'วิชาการ',
  positionLevel: 'ชำนาญการ',
  unit: treasuryOfficeName,
  group: null,
  salary: 25_470,
  positionSince: '1 เม.ย. 2565',
  education: 'ปริญญาตรี',
  phone: '042-000-000',
  email: `person${number}@mukdahan.example`,
  status: 'ปฏิบัติราชการ',
  ...more,
})

export const allWorkbookFields: readonly PersonnelColumnField[] = personnelWorkbookColumns.map(({field}) => field)

/** A workbook of these people with only these columns, as bytes. */
export const buildPersonnelWorkbook = (
  people: readonly PersonnelWorkbookRow[],
  fields: readonly PersonnelColumnField[] = allWorkbookFields,
): Promise<Uint8Array> =>
  writeWorkbook({
    sheet: 'บุคลากร',
    headings: fields.map(personnelColumnHeading),
    rows: people.map((one) => fields.map((field) => one[field] ?? null)),
  })

/** Reads the salary in baht from the view model of a personnel file, where it is the last fact about the position. */
export const readShownSalary = ({post}: {post: {value: string | null}[]}): number =>
  Number.parseFloat(String(post.at(-1)?.value).replaceAll(',', ''))
