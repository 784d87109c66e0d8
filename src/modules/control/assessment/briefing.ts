import {canSome, type Module} from '#core'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import {assessmentPath, assessmentSubject, controlPath} from '../control.ts'
import {listOverdueControlAssessments} from './assessment.store.ts'

/** Lists the agencies whose internal control assessment (ปค.4 and ปค.5) is overdue, for the Monday briefing. */
export const lateAssessmentBriefing: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'read', assessmentSubject)) return []
  const late = await listOverdueControlAssessments(db, ability, from)
  const agencies = late.map(({id, agency}) => ({agency, count: 1, href: assessmentPath(id)}))
  return [buildOverdueByAgencyBriefing('monday.list.assessments', controlPath, agencies)]
}
