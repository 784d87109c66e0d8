import type {Deps} from '#core'
import type {Catalogue} from '#core/rules/engine'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import type {EvaluationRules} from './evaluate-records.ts'
import {buildValidityPeriodsByRule} from './law.ts'
import {loadOfficeParameters} from './office-parameter.store.ts'
import {loadRecordKeepingStartDates} from './records-begin.ts'

/** Loads the office's numbers, holidays and start dates, with which a catalogue's rules are evaluated on a date. */
export async function loadEvaluationRules(
  {db, clock, modules, modulesOff}: Deps,
  catalogue: Catalogue,
  asOf: Day,
): Promise<EvaluationRules> {
  const numbers = await loadOfficeParameters(db)
  const off = await modulesOff(db)
  const inUse = modules.filter(({name}) => !off.includes(name))
  return {
    asOf,
    catalogue,
    numbers,
    calendar: await holidayCalendar(db),
    periods: buildValidityPeriodsByRule([...catalogue.rules.values()], numbers),
    recordsBegin: await loadRecordKeepingStartDates(db, inUse, clock.today()),
  }
}
