// Panels on the page of an external assessment: the assessors, the sample, and an assessor's own notes.
import {can, canSome, translator} from '#core'
import {fact, type PanelLoader} from '#web'
import {assessments} from '../assessment/assessment.store.ts'
import {assessmentSubject, isFromExternalAssessorReport, selfAssessmentKind} from '../assessment/assessment.ts'
import {assessorNotesPath, noteSubject} from '../note/assessor-note.ts'
import {mapSampledEngagementIds} from '../sample/engagement-sample.store.ts'
import {samplePath} from '../sample/engagement-sample.ts'
import {canSeeAssessmentFieldwork} from './assessment-scope.ts'
import {assessorSubject, assessorTeamPath, splitTrimmedLines} from './assessor.ts'
import {readAssessorTeam} from './read-team.ts'
import {listAssessmentAuthors} from './selection.ts'

export const assessorPanels: PanelLoader = async ({db, clock}, {ability, actor}, {subject, id}, lang) => {
  if (subject !== assessmentSubject) return []
  const assessment = await assessments.one(db, ability, id)
  if (!assessment || assessment.kind === selfAssessmentKind || !canSeeAssessmentFieldwork(ability, assessment))
    return []
  if (isFromExternalAssessorReport(assessment) && assessment.dueOn === null) return []
  const t = translator(lang)
  const today = clock.today()
  const knowsTeam = canSome(ability, 'read', assessorSubject)
  const team = knowsTeam ? listAssessmentAuthors(assessment, await readAssessorTeam(db, assessment, today)) : []
  const count = isFromExternalAssessorReport(assessment)
    ? splitTrimmedLines(assessment.assessorNames).length
    : team.length
  const sampled = (await mapSampledEngagementIds(db, [id])).get(id)?.length ?? 0
  const linkFact = (key: string, href: string, note: string | null) =>
    fact(t(`assessor.panel.${key}`), note ?? t('assessor.panel.open'), {href})
  const facts = [
    ...(knowsTeam ? [linkFact('team', assessorTeamPath(id), t('assessor.panel.teamNote', {count}))] : []),
    linkFact('sample', samplePath(id), t('assessor.panel.sampleNote', {count: sampled})),
    ...(can(ability, 'write', noteSubject, {assessmentId: id, accountId: actor.accountId})
      ? [linkFact('notes', assessorNotesPath(id), null)]
      : []),
  ]
  return [{view: 'quality/assessor/_panel', model: {facts, tied: team.some(({ties}) => ties.length > 0)}}]
}
