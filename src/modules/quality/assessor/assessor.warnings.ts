import {canSome, type Module, translator} from '#core'
import {findOpenDecision, findVisibleDecision} from '#services/approvals'
import {assessmentById} from '../assessment/assessment.store.ts'
import {assessmentSubject, selfAssessmentKind} from '../assessment/assessment.ts'
import {assessorSubject} from './assessor.ts'
import {readAssessorTeam} from './read-team.ts'
import {listAssessmentAuthors} from './selection.ts'

/**
 * Warns the signer of a report that an assessor is not independent. The warning names neither the assessor nor the
 * conflict of interest.
 */
export const assessorWarnings: NonNullable<Module['recordWarnings']> = async (
  {db, clock},
  {ability},
  record,
  {lang},
) => {
  const assessment = record.subject === assessmentSubject && (await assessmentById(db, record.id))
  if (!assessment || assessment.kind === selfAssessmentKind) return []
  const request = await findOpenDecision(db, assessmentSubject, record.id)
  const readsRequest = request && (await findVisibleDecision(db, ability, request.id))?.readable
  if (!readsRequest && !canSome(ability, 'read', assessorSubject)) return []
  const today = clock.today()
  const team = await readAssessorTeam(db, assessment, today)
  const isTied = listAssessmentAuthors(assessment, team).some(({ties}) => ties.length > 0)
  return isTied ? [{text: translator(lang)('assessor.panel.tied'), isSecret: false}] : []
}
