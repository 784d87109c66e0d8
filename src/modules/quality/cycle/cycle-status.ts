import type {Module} from '#core'
import {deadlines} from '#modules/compliance'
import {isSelf} from '../assessment/assessment.ts'
import {readActionsOpenOn, readLinkedActions} from '../improvement/improvement.store.ts'
import type {ImprovementActionTable} from '../improvement/tables.ts'
import {assessmentsBy, unitsWithProgramme} from '../programme/quality-programme.store.ts'
import {lawNumbers} from '../readiness/params.ts'
import {cycleOf} from './cycle.ts'

type Recommendation = Pick<ImprovementActionTable, 'id' | 'assessmentId' | 'sameAsId'>

/** Counts the open recommendations that an external assessor made, or under which an external recommendation is followed up. */
function countExternal(open: readonly Recommendation[], linked: readonly Recommendation[], externalIds: Set<string>) {
  // A recommendation that was marked as a duplicate only after the reporting date still counts as open in its own
  // right.
  const duplicates = linked.filter(({id}) => !open.some((each) => each.id === id))
  const isExternal = ({id, assessmentId}: Recommendation): boolean =>
    externalIds.has(assessmentId) || duplicates.some((each) => each.sameAsId === id && isExternal(each))
  return open.filter(isExternal).length
}

/** States an audit unit's last external assessment, the next deadline and the number of open recommendations on a day. */
export const describeCycle: NonNullable<Module['unitStatus']> = async (deps, db, {unitId, day, t}) => {
  const unit = (await unitsWithProgramme(db)).find(({id}) => id === unitId)
  if (!unit) return []
  const completed = await assessmentsBy(db, [unitId], day)
  const external = completed.filter((row) => !isSelf(row))
  const law = await deadlines(deps, db, {}, {years: lawNumbers.externalYears})
  const lastOn = external.at(-1)?.completedOn ?? null
  const {dueOn} = cycleOf(lastOn, unit.openedOn, law.number('years', day))
  const open = await readActionsOpenOn(db, unitId, day)
  const fromOutside = countExternal(open, await readLinkedActions(db, unitId), new Set(external.map(({id}) => id)))
  const sentences = [
    lastOn ? t('cycle.status.last', {day: lastOn}) : t('cycle.status.none'),
    dueOn && t(dueOn < day ? 'cycle.status.overdue' : 'cycle.status.due', {day: dueOn}),
    completed.length > 0 && t('cycle.status.open', {external: fromOutside, own: open.length - fromOutside}),
  ]
  return [{title: t('cycle.status.title'), text: sentences.filter(Boolean).join(' ')}]
}
