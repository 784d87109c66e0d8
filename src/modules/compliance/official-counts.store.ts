// Most results are about officials, who are read by unit. So they are counted once for all readers, by the official's unit.
import {type Ability, branchesOf, cached, canOn, type Reader} from '#core'
import {catalogueOf, type LawDeps, shippedCatalogue} from './catalogue.ts'
import type {ResultCount} from './result.ts'
import {fieldsToSee} from './visible-results.store.ts'

/** Of all officials, or of one. */
const countsByUnit = cached(async (db, urgencies: number[] | undefined, id?: string) => {
  const columns = ['subject', 'ruleId', 'ruleResult.unitId', 'outcome', 'missed'] as const
  const rows = await db
    .selectFrom('ruleResult')
    .innerJoin('official', 'official.id', 'ruleResult.subjectId')
    .select(({fn}) => [...columns, 'official.unitId as ownUnitId', fn.countAll().as('count')])
    .where('subject', '=', officialSubject)
    .$if(urgencies !== undefined, (query) => query.where('urgency', 'in', urgencies ?? []))
    .$if(id !== undefined, (query) => query.where('subjectId', '=', id ?? ''))
    .groupBy([...columns, 'official.unitId'])
    .execute()
  return [...Map.groupBy(rows, ({ownUnitId}) => ownUnitId)].map(([unitId, some]) => ({
    unitId,
    counts: some.map(({ownUnitId: _, ...row}): ResultCount => ({...row, count: Number(row.count)})),
  }))
})

export const officialSubject = 'official'

/** Whether a rule's results may be known by somebody who sees these fields. */
function knowsRuleOf(deps: LawDeps) {
  const {rules} = catalogueOf(deps)
  const {needsAll, factsOf} = fieldsToSee(shippedCatalogue(deps))
  return (ruleId: string, sees: (field: string) => boolean): boolean => {
    const rule = rules.get(ruleId)
    return rule !== undefined && factsOf(rule).some(sees) && (!needsAll(rule) || factsOf(rule).every(sees))
  }
}

/** Null for a reader whose officials are not given by their units and ids. */
export async function officialCounts(db: Reader, deps: LawDeps, ability: Ability, urgencies?: number[]) {
  const branches = branchesOf(ability.possibleRulesFor('read', 'Official'))
  if (!branches || branches.some(({field}) => field !== 'unitId' && field !== 'id')) return null
  const valuesOf = (name: string) => branches.find(({field}) => field === name)?.values ?? []
  const sees = (unitId: string, id = '') => canOn(ability, 'read', 'Official', {id, unitId})
  const knows = knowsRuleOf(deps)
  const unitIds = new Set(valuesOf('unitId'))
  const known: ResultCount[] = []
  for (const {unitId, counts} of unitIds.size > 0 ? await countsByUnit(db, urgencies) : []) {
    const inUnit = unitIds.has(unitId) && sees(unitId)
    if (inUnit) known.push(...counts.filter(({ruleId}) => knows(ruleId, inUnit)))
  }
  // of his own file he may know more than of its unit's
  for (const id of valuesOf('id'))
    for (const {unitId, counts} of await countsByUnit(db, urgencies, id))
      known.push(...counts.filter(({ruleId}) => knows(ruleId, sees(unitId, id)) && !knows(ruleId, sees(unitId))))
  return known
}
