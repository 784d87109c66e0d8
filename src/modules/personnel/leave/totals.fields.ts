// An agency's totals of a half-year, as a form and as a workbook.

import {z} from 'zod'
import type {Column, TableForm} from '#lib/tables'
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
  vacationDays: halves(true),
  vacationLeft: halves(true),
}

export type TotalInput = Input<typeof totalFields>

export const endsYear = (halfYearFrom: Day) => monthOf(halfYearFrom) === 4

export const totalValues = (row: LeaveTotalTable) => ({
  ...row,
  leaveDays: daysOf(row.leaveHalves),
  unexcusedDays: daysOf(row.unexcusedHalves),
  vacationDays: daysOf(row.vacationHalves),
  vacationLeft: daysOf(row.vacationLeftHalves),
})

/** Most offices count sick and personal leave apart. A table may give these two in place of their sum. */
export const partsOfTotals = {
  leaveDays: {sickDays: totalFields.leaveDays, personalDays: totalFields.leaveDays},
  leaveTimes: {sickTimes: totalFields.leaveTimes, personalTimes: totalFields.leaveTimes},
}

const days = {kind: 'number', unit: 'วัน(?:ทำการ)?'} as const
const times = {kind: 'number', unit: 'ครั้ง'} as const
const daysHeading = (of: string) => new RegExp(`^(?:รวม)?(?:จำนวน)?(?:วัน(?:ที่)?)?(?:${of})(?:(?:จำนวน)?วัน(?:ทำการ)?)?$`)
const timesHeading = (of: string) => new RegExp(`^(?:รวม)?(?:(?:จำนวน)?ครั้ง(?:ที่)?(?:${of})|(?:${of})(?:จำนวน)?ครั้ง)$`)
const sick = '(?:ลา)?ป่วย'
const personal = '(?:ลา)?กิจ(?:ส่วนตัว)?'
const both = `${sick}(?:และ)?${personal}`

export const partColumns: Column[] = [
  {field: 'sickDays', heading: 'วันลาป่วย', also: [daysHeading(sick)], ...days},
  {field: 'personalDays', heading: 'วันลากิจ', also: [daysHeading(personal)], ...days},
  {field: 'sickTimes', heading: 'จำนวนครั้งที่ลาป่วย', also: [timesHeading(sick)], ...times},
  {field: 'personalTimes', heading: 'จำนวนครั้งที่ลากิจ', also: [timesHeading(personal)], ...times},
]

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
      also: [daysHeading(both), 'วันลาที่นับ'],
      perhaps: /^(รวม|จำนวน)?วันลา$/,
      ...days,
    },
    {field: 'leaveTimes', heading: 'จำนวนครั้งที่ลา', also: [timesHeading(`ลา|${both}`)], ...times},
    ...partColumns,
    {field: 'lateTimes', heading: 'จำนวนครั้งที่มาสาย', also: ['มาสาย', 'สาย', timesHeading('(?:มา)?สาย')], ...times},
    {field: 'unexcusedDays', heading: 'วันขาดราชการ', also: ['ขาดราชการ', 'ขาด'], ...days},
    {field: 'daysAway', heading: 'วันลาศึกษาหรือติดตามคู่สมรส', ...days},
    {field: 'vacationDays', heading: 'วันลาพักผ่อน', also: [daysHeading('(?:ลา)?พักผ่อน')], ...days},
    ...(endsYear(halfYearFrom) ? [{field: 'vacationLeft', heading: 'วันลาพักผ่อนคงเหลือ', ...days}] : []),
  ],
})
