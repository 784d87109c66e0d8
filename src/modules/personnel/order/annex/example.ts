// An example workbook for an annex: the headings for this kind of order, and two invented officials to overwrite.
import type {Translate} from '#core'
import {type WrittenCell, writeWorkbook} from '#lib/sheets'
import type {Columns} from '../../workbook/listed.ts'
import type {AnnexField} from './annex.ts'

/** The ids have a valid check digit, but begin with 9, which is never issued. */
const first: Record<AnnexField, WrittenCell> = {
  nationalId: '9-0000-00000-01-2',
  name: 'นางสาวตัวอย่าง หนึ่งเดียว',
  toUnitId: 'ชื่อหน่วยงานใหม่',
  toPositionTitle: 'นักจัดการงานทั่วไป',
  toPositionNumber: '123',
  toPositionType: 'วิชาการ',
  toPositionLevel: 'ชำนาญการ',
  toSalary: 25_470,
  toDepartment: null,
  toRegisterKeeper: null,
  toPayer: null,
  untilOn: '30 ก.ย. 2570',
  contractNumber: '12/2570',
  consent: 'มี',
}
const invented = [
  first,
  {...first, nationalId: null, name: 'นายตัวอย่าง สองท่าน', toPositionNumber: '124', contractNumber: '13/2570'},
]

export function annexExample({headings}: Columns<AnnexField>, t: Translate): Promise<Uint8Array> {
  const fields = Object.keys(headings) as AnnexField[]
  return writeWorkbook({
    sheet: t('annex.name'),
    headings: fields.map((field) => headings[field]),
    widths: fields.map(() => 22),
    rows: invented.map((each) => fields.map((field) => each[field])),
  })
}
