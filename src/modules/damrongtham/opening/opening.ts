// The columns and row validation for importing the matters that were open when the office started using Mukda.
import type {z} from 'zod'
import type {Problem} from '#lib'
import {buildAllowedValuesMatcher, type Column} from '#lib/tables'
import type {Day} from '#thai'
import {buildFieldError, optionalChoice, optionalText, optionalThaiDate, requiredText, thaiDate} from '#web/fields'
import {mattersPath, petitionerKinds} from '../matter/matter.ts'
import {translateToThai} from '../notification/notification.ts'
import type {CentreLists} from '../option-lists.ts'
import {buildExternalImportForm, findRowDistrict, importedMatterSchema} from '../outside/outside-form.ts'

export const openMattersImportPath = `${mattersPath}/import`

export const openMatterRowSchema = importedMatterSchema.extend({
  receivedOn: thaiDate(),
  title: requiredText(240),
  address: optionalText(500),
  petitionerKind: optionalChoice(petitionerKinds),
  toldOn: optionalThaiDate(),
  agencyId: optionalText(26),
  outside: optionalText(200),
  letter: optionalText(100),
  sentOn: optionalThaiDate(),
  answeredOn: optionalThaiDate(),
  answer: optionalText(8000),
})
export type OpenMatterRow = z.infer<typeof openMatterRowSchema>

export function buildOpenMatterImportColumns(lists: CentreLists, agencies: Column['kind']): Column[] {
  const kinds = petitionerKinds.map((value) => ({value, label: translateToThai(`matter.petitionerKind.${value}`)}))
  const shared = buildExternalImportForm('', null, lists).columns.filter(
    ({field}) => field !== 'reference' && field !== 'ours',
  )
  return [
    {field: 'reference', heading: 'เลขที่เรื่อง', also: ['เลขที่รับเรื่อง', 'เลขรับ'], kind: 'code'},
    ...shared.map((column) => (['receivedOn', 'title'].includes(column.field) ? {...column, needed: true} : column)),
    {field: 'address', heading: 'ที่อยู่ผู้ร้อง', also: ['ที่อยู่'], kind: 'text'},
    {
      field: 'petitionerKind',
      heading: 'ประเภทผู้ร้อง',
      kind: {...buildAllowedValuesMatcher('centre-petitioner', kinds), inLine: () => []},
    },
    {field: 'toldOn', heading: 'วันที่แจ้งผู้ร้อง', also: ['วันที่ตอบผู้ร้อง'], kind: 'day'},
    {field: 'agencyId', heading: 'หน่วยงานที่ส่งต่อ', also: ['หน่วยงาน', 'หน่วยงานที่รับผิดชอบ'], kind: agencies},
    {field: 'outside', heading: 'หน่วยงานนอกทะเบียน', kind: 'text'},
    {field: 'letter', heading: 'เลขที่หนังสือส่ง', also: ['เลขที่หนังสือ'], kind: 'code'},
    {field: 'sentOn', heading: 'วันที่ส่งต่อ', also: ['วันที่ส่ง', 'ลงวันที่'], kind: 'day'},
    {field: 'answeredOn', heading: 'วันที่รายงานผล', kind: 'day'},
    {field: 'answer', heading: 'ผลที่รายงาน', kind: 'lines'},
  ]
}

/**
 * Checks an imported row for dates out of order, incomplete referral details and a subdistrict outside its district.
 */
export function validateOpenMatterRow(row: OpenMatterRow, lists: CentreLists, today: Day): Problem[] {
  const {receivedOn, agencyId, outside, letter, sentOn, answeredOn, answer} = row
  const together = (group: object, isNeeded = Object.values(group).some(Boolean)) =>
    Object.entries(group).flatMap(([name, value]) => (isNeeded && !value ? buildFieldError(name, 'form.required') : []))
  const days = (['receivedOn', 'toldOn', 'sentOn', 'answeredOn'] as const).flatMap((name) => {
    const day = row[name]
    const earliest = (name === 'answeredOn' && sentOn) || receivedOn
    if (day && day > today) return buildFieldError(name, 'counter.notAfter', {day: today})
    return day && day < earliest ? buildFieldError(name, 'counter.notBefore', {day: earliest}) : []
  })
  return [
    ...days,
    ...together(
      {agencyId: agencyId ?? outside, letter, sentOn},
      [agencyId, outside, letter, sentOn, answeredOn].some(Boolean),
    ),
    ...together({answeredOn, answer}),
    ...(row.subdistrict && !findRowDistrict(row, lists)
      ? [buildFieldError('subdistrict', 'outside.problem.elsewhere')]
      : []),
  ]
}
