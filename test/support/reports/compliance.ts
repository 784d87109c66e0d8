import type {Ability, Deps} from '#core'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {isSecretResult} from '#modules/compliance/follow-up/record.store.ts'
import {buildResultViewContext, canSeeRuleValues} from '#modules/compliance/result-view.ts'
import {listRepeatingRuleIds} from '#modules/compliance/rule-subject.ts'
import {buildVisibleResultsCondition} from '#modules/compliance/visible-results.store.ts'
import {isSubunitWithinOffice} from '#modules/personnel/unit/unit.ts'
import {band, dayCount, type ExpectedReports, tally} from './expected.ts'

// No account sees the results of all modules, so the calculations take the rows that this one may see.
const account = 'governor'

async function readResults(deps: Deps, ability: Ability, outcome: 'breached' | 'undecided') {
  const {db} = deps
  const reading = buildResultViewContext(deps, ability, 'th')
  const units = new Map((await db.selectFrom('unit').selectAll().execute()).map((unit) => [unit.id, unit]))
  function findAgency(id: string | null): string | null {
    const unit = units.get(id ?? '')
    return unit?.parentId && isSubunitWithinOffice(unit) ? findAgency(unit.parentId) : id
  }
  const rows = await db
    .selectFrom('ruleResult')
    .selectAll()
    .where('outcome', '=', outcome)
    .where(buildVisibleResultsCondition(db, deps, ability))
    .orderBy('urgency')
    .orderBy('id')
    .execute()
  return rows.map((row) => {
    const rule = currentRuleCatalogue(deps).rules.get(row.ruleId)
    if (!rule) throw new Error(`no rule ${row.ruleId}`)
    return {
      ...row,
      agency: findAgency(row.unitId),
      severity: rule.severity,
      isSeen: canSeeRuleValues(reading, rule, row),
    }
  })
}

/** Reads the breaches of the law. Of the missed rounds of one record's repeating duty, only the most urgent counts. */
async function readBreaches(deps: Deps, ability: Ability) {
  const repeating = listRepeatingRuleIds(deps.modules)
  const breaches = (await readResults(deps, ability, 'breached')).filter(({missed}) => missed === null)
  const duties = Map.groupBy(breaches, ({id, ruleId, subjectId}) =>
    repeating.includes(ruleId) ? `${ruleId} ${subjectId}` : id,
  )
  return [...duties.values()].flatMap((rounds) => rounds.slice(0, 1))
}

/** A duty that was done late, or that has lapsed, has the urgency 0 and a deadline. */
const readOpenBreaches = async (deps: Deps, ability: Ability) =>
  (await readBreaches(deps, ability)).filter(({urgency, dueOn}) => urgency !== 0 || dueOn === null)

export const expectedReports: ExpectedReports = {
  'compliance.reports.byRuleAndAgency': {
    account,
    calculate: async (_db, _today, deps, {ability}) =>
      tally(await readBreaches(deps, ability), ({ruleId, agency}) => [ruleId, agency]),
  },
  'compliance.reports.openByAgency': {
    account,
    calculate: async (_db, _today, deps, {ability}) =>
      tally(await readOpenBreaches(deps, ability), ({agency, severity}) => [agency, severity]),
  },
  'compliance.reports.openByAge': {
    account,
    calculate: async (_db, today, deps, {ability}) =>
      tally(await readOpenBreaches(deps, ability), ({severity, isSeen, since, dueOn}) => [
        severity,
        isSeen
          ? band(Math.max(dayCount(since, today), dayCount(dueOn ?? since, today)), [31, 91, 181, 366])
          : '(hidden)',
      ]),
  },
  'compliance.reports.undecided': {
    account,
    calculate: async (_db, _today, deps, {ability}) =>
      tally(await readResults(deps, ability, 'undecided'), ({ruleId}) => [ruleId]),
  },
  'resultFollowUp.reports.endingSoon': {
    account,
    async calculate(db, today, deps) {
      const exceptions = await db
        .selectFrom('resultException')
        .innerJoin('resultFollowUp', 'resultFollowUp.id', 'followUpId')
        .select(['resultException.id', 'untilOn', 'revokedOn', 'subject', 'subjectId', 'ruleId'])
        .where('state', '=', 'approved')
        .where('approvedOn', '<=', today)
        .where('untilOn', '>=', today)
        .execute()
      const ids: string[] = []
      for (const row of exceptions) {
        const isRevoked = row.revokedOn !== null && row.revokedOn <= today
        if (!isRevoked && dayCount(today, row.untilOn) <= 90 && !(await isSecretResult(deps, row))) ids.push(row.id)
      }
      return ids
    },
  },
}
