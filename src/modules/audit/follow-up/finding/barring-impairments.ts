// Finds the conflicts of interest (impairments) that prevent an auditor from verifying that a finding was corrected.
// They are checked both as of today and as of the start of the audit.

import {type Caller, can, type Deps, hasRole, type Reader} from '#core'
import {forbidden, type Refusal} from '#lib'
import {findSuccessorUnit} from '#modules/personnel'
import type {Day} from '#thai'
import {type EngagementStart, listEngagementStartDates} from '../../fieldwork/engagement/engagement.store.ts'
import {type Impairment, listImpairmentsPerEngagement} from '../../fieldwork/team/impairment.store.ts'
import type {ActingContext} from '../../fieldwork/team/unimpaired.ts'
import type {FindingTable} from './tables.ts'

type FindingScope = Pick<FindingTable, 'engagementId' | 'agencyId' | 'unitId'>

/**
 * Lists the impairments of independence that prevent an auditor from handling a finding. Both the finding's agency and
 * any agency that it merged into are checked. Examples are having worked there within the year before today or before
 * the audit began, and a declared impairment that has not been disclosed to the governor.
 */
export async function listDisqualifyingAuditorImpairments(
  db: Reader,
  finding: FindingScope,
  officialId: string,
  today: Day,
): Promise<Impairment[]> {
  const [bars = []] = await listBarringImpairmentsPerFinding(db, [finding], [officialId], today)
  return bars
}

/**
 * For each finding, lists the conflicts of interest (impairments) that forbid any of the given auditors to work on it.
 * The result has the same order as `findings`.
 */
export async function listBarringImpairmentsPerFinding(
  db: Reader,
  findings: readonly FindingScope[],
  officialIds: readonly string[],
  today: Day,
) {
  const agencyIds = [...new Set(findings.map(({agencyId}) => agencyId))]
  const [engagements, successors] = await Promise.all([
    listEngagementStartDates(db, [...new Set(findings.flatMap(({engagementId}) => engagementId ?? []))]),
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
 * Builds dummy engagements for checking an auditor's independence from a finding, because that check accepts only
 * engagements. They cover the finding's agency and any agency that it has merged into. Each agency is checked as of
 * today, and as of the audit's start date.
 */
function engagementsToCheck(
  {agencyId, unitId}: FindingScope,
  engagement: EngagementStart | undefined,
  successorId: string | undefined,
) {
  const of = {id: engagement?.id ?? '', unitId, kind: engagement?.kind ?? 'follow-up'}
  const starts = [null, ...(engagement?.startedOn ? [engagement.startedOn] : [])]
  return [agencyId, ...(successorId ? [successorId] : [])].flatMap((id) =>
    starts.map((startedOn) => ({...of, agencyId: id, agencyIds: [id], startedOn})),
  )
}

/**
 * Checks that no impairment bars the actor from handling a finding or its tort case. The chief audit executive is
 * exempt, because there may be no one else.
 * @throws Refusal forbidden
 */
export async function assertNotBarredFromFinding(context: ActingContext, finding: FindingScope): Promise<void> {
  const [refusal] = (await loadFindingBars(context, [{...finding, id: ''}])).values()
  if (refusal) throw refusal
}

/** Loads the refusal for each of the findings that an impairment bars the actor from handling, by the finding's ID. */
export async function loadFindingBars(
  {db, actor, ability, today}: ActingContext,
  findings: readonly (FindingScope & {id: string})[],
): Promise<Map<string, Refusal>> {
  const checked = findings.filter((finding) => mayBeBarred({actor, ability}, finding))
  if (checked.length === 0) return new Map()
  const bars = await listBarringImpairmentsPerFinding(db, checked, [actor.officialId ?? ''], today)
  return new Map(
    checked.flatMap(({id}, at) => {
      const bar = bars[at]?.[0]
      return bar ? [[id, forbidden('tort.problem.barred', {what: bar.what})]] : []
    }),
  )
}

/** Lists the findings that the caller may not handle, because `assertNotBarredFromFinding` refuses them. */
export const listBarredFindingIds = async (
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {actor, ability}: Caller,
  findings: readonly (FindingScope & {id: string})[],
): Promise<Set<string>> => new Set((await loadFindingBars({db, actor, ability, today: clock.today()}, findings)).keys())

const mayBeBarred = ({actor, ability}: Pick<Caller, 'actor' | 'ability'>, finding: FindingScope): boolean =>
  actor.officialId !== null && hasRole(actor, 'auditor') && !can(ability, 'issue', 'Finding', finding)
