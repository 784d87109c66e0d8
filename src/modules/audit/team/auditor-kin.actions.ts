import type {Action, Work} from '#core'
import {invalidField, notFound} from '#lib'
import type {Day} from '#thai'
import {agencies} from '../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../auditor/auditor.store.ts'
import {kin} from './auditor-kin.store.ts'
import type {relations} from './auditor-kin.ts'

/** @throws Refusal not-found: no auditor this reader may see; forbidden */
async function auditorFor(work: Work, officialId: string, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const row = await visibleAuditor(work.db, work.ability, officialId)
  if (!row) throw notFound()
  work.require(action, 'AuditorKin', {officialId, unitId: row.unitId})
  return row
}

type NewKin = {relation: (typeof relations)[number]; name: string; agencyId: string; post: string | null}

/** Records a relative of an auditor who works at an agency. @throws Refusal invalid at `agencyId` */
export async function recordKin(work: Work, officialId: string, given: NewKin): Promise<void> {
  const {unitId} = await auditorFor(work, officialId, 'keep')
  if (!(await agencies(work.db, work.ability)).some(({id}) => id === given.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await kin.add(work, {officialId, ...given}, 'recorded', {unitId})
}

/** Records the last day on which the relative worked there. @throws Refusal conflict: changed meanwhile */
export async function endKin(
  work: Work,
  officialId: string,
  kinId: string,
  {endedOn, version}: {endedOn: Day; version: number},
): Promise<void> {
  const {unitId} = await auditorFor(work, officialId, 'keep')
  await kin.change(work, await kin.locked(work, kinId, version, {officialId}), {endedOn}, 'ended', {unitId})
}

/**
 * Records in the auditor's history that somebody else looked at his relatives. Looking at one's own is not recorded.
 */
export async function noteKinViewed(work: Work, officialId: string): Promise<void> {
  const row = await auditorFor(work, officialId, 'read')
  work.record({type: 'audit.auditor-kin.viewed', subject: 'Auditor', subjectId: officialId, unitId: row.unitId})
}
