// Fast counts of the results about officials, which are most results. Access to officials is granted by unit, so the
// results are counted once for each unit and the counts are shared by all users.
import {type SqlBool, sql} from 'kysely'
import {
  type Ability,
  buildFieldPermissionCheck,
  cached,
  preventIndexUse,
  type Reader,
  splitRulesIntoBranches,
} from '#core'
import type {Day} from '#thai'
import {currentRuleCatalogue, loadBuiltInRuleCatalogue, type RuleCatalogueDeps} from './catalogue.ts'
import {buildUrgentResultsSql, type ResultCount, type UrgentResults} from './result.ts'
import {listRuleSubjects} from './rule-subject.ts'
import {resultsStayWithUnit, ruleVisibilityRequirements} from './visible-results.store.ts'

/** A count of results. It has the date on which they were found, if that was asked for. */
type DatedResultCount = ResultCount & {asOf?: Day}

/** Counts the results of all officials, or of the official with `id`, grouped by the official's unit. */
const countsByUnit = cached(async (db, urgentSql: string | undefined, byDate: boolean, id?: string) => {
  const columns = [
    'subject',
    'ruleId',
    'ruleResult.unitId',
    'outcome',
    'missed',
    ...(byDate ? (['asOf'] as const) : []),
  ] as const
  const rows = await db
    .selectFrom('ruleResult')
    .innerJoin('official', 'official.id', 'ruleResult.subjectId')
    .select(({fn}) => [...columns, 'official.unitId as ownUnitId', fn.countAll().as('count')])
    .where(({eb, and}) => {
      const ofOfficials = eb('subject', '=', officialRuleSubjectName)
      if (!urgentSql) return ofOfficials
      // The urgent results of all officials are found faster by their urgency than by their subject.
      const isUrgent = sql.raw<SqlBool>(urgentSql)
      return and(id === undefined ? [isUrgent, preventIndexUse(ofOfficials)] : [preventIndexUse(isUrgent), ofOfficials])
    })
    .$if(id !== undefined, (query) => query.where('subjectId', '=', id ?? ''))
    .groupBy([...columns, 'official.unitId'])
    .execute()
  return [...Map.groupBy(rows, ({ownUnitId}) => ownUnitId)].map(([unitId, some]) => ({
    unitId,
    counts: some.map(({ownUnitId: _, ...row}): DatedResultCount => ({...row, count: Number(row.count)})),
  }))
})

export const officialRuleSubjectName = 'official'

/**
 * Returns a function that decides whether a user may see a compliance rule's results. The user must be able to read at
 * least one of the fields that the rule checks. Some rules require access to all of them.
 */
function createRuleVisibilityCheck(deps: RuleCatalogueDeps) {
  const {rules} = currentRuleCatalogue(deps)
  const {needsAll, factsOf} = ruleVisibilityRequirements(loadBuiltInRuleCatalogue(deps))
  return (ruleId: string, sees: (field: string) => boolean): boolean => {
    const rule = rules.get(ruleId)
    return rule !== undefined && factsOf(rule).some(sees) && (!needsAll(rule) || factsOf(rule).every(sees))
  }
}

/**
 * Counts the results about officials that the user may see. Returns null if the user's access is not defined only by
 * unit IDs and official IDs.
 */
export async function countOfficialResults(
  db: Reader,
  deps: RuleCatalogueDeps,
  ability: Ability,
  urgent?: UrgentResults,
  {byDate = false} = {},
) {
  const branches = splitRulesIntoBranches(ability.possibleRulesFor('read', 'Official'))
  if (!branches || branches.some(({field}) => field !== 'unitId' && field !== 'id')) return null
  const valuesOf = (name: string) => branches.find(({field}) => field === name)?.values ?? []
  const sees = (unitId: string, id = '') => buildFieldPermissionCheck(ability, 'read', 'Official', {id, unitId})
  const urgentSql = urgent && buildUrgentResultsSql(urgent)
  const knows = createRuleVisibilityCheck(deps)
  const unitIds = new Set(valuesOf('unitId'))
  const known: DatedResultCount[] = []
  const officials = listRuleSubjects(deps.modules).find(({subject}) => subject.name === officialRuleSubjectName)
  /** Keeps the counts that the user may see of the officials who are in `ownUnitId` today. */
  function filterByUnit(counts: DatedResultCount[], ownUnitId: string) {
    const inUnit = sees(ownUnitId)
    return counts.filter(({ruleId, unitId}) => {
      if (unitId === null || unitId === ownUnitId || !officials || !resultsStayWithUnit(officials, ruleId))
        return knows(ruleId, inUnit)
      const inResultUnit = sees(unitId)
      return knows(ruleId, (field) => inUnit(field) && inResultUnit(field))
    })
  }
  for (const {unitId, counts} of unitIds.size > 0 ? await countsByUnit(db, urgentSql, byDate) : [])
    if (unitIds.has(unitId)) known.push(...filterByUnit(counts, unitId))
  // A user may see more fields in their own personnel file than in their colleagues' files. Add the counts for the
  // rules whose results they may see only for their own file.
  for (const id of valuesOf('id'))
    for (const {unitId, counts} of await countsByUnit(db, urgentSql, byDate, id)) {
      const counted = filterByUnit(counts, unitId)
      known.push(...counts.filter((count) => knows(count.ruleId, sees(unitId, id)) && !counted.includes(count)))
    }
  return known
}
