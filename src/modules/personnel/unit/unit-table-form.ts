// A table of units, in Thai or English: what its columns are called, and what they hold.
import {translator} from '#core'
import {buildAllowedValuesMatcher, type ImportTableDefinition} from '#lib/tables'
import {type UnitKind, unitKinds} from './unit.ts'

/** The columns of a table of units. Each name also serves as the English heading. */
export type UnitImportField = 'name' | 'abbreviation' | 'parent' | 'reports_to' | 'ministry' | 'kind'

const informalKindNames: Record<UnitKind, string[]> = {
  province: [],
  'provincial-office': ['สนจ.'],
  agency: ['ส่วนราชการ', 'ส่วนราชการส่วนภูมิภาค'],
  'district-office': ['อำเภอ', 'ที่ว่าการอำเภอ', 'district'],
  group: ['กลุ่มงาน', 'กลุ่ม', 'ฝ่าย', 'กลุ่มงาน/ฝ่าย', 'section'],
  'audit-unit': ['หน่วยงานตรวจสอบภายใน', 'ตรวจสอบภายใน'],
}

const kindLabels = buildAllowedValuesMatcher(
  'unitKind',
  unitKinds.map((value) => {
    const key = `personnel.unit.kinds.${value}`
    return {value, label: translator('th')(key), also: [translator('en')(key), ...informalKindNames[value]]}
  }),
)

export const unitImportFormat: ImportTableDefinition<UnitImportField> = {
  name: 'units',
  maxRows: 5000,
  columns: [
    {
      field: 'name',
      heading: 'ชื่อหน่วยงาน',
      also: ['name', 'ชื่อส่วนราชการ', 'ชื่อเต็ม', 'หน่วยงาน', 'ส่วนราชการ', 'ชื่อ', 'unit name', 'unit'],
      kind: 'term',
      needed: true,
      key: true,
    },
    {
      field: 'abbreviation',
      heading: 'ชื่อย่อ',
      also: ['abbreviation', 'อักษรย่อ', 'ตัวย่อ', 'คำย่อ', 'ชื่อย่อหน่วยงาน', 'short name'],
      kind: 'term',
      holds: (text) => /^[ก-ฮ]{1,5}\.\S{0,8}$/.test(text),
    },
    {
      field: 'parent',
      heading: 'อยู่ภายใต้',
      also: ['parent', 'ภายใต้', 'หน่วยงานแม่', /^(?:หน่วยงาน)?(?:ที่|ต้น)?สังกัด$/, 'parent unit', 'belongs to'],
      kind: 'term',
      needed: true,
    },
    {
      field: 'reports_to',
      heading: 'ขึ้นตรงต่อ',
      also: ['reports_to', /^(?:หน่วยงานที่)?(?:รายงาน|ขึ้น)(?:ตรง|ต่อ|ตรงต่อ)$/],
      kind: 'term',
      holds: (text) => /^(?:จังหวัด|สำนักงาน)./.test(text),
    },
    {
      field: 'ministry',
      heading: 'กระทรวง',
      also: ['ministry', 'สังกัดกระทรวง', 'กระทรวงต้นสังกัด', 'ชื่อกระทรวง'],
      kind: 'term',
      needed: true,
    },
    {
      field: 'kind',
      heading: 'ประเภทหน่วยงาน',
      also: ['kind', 'ชนิดหน่วยงาน', 'ประเภท', 'ชนิด', 'type'],
      kind: kindLabels,
      needed: true,
    },
  ],
}
