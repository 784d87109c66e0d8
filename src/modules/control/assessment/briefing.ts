import {canSome, type Module} from '#core'
import {lateByAgency} from '#services/briefing'
import {assessmentPath, assessmentSubject, controlPath} from '../control.ts'
import {lateAssessments} from './assessment.store.ts'

/** The agencies that are late with ปค.4 and ปค.5. */
export const briefingNews: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'read', assessmentSubject)) return []
  const late = await lateAssessments(db, ability, from)
  const agencies = late.map(({id, agency}) => ({agency, count: 1, href: assessmentPath(id)}))
  return [lateByAgency('monday.list.assessments', controlPath, agencies)]
}
