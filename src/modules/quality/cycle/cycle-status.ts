import type {Module} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import {isSelfAssessment} from '../assessment/assessment.ts'
import {listUnitDuplicateImprovements, readImprovementsOpenOn} from '../improvement/improvement.store.ts'
import type {ImprovementActionTable} from '../improvement/tables.ts'
import {listAssessmentsCompletedByDate, listQualityProgrammeUnits} from '../programme/quality-programme.store.ts'
import {readinessRuleParameters} from '../readiness/params.ts'
import {calculateAssessmentCycle} from './cycle.ts'

type Recommendation = Pick<ImprovementActionTable, 'id' | 'assessmentId' | 'sameAsId'>

/**
 * Counts the open recommendations that came from external assessments. If an external recommendation was marked as a
 * duplicate of an internal one, the internal one is counted in its place.
 */
function countExternal(open: readonly Recommendation[], linked: readonly Recommendation[], externalIds: Set<string>) {
  // `linked` can include recommendations that were marked as duplicates only after the reporting date. They were still
  // open on that date, so do not treat them as duplicates.
  const duplicates = linked.filter(({id}) => !open.some((each) => each.id === id))
  const isExternal = ({id, assessmentId}: Recommendation): boolean =>
    externalIds.has(assessmentId) || duplicates.some((each) => each.sameAsId === id && isExternal(each))
  return open.filter(isExternal).length
}

/** States an audit unit's last external assessment, the next deadline and the number of open recommendations on a day. */
export const describeExternalAssessmentStatus: NonNullable<Module['unitStatus']> = async (
  deps,
  db,
  {unitId, day, t},
) => {
  const unit = (await listQualityProgrammeUnits(db)).find(({id}) => id === unitId)
  if (!unit) return []
  const completed = await listAssessmentsCompletedByDate(db, [unitId], day)
  const external = completed.filter((row) => !isSelfAssessment(row))
  const law = await loadRuleDeadlines(deps, db, {}, {years: readinessRuleParameters.externalYears})
  const lastOn = external.at(-1)?.completedOn ?? null
  const {dueOn} = calculateAssessmentCycle(lastOn, unit.openedOn, law.number('years', day))
  const open = await readImprovementsOpenOn(db, unitId, day)
  const fromOutside = countExternal(
    open,
    await listUnitDuplicateImprovements(db, unitId),
    new Set(external.map(({id}) => id)),
  )
  const sentences = [
    lastOn ? t('cycle.status.last', {day: lastOn}) : t('cycle.status.none'),
    dueOn && t(dueOn < day ? 'cycle.status.overdue' : 'cycle.status.due', {day: dueOn}),
    completed.length > 0 && t('cycle.status.open', {external: fromOutside, own: open.length - fromOutside}),
  ]
  return [{title: t('cycle.status.title'), text: sentences.filter(Boolean).join(' ')}]
}
