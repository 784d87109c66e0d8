// Finds the impairments that bar an auditor from verifying a finding's correction, as of today and as of the start of
// its audit.

import {can, hasRole, type Reader, type Tx} from '#core'
import {forbidden} from '#lib'
import {findSuccessorUnit} from '#modules/personnel'
import type {Day} from '#thai'
import {type EngagementStart, listEngagementStarts} from '../../fieldwork/engagement/engagement.store.ts'
import {type Impairment, listImpairmentsPerEngagement} from '../../fieldwork/team/impairment.store.ts'
import type {FindingTable} from './tables.ts'

type FindingScope = Pick<FindingTable, 'engagementId' | 'agencyId' | 'unitId'>

/**
 * Lists the impairments that bar an auditor from a finding of an agency or its successor, such as a posting there
 * within a year before today or before the audit began, or an undisclosed impairment declared for the audit.
 */
export async function listBarringImpairments(
  db: Reader,
  finding: FindingScope,
  officialId: string,
  today: Day,
): Promise<Impairment[]> {
  const [bars = []] = await listBarringImpairmentsPerFinding(db, [finding], [officialId], today)
  return bars
}

/** Lists several auditors' barring impairments for each of several findings, in the order of the findings. */
export async function listBarringImpairmentsPerFinding(
  db: Reader,
  findings: readonly FindingScope[],
  officialIds: readonly string[],
  today: Day,
) {
  const agencyIds = [...new Set(findings.map(({agencyId}) => agencyId))]
  const [engagements, successors] = await Promise.all([
    listEngagementStarts(db, [...new Set(findings.flatMap(({engagementId}) => engagementId ?? []))]),
    Promise.all(agencyIds.map((id) => findSuccessorUnit(db, id))),
  ])
  const views = findings.map((finding) =>
    engagementsToCheck(
      finding,
      engagements.find(({id}) => id === finding.engagementId),
      successors[agencyIds.indexOf(finding.agencyId)]?.id,
    ),
  )
  const found = await listImpairmentsPerEngagement(db, views.flat(), officialIds, today)
  return views.map(({length}): Impairment[] => found.splice(0, length).flatMap((all) => all.filter(({bars}) => bars)))
}

/**
 * Builds the engagement variants to check for a finding: for its agency and any successor, each as of today and as of
 * the audit's start.
 */
function engagementsToCheck(
  {agencyId, unitId}: FindingScope,
  engagement: EngagementStart | undefined,
  successorId: string | undefined,
) {
  const of = {id: engagement?.id ?? '', unitId, kind: engagement?.kind ?? 'follow-up'}
  const starts = [null, ...(engagement?.startedOn ? [engagement.startedOn] : [])]
  return [agencyId, ...(successorId ? [successorId] : [])].flatMap((id) =>
    starts.map((startedOn) => ({...of, agencyId: id, startedOn})),
  )
}

/**
 * Checks that no impairment bars the actor from handling a finding or its tort case. The chief audit executive is
 * exempt, because there may be no one else.
 * @throws Refusal forbidden
 */
export async function assertNotBarredFromFinding(
  {db, actor, ability, today}: Pick<Tx, 'actor' | 'ability' | 'today'> & {db: Reader},
  finding: FindingScope,
): Promise<void> {
  if (actor.officialId === null || !hasRole(actor, 'auditor') || can(ability, 'issue', 'Finding', finding)) return
  const [bar] = await listBarringImpairments(db, finding, actor.officialId, today)
  if (bar) throw forbidden('tort.problem.barred', {what: bar.what})
}
