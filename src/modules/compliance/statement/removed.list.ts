// The list of breaches that ceased to be reported during a year. Unlike the compliance statement, it names the records
// and the users who changed them.
import {canSome} from '#core'
import {defineList, type ListRequest} from '#services/lists'
import {isSecretResult} from '../follow-up/record.store.ts'
import {loadUnitNamesById} from '../result-list.store.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import type {ComplianceYear} from '../year.ts'
import {buildComplianceYearCrumbs} from './edition.ts'
import {requireComplianceYear} from './figures.ts'
import {loadRemovedBreaches} from './left-out.ts'
import {nonSecretResultCondition} from './secrecy.store.ts'
import {buildRemovedBreachRow} from './statement.ts'

/**
 * Lists a year's compliance breaches that later disappeared from the results. Oversight officers
 * and auditors also see breaches on non-secret records that they cannot open. For those, the record's name and unit are
 * hidden.
 */
async function listRemovedBreaches({deps, ability, lang, t}: ListRequest, period: ComplianceYear) {
  const {db} = deps
  const known = await loadRemovedBreaches(deps, db, period, buildVisibleResultsCondition(db, deps, ability))
  const knownIds = new Set(known.map(({row}) => row.id))
  const overseen = canSome(ability, 'read', 'Alert')
    ? await loadRemovedBreaches(deps, db, period, nonSecretResultCondition(db, deps))
    : []
  const units = await loadUnitNamesById(db, [...new Set(known.flatMap(({row}) => row.unitId ?? []))])
  const all = [...known, ...overseen.filter(({row}) => !knownIds.has(row.id))]
  return Array.fromAsync(all, async ({row, removal}) => {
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
}

export const removedBreachList = defineList<Awaited<ReturnType<typeof listRemovedBreaches>>[number], ComplianceYear>({
  path: '/compliance/years/:year/removed',
  title: 'statement.removed',
  allows: () => true,
  load: (ctx, deps) => requireComplianceYear(deps, deps.db, ctx.params.year),
  isGrouped: false,
  exports: false,
  open(request, period) {
    const {t} = request
    return {
      columns: [
        {name: 'rule', label: t('statement.column.rule'), value: (row) => row.rule},
        {name: 'record', label: t('statement.column.record'), value: (row) => row.record, sortOnly: true},
        {name: 'removedOn', label: t('statement.column.removedOn'), kind: 'day', value: (row) => row.removedOn},
        {name: 'cause', label: t('statement.column.cause'), value: (row) => row.cause, sortOnly: true},
      ],
      readAll: () => listRemovedBreaches(request, period),
      page: () => ({
        above: buildComplianceYearCrumbs(period.year, t),
        lead: `${t('statement.removedLead')} ${t('statement.removedNote')}`,
        empty: {why: t('statement.none')},
      }),
    }
  },
})
