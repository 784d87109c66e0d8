// The columns of a workbook of the audit universe, for export and import alike.
import type {Column} from '#lib/tables'
import type {AuditableInput} from './auditable.fields.ts'

export type UniverseField = keyof AuditableInput | 'followed'

/**
 * The row limit of an import. A province has a few thousand auditable areas a year, so a larger file is probably the
 * wrong file.
 */
export const maxUniverseImportRows = 20_000

/**
 * The workbook's columns in order. `buildUniverseImportDefinition` adds the accepted values for agencies, types and budget
 * sources.
 */
export const universeColumns: readonly Column<UniverseField>[] = [
  {
    field: 'agencyId',
    heading: 'หน่วยรับตรวจ',
    also: ['หน่วยงาน', 'ส่วนราชการ', /^(?:ชื่อ)?หน่วย(?:งาน)?(?:ที่)?(?:รับตรวจ|รับผิดชอบ|ดำเนินการ)$/, 'ชื่อหน่วยงาน', 'agency'],
    kind: 'term',
    needed: true,
    between: true,
  },
  {
    field: 'kind',
    heading: 'ประเภท',
    also: ['ประเภทกิจกรรม', 'ประเภทงาน', 'kind'],
    kind: 'term',
    needed: true,
    between: true,
  },
  {
    field: 'name',
    heading: 'ชื่อโครงการ/กิจกรรม',
    also: [/^(?:ชื่อ)?(?:แผนงาน|งาน)?โครงการ(?:กิจกรรม)?$/, /^(?:ชื่อ)?กิจกรรม$/, 'ชื่อ', /^เรื่อง(?:ที่ตรวจ(?:สอบ)?)?$/, 'name'],
    kind: 'text',
    needed: true,
    key: true,
  },
  {field: 'budgetSource', heading: 'แหล่งเงิน', also: ['แหล่งงบประมาณ', 'แหล่งงบ', 'source'], kind: 'term'},
  {field: 'budget', heading: 'งบประมาณ (บาท)', also: ['งบประมาณ', 'วงเงิน', 'วงเงินงบประมาณ', 'budget'], kind: 'money'},
  {field: 'disbursed', heading: 'เบิกจ่ายแล้ว (บาท)', also: ['เบิกจ่าย', 'เบิกจ่ายแล้ว', 'ผลการเบิกจ่าย'], kind: 'money'},
  {field: 'contract', heading: 'สัญญา', also: ['เลขที่สัญญา', 'สัญญาเลขที่'], kind: 'text'},
  {field: 'lastAuditedOn', heading: 'ตรวจครั้งล่าสุด', also: [/^(?:วันที่)?ตรวจ(?:สอบ)?(?:ครั้ง)?ล่าสุด$/], kind: 'day'},
  {field: 'openFindings', heading: 'ข้อตรวจพบค้าง', also: ['ข้อตรวจพบที่ยังไม่ยุติ'], kind: 'number', unit: 'ข้อ|เรื่อง|ประเด็น'},
  {field: 'detail', heading: 'รายละเอียด', also: ['หมายเหตุ'], kind: 'lines'},
]

/**
 * An exported column that says how many of an area's open findings are tracked in Mukda. On import, this number is
 * subtracted from the row's total of open findings, because Mukda adds its own findings to the total again.
 */
export const followedUpFindingsColumn: Column<UniverseField> = {
  field: 'followed',
  heading: 'ในจำนวนนี้ติดตามในระบบ',
  also: [],
  kind: 'number',
}
