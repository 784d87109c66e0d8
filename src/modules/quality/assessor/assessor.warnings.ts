import {canSome, type Module, translator} from '#core'
import {knownDecision, openDecision} from '#services/approvals'
import {assessmentById} from '../assessment/assessment.store.ts'
import {assessmentSubject, selfKind} from '../assessment/assessment.ts'
import {assessorSubject} from './assessor.ts'
import {readTeam} from './read-team.ts'
import {listAuthors} from './selection.ts'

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
  if (!assessment || assessment.kind === selfKind) return []
  const request = await openDecision(db, assessmentSubject, record.id)
  const readsRequest = request && (await knownDecision(db, ability, request.id))?.readable
  if (!readsRequest && !canSome(ability, 'read', assessorSubject)) return []
  const today = clock.today()
  const team = await readTeam(db, assessment, today)
  const isTied = listAuthors(assessment, team).some(({ties}) => ties.length > 0)
  return isTied ? [{text: translator(lang)('assessor.panel.tied'), isSecret: false}] : []
}
