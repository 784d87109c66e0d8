// The page of breaches that ceased to be reported during a year. Unlike the compliance statement, it names the records
// and the users who changed them.
import {canSome, type Deps} from '#core'
import {type PageViewerContext, pageHead} from '#web'
import {isSecretResult} from '../follow-up/record.store.ts'
import {loadUnitNamesById} from '../result-list.store.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import type {ComplianceYear} from '../year.ts'
import {buildComplianceYearCrumbs} from './edition.ts'
import {loadRemovedBreaches} from './left-out.ts'
import {nonSecretResultCondition} from './secrecy.store.ts'
import {buildRemovedBreachRow} from './statement.ts'

/**
 * Builds the page that lists a year's compliance breaches that later disappeared from the results. Oversight officers
 * and auditors also see breaches on non-secret records that they cannot open. For those, the record's name and unit are
 * hidden.
 */
export async function removedBreachesPage(deps: Deps, {ability, lang, t}: PageViewerContext, period: ComplianceYear) {
  const {db} = deps
  const known = await loadRemovedBreaches(deps, db, period, buildVisibleResultsCondition(db, deps, ability))
  const knownIds = new Set(known.map(({row}) => row.id))
  const overseen = canSome(ability, 'read', 'Alert')
    ? await loadRemovedBreaches(deps, db, period, nonSecretResultCondition(db, deps))
    : []
  const units = await loadUnitNamesById(db, [...new Set(known.flatMap(({row}) => row.unitId ?? []))])
  const all = [...known, ...overseen.filter(({row}) => !knownIds.has(row.id))]
  const removed = await Array.fromAsync(all, async ({row, removal}) => {
    const line = buildRemovedBreachRow(removal, lang)
    const isNamed = knownIds.has(row.id) && !(await isSecretResult(deps, row))
    return {
      ...line,
      record: isNamed
        ? [...new Set([row.label, units.get(row.unitId ?? '') ?? row.label])].join(' · ')
        : t('statement.unnamed'),
      cause: row.changedByName ? t('statement.causeBy', {reason: line.cause, name: row.changedByName}) : line.cause,
    }
  })
  return {...pageHead(t('statement.removed'), ...buildComplianceYearCrumbs(period.year, t)), removed}
}
