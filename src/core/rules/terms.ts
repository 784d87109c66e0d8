// The built-in functions ('terms') that a rule's conditions can call, for example to add days to a date or to compute a
// sum. A module can define more functions for its own record types.
import {addDays, addMonths, addWorkingDays, addYears, type Day, workingDayOnOrAfter as rolled} from '#thai'
import {sumDecimals} from './decimal.ts'
import type {RuleFunctionDefinition} from './subject.ts'

/**
 * The day that lies a given period after another, counted as in s.64 of the Administrative Procedure Act (DY-01): the
 * first day is not counted, months end on the same day or the month's last, and the result never moves because of a
 * holiday (DY-02).
 */
const later: RuleFunctionDefinition = {
  gives: 'date',
  params: {
    than: {from: 'fact', type: 'date'},
    days: {from: 'parameter', type: 'int', optional: true},
    workingDays: {from: 'parameter', type: 'int', optional: true},
    months: {from: 'parameter', type: 'int', optional: true},
    years: {from: 'parameter', type: 'int', optional: true},
  },
  exactlyOne: ['days', 'workingDays', 'months', 'years'],
  compute(input, calendar) {
    const than = input.than as Day
    if (input.days !== undefined) return addDays(than, input.days as number)
    if (input.months !== undefined) return addMonths(than, input.months as number)
    if (input.years !== undefined) return addYears(than, input.years as number)
    return addWorkingDays(than, input.workingDays as number, calendar) ?? undefined
  },
}

/** The sum of several numbers, as exact decimals. */
const sum: RuleFunctionDefinition = {
  gives: 'number',
  params: {of: {from: 'facts', type: 'number'}},
  compute: (input) => sumDecimals(input.of as number[]),
}

/** The day before a date, such as the last day before a new period begins. */
const dayBefore: RuleFunctionDefinition = {
  gives: 'date',
  params: {day: {from: 'fact', type: 'date'}},
  compute: ({day}) => addDays(day as Day, -1),
}

/**
 * The date itself if it is a working day, or else the next working day. A person's deadline moves off a holiday in this
 * way (DY-03).
 */
const firstWorkingDay: RuleFunctionDefinition = {
  gives: 'date',
  params: {from: {from: 'fact', type: 'date'}},
  words: {th: '{{from}} หรือวันทำการถัดไปหากตรงกับวันหยุด', en: '{{from}}, or the next working day if that is a holiday'},
  compute: ({from}, calendar) => rolled(from as Day, calendar) ?? undefined,
}

export const builtInRuleFunctions: Readonly<Record<string, RuleFunctionDefinition>> = {
  later,
  dayBefore,
  firstWorkingDay,
  sum,
}
