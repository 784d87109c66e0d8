// Rows of leave for tests of the calculations, which need no database.
import type {LeaveKind} from '#modules/personnel/leave/leave.ts'
import type {LeaveTable, LeaveTotalTable} from '#modules/personnel/leave/tables.ts'
import {buildHolidayCalendar} from '#thai'

/** A calendar without holidays, in which every Monday to Friday is a working day. 1 March 2027 is a Monday. */
export const weekdayCalendar = buildHolidayCalendar([], [2025, 2026, 2027])

export const buildTestLeaveRow = (kind: LeaveKind, fromDay: string, toDay: string, more: Partial<LeaveTable> = {}) =>
  ({
    kind,
    fromDay,
    toDay,
    startsAtNoon: 0,
    endsAtNoon: 0,
    state: 'approved',
    birthOn: null,
    recordedAt: '1',
    ...more,
  }) as LeaveTable

export const buildLeaveTotalRow = (halfYearFrom: string, figures: Partial<LeaveTotalTable>) =>
  ({halfYearFrom, vacationHalves: null, recordedAt: '2', ...figures}) as LeaveTotalTable
