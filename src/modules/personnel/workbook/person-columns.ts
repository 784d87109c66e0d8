import type {Column} from '#lib/tables'

/** The import columns that identify the official in each row: national ID and name. */
export const officialIdentityColumns: readonly Column[] = [
  {
    field: 'nationalId',
    heading: 'เลขประจำตัวประชาชน',
    also: [/^(?:หมาย)?เลข(?:ที่)?(?:บัตร)?(?:ประจำตัว)?(?:ประชาชน|ปชช)$/, 'เลขบัตร'],
    kind: 'nationalId',
    key: true,
  },
  {
    field: 'name',
    heading: 'ชื่อ-สกุล',
    also: ['ชื่อ', 'ชื่อ-นามสกุล', 'รายชื่อ', /^(?:ชื่อ)?ผู้รับการประเมิน$/],
    fallback: ['name'],
    kind: 'text',
    key: true,
  },
  {field: 'surname', heading: 'นามสกุล', also: ['สกุล'], kind: 'text', key: true},
]

export const joinImportRowName = ({name, surname}: Partial<Record<string, string>>): string =>
  [name, surname].filter(Boolean).join(' ')
