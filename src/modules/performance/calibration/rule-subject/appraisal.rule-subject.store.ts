import {type Reader, type RecordBatchSelector, type RecordedEvent, readBatch} from '#core'

/** Loads a batch of appraisals, with the data of their round that compliance rules need. */
export function loadAppraisalsForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const query = db
    .selectFrom('appraisal')
    .innerJoin('appraisalRound as round', 'round.id', 'appraisal.roundId')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'appraisal.unitId', 'appraisal.onProbation', 'appraisal.score', 'appraisal.grade'])
    .select(['appraisal.resultsWeight', 'appraisal.behaviourWeight', 'appraisal.scoredAt'])
    .select(['round.staffKind', 'round.fiscalYear', 'round.number', 'round.startsOn', 'round.endsOn', 'round.bands'])
    .select(['official.title', 'official.firstName', 'official.surname'])
  return readBatch(query, 'appraisal.id', which)
}

export type AppraisalRuleSubjectRow = Awaited<ReturnType<typeof loadAppraisalsForRuleCheck>>[number]

/** Returns the IDs of the appraisals that these events affect, directly or through their round. */
export async function findAffectedAppraisalIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const of = (subject: string) => [
    ...new Set(events.filter((event) => event.subject === subject).map(({subjectId}) => subjectId)),
  ]
  const rounds = of('AppraisalRound')
  const ofRounds =
    rounds.length === 0 ? [] : await db.selectFrom('appraisal').select('id').where('roundId', 'in', rounds).execute()
  return [...of('Appraisal'), ...ofRounds.map(({id}) => id)]
}
