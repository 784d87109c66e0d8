// What the example's district round finds at each district, and how the districts respond.

import {demoFindingCategories} from './engagement-story.ts'
import {districtRoundText as text} from './texts/index.ts'

/** The findings, under the key of the test that finds each. `severity` is an index into the office's levels. */
export const roundFindings = {
  remittance: {severity: 1, category: demoFindingCategories.finance},
  receipts: {severity: 3, category: demoFindingCategories.finance},
  stores: {severity: 2, category: demoFindingCategories.procurement},
}

export type RoundTest = keyof typeof roundFindings

/** One district's part of a finding. `paidBaht` is all that a district pays if it disputes the rest. */
type DistrictFinding = {note: string; baht?: number; paidBaht?: number}

export type RoundDistrict = {
  name: string
  head: string
  /** The start of the numbers of the district's own letters. */
  letterPrefix: string
  findings: Partial<Record<RoundTest, DistrictFinding>>
}

/** The districts in the order of their visits. */
export const roundDistricts: RoundDistrict[] = [
  {
    name: 'ที่ทำการปกครองอำเภอนิคมคำสร้อย',
    head: text.heads.nikhom,
    letterPrefix: 'มห 0218',
    findings: {remittance: {note: text.details.nikhomRemittance, baht: 12_450}},
  },
  {
    name: 'ที่ทำการปกครองอำเภอดงหลวง',
    head: text.heads.dongLuang,
    letterPrefix: 'มห 0418',
    findings: {
      remittance: {note: text.details.dongLuangRemittance, baht: 8320},
      stores: {note: text.details.dongLuangStores, baht: 4860},
    },
  },
  {
    name: 'ที่ทำการปกครองอำเภอคำชะอี',
    head: text.heads.khamchai,
    letterPrefix: 'มห 0518',
    findings: {
      receipts: {note: text.details.khamchaiReceipts},
      stores: {note: text.details.khamchaiStores, baht: 18_720, paidBaht: 4320},
    },
  },
  {
    name: 'ที่ทำการปกครองอำเภอหว้านใหญ่',
    head: text.heads.wanYai,
    letterPrefix: 'มห 0618',
    findings: {remittance: {note: text.details.wanYaiRemittance, baht: 3180}},
  },
  {name: 'ที่ทำการปกครองอำเภอหนองสูง', head: '', letterPrefix: 'มห 0718', findings: {}},
]
