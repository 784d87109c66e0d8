import type {Module} from '#core'
import {deadlines} from '#modules/compliance'
import {isSelf} from '../assessment/assessment.ts'
import {readActionsOpenOn} from '../improvement/improvement.store.ts'
import {assessmentsBy, unitsWithProgramme} from '../programme/quality-programme.store.ts'
import {lawNumbers} from '../readiness/params.ts'
import {cycleOf} from './cycle.ts'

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
  const fromOutside = open.filter(({assessmentId}) => external.some(({id}) => id === assessmentId)).length
  const sentences = [
    lastOn ? t('cycle.status.last', {day: lastOn}) : t('cycle.status.none'),
    dueOn && t(dueOn < day ? 'cycle.status.overdue' : 'cycle.status.due', {day: dueOn}),
    completed.length > 0 && t('cycle.status.open', {external: fromOutside, own: open.length - fromOutside}),
  ]
  return [{title: t('cycle.status.title'), text: sentences.filter(Boolean).join(' ')}]
}
