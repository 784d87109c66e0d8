import type {Translate} from '#core'
import {formatPositionName} from '#modules/personnel'
import {fullName} from '#thai'
import {formatBahtOrNull, formatHundredthsAsDecimal} from '../increase.ts'
import {parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import type {SalaryLineTable} from '../tables.ts'
import type {RoundChanges} from './changes.ts'
import {salaryLinePath} from './round.ts'

const maxShown = 100

type Compared = Pick<SalaryLineTable, 'recorded' | 'answers' | 'verdict' | 'base' | 'ceiling'>

function comparableValues(line: Compared, t: Translate): Record<string, string | number | null> {
  const {score, salary, leaveDays, leaveTimes, lateTimes, unexcusedAbsenceDays, monthsServed, ...more} =
    parseSalaryFactsFromPersonnelFile(line)
  return {
    'column.post': formatPositionName(more),
    movedShort: more.hasMoved ? t('salaryLine.has.yes') : t('salaryLine.has.no'),
    'column.score': score === null ? null : formatHundredthsAsDecimal(score),
    'column.salary': formatBahtOrNull(salary),
    'column.base': formatBahtOrNull(line.base),
    'column.ceiling': formatBahtOrNull(line.ceiling),
    'field.leaveDays': leaveDays,
    'field.leaveTimes': leaveTimes,
    'field.lateTimes': lateTimes,
    'field.unexcusedAbsenceDays': unexcusedAbsenceDays,
    'field.monthsServed': monthsServed,
    'field.verdict': t(`salaryLine.verdict.${line.verdict}`),
  }
}

type Values = Record<string, string | number | null>

/**
 * Formats each changed value as 'label: before → after'. The keys of the values are message keys under `salaryLine`.
 */
export function formatChangedLineValues(before: Values, after: Values, t: Translate): string[] {
  const shown = (value: string | number | null | undefined) => value ?? t('salaryLine.notRecorded')
  return Object.entries(after)
    .filter(([name, value]) => value !== before[name])
    .map(([name, value]) => `${t(`salaryLine.${name}`)}${t('layout.colon')}${shown(before[name])} → ${shown(value)}`)
}

export function describeLineDifferences(before: Compared, after: Compared, t: Translate): string[] {
  const found = formatChangedLineValues(comparableValues(before, t), comparableValues(after, t), t)
  return found.length > 0 ? found : [t('salaryRound.change.other')]
}

export const salaryRoundChangesPage = ({added, changed, gone, count}: RoundChanges, t: Translate) => ({
  count,
  added: added.length,
  items: [
    ...gone.map((line) => ({line, what: [t('salaryRound.change.gone')]})),
    ...changed
      .slice(0, maxShown)
      .map(({line, next}) => ({line, what: describeLineDifferences(line, {...line, ...next}, t)})),
  ]
    .slice(0, maxShown)
    .map(({line, what}) => ({name: fullName(line), href: salaryLinePath(line.id), what})),
  more: Math.max(0, changed.length + gone.length - maxShown),
})
