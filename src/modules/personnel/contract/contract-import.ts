// The columns of a table of contracts, and which recorded contract each of its rows describes.
import {translator} from '#core'
import {buildAllowedValuesMatcher, type Column, type ImportTableDefinition} from '#lib/tables'
import {listExportedHeadings} from '#services/imports'
import {cleanText, isSameNormalisedText, readThaiDate} from '#thai'
import type {PersonnelEntry} from '../entry/entry.ts'
import {type EntryKind, findEntryKind} from '../entry/entry-kind.ts'
import {officialIdentityColumns} from '../workbook/person-columns.ts'

export const maxContractImportRows = 5000

export const contractKind = findEntryKind('contract') as EntryKind

export const contractFields = ['contractNumber', 'validFrom', 'validTo', 'payGroup', 'insured'] as const

/** A contract as its form submits it. An empty field is ''. */
export type ContractValues = Record<(typeof contractFields)[number], string>

export const toContractValues = ({validFrom, validTo, details}: PersonnelEntry): ContractValues => ({
  contractNumber: String(details.contractNumber ?? ''),
  validFrom: validFrom ?? '',
  validTo: validTo ?? '',
  payGroup: String(details.payGroup ?? ''),
  insured: String(details.insured ?? ''),
})

/** Accepts the options of a contract's field by their labels in the form, and by the words that `also` gives. */
function buildOptionMatcher(field: string, also: (value: string, label: string) => string[]) {
  const options = contractKind.fields.find(({name}) => name === field)?.values ?? []
  return buildAllowedValuesMatcher(
    field,
    options.map((value) => {
      const key = `entry.value.${field}.${value}`
      const label = translator('th')(key)
      return {value, label, also: [...listExportedHeadings(key), ...also(value, label)]}
    }),
  )
}

/** Splits a period such as `1 ต.ค. 2567 - 30 ก.ย. 2571`. A part that is no date stays text, for the form to refuse. */
function splitPeriod(text: string) {
  const period = cleanText(text).replace(/^ตั้งแต่ ?/, '')
  const parts = [/ ?(?:จน)?ถึง ?/, / [-–—] /, /[-–—]/].map((mark) => period.split(mark))
  const [validFrom, validTo] = (parts.find(({length}) => length === 2) ?? []).map((part) => {
    const read = readThaiDate(part)
    return read.ok ? read.day : part
  })
  return validFrom === undefined || validTo === undefined ? null : {validFrom, validTo}
}

const day = '(?:วัน(?:เดือนปี)?|วดป)?(?:ที่)?'
const contract = '(?:ตาม)?(?:สัญญา(?:จ้าง)?|(?:การ)?จ้าง)(?:ปัจจุบัน)?'

export function buildContractImportFormat(): ImportTableDefinition {
  const columns: Column[] = [
    {
      field: 'contractNumber',
      heading: 'เลขที่สัญญา',
      also: [/^(?:เลขที่|เลข|หมายเลข)สัญญา(?:จ้าง)?$|^สัญญา(?:จ้าง)?(?:เลข)?ที่$/, 'contract number'],
      fallback: listExportedHeadings('personnel.contract.head.number'),
      kind: 'text',
      needed: true,
    },
    {
      field: 'validFrom',
      heading: 'วันเริ่มสัญญา',
      also: [new RegExp(`^${day}เริ่ม(?:ต้น)?(?:${contract})?$`), /^(?:จ้าง)?ตั้งแต่(?:วันที่)?$/],
      fallback: listExportedHeadings('personnel.contract.head.from'),
      kind: 'day',
      needed: true,
    },
    {
      field: 'validTo',
      heading: 'วันสิ้นสุดสัญญา',
      also: [new RegExp(`^${day}(?:สิ้นสุด|หมด|ครบ(?:กำหนด)?)(?:${contract})?$`), /^(?:จน)?ถึง(?:วันที่)?$/],
      fallback: listExportedHeadings('personnel.contract.head.to'),
      kind: 'day',
      needed: true,
    },
    {
      field: 'period',
      heading: 'ระยะเวลาจ้าง',
      also: [new RegExp(`^ระยะเวลา(?:${contract})?$`)],
      kind: 'text',
      gives: ['validFrom', 'validTo'],
      split: splitPeriod,
    },
    {
      field: 'payGroup',
      heading: 'กลุ่มตามลักษณะงาน',
      also: ['กลุ่มงานตามลักษณะงาน', 'กลุ่มงาน', 'กลุ่ม', 'pay group'],
      kind: buildOptionMatcher('payGroup', (_, label) => [`กลุ่มงาน${label}`, `กลุ่ม${label}`]),
    },
    {
      field: 'insured',
      heading: 'ประกันสังคม',
      also: ['ผู้ประกันตน', 'สิทธิประกันสังคม', 'social security'],
      kind: buildOptionMatcher('insured', (value) =>
        ['มี', 'เป็น', 'ใช่'].map((word) => (value === 'yes' ? word : `ไม่${word}`)),
      ),
    },
  ]
  return {
    name: 'contracts',
    people: true,
    carriesKeys: true,
    maxRows: maxContractImportRows,
    columns: [...officialIdentityColumns, ...columns],
  }
}

type Written = Partial<ContractValues>

export const hasSameNumber = (row: Written, stored: ContractValues): boolean =>
  isSameNormalisedText(row.contractNumber ?? '', stored.contractNumber)

/** The signs that a row describes a recorded contract, surest first. A number alone is none: a renewal may keep it. */
const signs: ((row: Written, stored: ContractValues) => boolean)[] = [
  (row, stored) => hasSameNumber(row, stored) && row.validFrom === stored.validFrom,
  (row, stored) => hasSameNumber(row, stored) && row.validTo === stored.validTo,
  (row, stored) => row.validFrom === stored.validFrom,
  (row, stored) =>
    hasSameNumber(row, stored) && (row.validFrom ?? '') <= stored.validTo && stored.validFrom <= (row.validTo ?? ''),
]

/** Pairs the rows of one official with that official's recorded contracts. Each contract goes to at most one row. */
export function matchRowsToContracts<Row extends {values: Written}>(
  rows: readonly Row[],
  contracts: readonly PersonnelEntry[],
): Map<Row, PersonnelEntry> {
  const matches = new Map<Row, PersonnelEntry>()
  const free = new Set(contracts)
  for (const isSame of signs)
    for (const row of rows) {
      const found = !matches.has(row) && free.values().find((each) => isSame(row.values, toContractValues(each)))
      if (!found) continue
      matches.set(row, found)
      free.delete(found)
    }
  return matches
}
