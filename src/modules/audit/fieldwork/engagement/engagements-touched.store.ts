import type {Reader, Recorded} from '#core'

/**
 * Engagements whose facts change because of events elsewhere: in their papers, their findings or the plan and, until
 * the report has gone up, with the people on the team. One query for each kind of event, and none for kinds that did
 * not occur.
 */
export async function engagementsTouched(db: Reader, events: readonly Recorded[]): Promise<string[]> {
  const of = (...subjects: string[]) => [
    ...new Set(events.filter(({subject}) => subjects.includes(subject)).map(({subjectId}) => subjectId)),
  ]
  const found = await Promise.all([
    ofPapers(db, of('WorkingPaper')),
    ofFindings(db, of('Finding')),
    ofImpairments(db, of('Impairment')),
    ofPlans(db, of('AnnualAuditPlan')),
    ofOfficials(db, of('Official', 'Auditor')),
    // the event does not say which engagements a relative or a unit affects, so all that are under way are checked
    of('AuditorKin', 'Unit').length > 0 ? underWay(db) : [],
  ])
  return [...new Set(found.flat())]
}

async function ofPapers(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('workingPaper').select('engagementId').where('id', 'in', ids).execute()
  return rows.map(({engagementId}) => engagementId)
}

/** Only serious findings matter for the checks. One that was serious before may not be now. */
async function ofFindings(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('finding').select('engagementId').where('id', 'in', ids).execute()
  return rows.flatMap(({engagementId}) => engagementId ?? [])
}

async function ofImpairments(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('impairment').select('engagementId').where('id', 'in', ids).execute()
  return rows.map(({engagementId}) => engagementId)
}

async function ofPlans(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('engagement').select('id').where('planId', 'in', ids).execute()
  return rows.map(({id}) => id)
}

async function ofOfficials(db: Reader, ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const rows = await db
    .selectFrom('engagementMember')
    .innerJoin('engagement', 'engagement.id', 'engagementMember.engagementId')
    .select('engagement.id')
    .distinct()
    .where('engagementMember.officialId', 'in', ids)
    .where('engagement.reportSubmittedOn', 'is', null)
    .where('engagement.state', '<>', 'cancelled')
    .execute()
  return rows.map(({id}) => id)
}

async function underWay(db: Reader): Promise<string[]> {
  const rows = await db
    .selectFrom('engagement')
    .select('id')
    .where('reportSubmittedOn', 'is', null)
    .where('state', '<>', 'cancelled')
    .execute()
  return rows.map(({id}) => id)
}
