// An agency's totals of a half-year, as a form and as a workbook.

import {z} from 'zod'
import type {TableForm} from '#lib/tables'
import {arabicDigits, type Day, monthOf} from '#thai'
import {field, type Input} from '#web'
import {optionalText} from '#web/fields'
import {personColumns} from '../workbook/person-columns.ts'
import {daysOf} from './half-year.store.ts'
import type {LeaveTotalTable} from './tables.ts'

const mostInHalfYear = 183

/** Typed in days, whole or with a half; its value is in half days. */
const halves = (help = false) =>
  field.custom(
    {kind: 'number', optional: true, ...(help && {help})},
    z
      .preprocess((value) => (typeof value === 'number' ? String(value) : value), optionalText(20))
      .transform((text) => text && arabicDigits(text))
      .refine((text) => text === null || /^\d+(\.[05]0*)?$/.test(text), 'leaveTotal.problem.halves')
      .transform((text) => (text === null ? null : Number(text) * 2))
      .refine((count) => (count ?? 0) <= mostInHalfYear * 2, 'leaveTotal.problem.tooMany'),
  )

export const totalFields = {
  leaveDays: halves(true),
  leaveTimes: field.integer(0, mostInHalfYear, {optional: true}),
  lateTimes: field.integer(0, mostInHalfYear, {optional: true}),
  unexcusedDays: halves(),
  daysAway: field.integer(0, mostInHalfYear, {optional: true, help: true}),
  vacationLeft: halves(true),
}

export type TotalInput = Input<typeof totalFields>

export const endsYear = (halfYearFrom: Day) => monthOf(halfYearFrom) === 4

export const totalValues = (row: LeaveTotalTable) => ({
  ...row,
  leaveDays: daysOf(row.leaveHalves),
  unexcusedDays: daysOf(row.unexcusedHalves),
  vacationLeft: daysOf(row.vacationLeftHalves),
})

export const mostTotals = 5000

/** A bare วันลา may include vacation, which does not count, so it is asked about. */
export const totalsForm = (halfYearFrom: Day): TableForm => ({
  name: 'leave-totals',
  people: true,
  mostRows: mostTotals,
  columns: [
    ...personColumns,
    {
      field: 'leaveDays',
      heading: 'วันลาป่วยและลากิจ',
      also: ['ลาป่วยและลากิจ', 'วันลาที่นับ'],
      perhaps: /^(รวม|จำนวน)?วันลา$/,
      kind: 'number',
    },
    {field: 'leaveTimes', heading: 'จำนวนครั้งที่ลา', also: ['ครั้งที่ลา'], kind: 'number'},
    {field: 'lateTimes', heading: 'จำนวนครั้งที่มาสาย', also: ['มาสาย', 'สาย'], kind: 'number'},
    {field: 'unexcusedDays', heading: 'วันขาดราชการ', also: ['ขาดราชการ', 'ขาด'], kind: 'number'},
    {field: 'daysAway', heading: 'วันลาศึกษาหรือติดตามคู่สมรส', kind: 'number'},
    ...(endsYear(halfYearFrom) ? [{field: 'vacationLeft', heading: 'วันลาพักผ่อนคงเหลือ', kind: 'number'} as const] : []),
  ],
})
