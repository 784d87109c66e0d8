// The page of breaches that ceased to be reported during a year. Unlike the compliance statement, it names the records
// and the users who changed them.
import {canSome, type Deps} from '#core'
import {type PageReader, pageHead} from '#web'
import {isSecretResult} from '../follow-up/record.store.ts'
import {unitNames} from '../result-list.store.ts'
import {visibleResults} from '../visible-results.store.ts'
import type {ComplianceYear} from '../year.ts'
import {crumbsOfYear} from './edition.ts'
import {readRemovals} from './left-out.ts'
import {nonSecretResultCondition} from './secrecy.store.ts'
import {removalLine} from './statement.ts'

/**
 * Builds the page of a year's removed breaches. Oversight officers and auditors also see non-secret breaches outside
 * their access, without the record or unit.
 */
export async function removedBreachesPage(deps: Deps, {ability, lang, t}: PageReader, period: ComplianceYear) {
  const {db} = deps
  const known = await readRemovals(deps, db, period, visibleResults(db, deps, ability))
  const knownIds = new Set(known.map(({row}) => row.id))
  const overseen = canSome(ability, 'read', 'Alert')
    ? await readRemovals(deps, db, period, nonSecretResultCondition(db, deps))
    : []
  const units = await unitNames(db, [...new Set(known.flatMap(({row}) => row.unitId ?? []))])
  const all = [...known, ...overseen.filter(({row}) => !knownIds.has(row.id))]
  const removed = await Array.fromAsync(all, async ({row, removal}) => {
    const line = removalLine(removal, lang)
    const isNamed = knownIds.has(row.id) && !(await isSecretResult(deps, row))
    return {
      ...line,
      record: isNamed ? [...new Set([row.label, units.get(row.unitId ?? '') ?? row.label])].join(' · ') : line.record,
      cause: row.changedByName ? t('statement.causeBy', {reason: line.cause, name: row.changedByName}) : line.cause,
    }
  })
  return {...pageHead(t('statement.removed'), ...crumbsOfYear(period.year, t)), removed}
}
