// Reads the team of an engagement for its page, with a constant number of queries.

import {type Ability, can, type Deps, type Reader} from '#core'
import {findConflictedPeople} from '#services/interests'
import type {Day} from '#thai'
import {type AuditorRow, visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {loadRoundAgencyIds} from '../agency/engagement-agency.store.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {type EngagementWithRelatedRecords, readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {findResponsibleOfficialId} from '../programme/procedure.ts'
import {listImpairments} from './impairment.store.ts'
import type {Impairment} from './impairment.ts'
import {listTeamMemberships, mapPreparersToOfficials} from './team.store.ts'

export type TeamPageData = {
  engagement: EngagementRow
  file: EngagementWithRelatedRecords
  /** The auditors who can be assigned: those of the unit that the reader may see. */
  auditors: AuditorRow[]
  /** The impairments of the unit's auditors. */
  impairments: Impairment[]
  /** Maps each account that prepared working papers to its official's id. */
  preparers: Map<string, string | null>
  /** Maps each official's id to the date on which that official affirmed their independence. */
  affirmed: Map<string, Day>
}

export async function readTeam(
  db: Reader,
  ability: Ability,
  engagement: EngagementRow,
  today: Day,
): Promise<TeamPageData> {
  const {id, unitId} = engagement
  const inspects = can(ability, 'read', 'AuditUnit', {id: unitId, unitId})
  const auditors = inspects ? (await visibleAuditors(db, ability)).filter((each) => each.unitId === unitId) : []
  const ids = auditors.map((each) => each.id)
  return {
    engagement,
    file: await readEngagementWithRelatedRecords(db, engagement, today),
    auditors,
    impairments: await listImpairments(db, engagement, ids, today),
    preparers: await mapPreparersToOfficials(db, id),
    affirmed: new Map(
      (await listTeamMemberships(db, id)).flatMap((it) => (it.affirmedOn ? [[it.officialId, it.affirmedOn]] : [])),
    ),
  }
}

/**
 * Returns the ids of the auditors for whom other modules record a private interest in the audited agency. This is only
 * a warning; an auditor is barred from the audit only after declaring the interest as an impairment.
 */
export async function findAuditorsWithPossibleConflict(
  deps: Deps,
  engagement: Pick<EngagementRow, 'id' | 'state' | 'agencyId'> & {agencyIds?: readonly string[]},
  auditors: readonly AuditorRow[],
): Promise<Set<string>> {
  if (isEngagementClosedOrCancelled(engagement)) return new Set()
  const people = auditors.map(({id}) => ({id, officialId: id}))
  const agencyIds = engagement.agencyIds ??
    (await loadRoundAgencyIds(deps.db)).get(engagement.id) ?? [engagement.agencyId]
  const found = await Array.fromAsync(agencyIds, (agencyId) => findConflictedPeople(deps, people, {agencyId}))
  return new Set(found.flatMap((ids) => [...ids]))
}

/** The counts of a team member's unfinished procedures, draft working papers and remaining schedule slots. */
export type UnfinishedWorkCounts = {procedures: number; papers: number; slots: number}

export function countMemberUnfinishedWork(
  {file, preparers}: Pick<TeamPageData, 'file' | 'preparers'>,
  officialId: string,
  day: Day,
): UnfinishedWorkCounts {
  const begun = new Set(file.papers.map(({procedureId}) => procedureId))
  return {
    procedures: file.procedures.filter(
      (each) =>
        findResponsibleOfficialId(each, file) === officialId && each.notDoneReason === null && !begun.has(each.id),
    ).length,
    papers: file.papers.filter(
      ({state, preparerId}) => state === 'draft' && (preparers.get(preparerId ?? '') ?? null) === officialId,
    ).length,
    slots: (file.storedSlots ?? file.small.slot).filter(({who, toDay}) => who === officialId && (toDay ?? '') > day)
      .length,
  }
}
