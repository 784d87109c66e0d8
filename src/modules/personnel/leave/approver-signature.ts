// Decides who may have signed a paper leave form, and records the signature.
import type {Deps, Tx} from '#core'
import {
  buildSignerCheckContext,
  buildSigningPolicyForOffices,
  identifySigner,
  recordSignature,
  type SignerCheckContext,
  type SigningPolicy,
} from '#services/signatures'
import type {Day} from '#thai'
import {listOfficialIdsAndNames} from '../official/signers.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {getUnitHeadApproverPosition} from './approver.ts'
import {officialLeavePath} from './leave.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {findUnitAtLeaveDecision} from './person.ts'
import type {LeaveTable} from './tables.ts'
import {findLeaveApprovingUnit} from './waiting.ts'

type LeaveWithUnit = Pick<LeaveTable, 'officialId' | 'approver' | 'signedAs'> & {unitId: string}

const levels = ['head', 'above', 'governor', 'department'] as const

/**
 * Returns who may be entered as the signer of a paper leave form: anyone at or above the level of authority in
 * `signedAs`. It does not check whether that level may approve this leave. The compliance rule on delegation does that,
 * and also reports a signer without authority.
 */
export async function loadLeaveSigningAuthority(
  typing: SignerCheckContext,
  {officialId, unitId, approver, signedAs}: LeaveWithUnit,
): Promise<SigningPolicy> {
  const directory = await loadUnitDirectoryOnDate(typing.db)
  const claimed = signedAs === null || signedAs === 'none' ? approver : signedAs
  const unitIds = levels
    .slice(levels.indexOf(claimed))
    .map((approver) => findLeaveApprovingUnit({approver, unitId}, directory))
  const powers = [...new Set(unitIds)]
    .flatMap((id) => directory.get(id ?? '') ?? [])
    .map((unit) => {
      const offices =
        unit.kind === 'province' ? (['governor', 'deputy-governor'] as const) : [getUnitHeadApproverPosition(unit)]
      return buildSigningPolicyForOffices(typing, {offices, unitId: unit.id, matter: 'leave'})
    })
  return {
    holders: async (day) => (await Promise.all(powers.map(({holders}) => holders(day)))).flat(),
    agencyId: powers[0]?.agencyId,
    isOutside: claimed === 'department' && approver === 'department',
    allowsPowerless: signedAs === 'none',
    concerned: await listOfficialIdsAndNames(typing.db, [officialId]),
    about: {subject: 'OfficialLeaveTotal', subjectId: officialId, href: officialLeavePath(officialId)},
  }
}

type StatedSigner = {decidedByName: string; decidedOn: Day}

/**
 * Finds the level of authority that the recorded positions and mandates give the signer of a paper leave form, if it is
 * the approver's or a higher one. A deputy governor has the governor's level only under a mandate.
 */
async function findRecordedSignerLevel(
  typing: SignerCheckContext,
  {approver, unitId}: LeaveWithUnit,
  {decidedByName, decidedOn}: StatedSigner,
) {
  const directory = await loadUnitDirectoryOnDate(typing.db)
  for (const level of levels.slice(levels.indexOf(approver))) {
    const unit = directory.get(findLeaveApprovingUnit({approver: level, unitId}, directory) ?? '')
    if (!unit) continue
    const offices = [getUnitHeadApproverPosition(unit)]
    const power = buildSigningPolicyForOffices(typing, {offices, unitId: unit.id, matter: 'leave'})
    if ((await identifySigner(typing, power, decidedByName, decidedOn)).holder)
      return unit.kind === 'province' ? 'governor' : level
  }
  return null
}

/** Completes the signer of a paper leave form: the name in the records, and the recorded capacity if none is stated. */
export async function completeLeaveSigner(typing: SignerCheckContext, leave: LeaveWithUnit, stated: StatedSigner) {
  const power = await loadLeaveSigningAuthority(typing, leave)
  const {holder} = await identifySigner(typing, power, stated.decidedByName, stated.decidedOn)
  const signedAs = leave.signedAs ?? (await findRecordedSignerLevel(typing, leave, stated))
  return {decidedByName: holder?.name ?? stated.decidedByName, signedAs}
}

type DecidedLeave = LeaveWithUnit &
  Pick<LeaveTable, 'id' | 'fromDay' | 'toDay' | 'decidedOn' | 'decidedByName'> & {cancelFrom?: string | null}

/**
 * Records the approver's signature on a paper leave form. The second person who verifies it sees the dates but not the
 * leave type, which could reveal an illness.
 * @throws Refusal `invalid` at `field`
 */
export async function recordApproverSignature(
  tx: Tx,
  deps: Deps,
  leave: DecidedLeave,
  outcome = 'approve',
  field = 'decidedByName',
) {
  const days = (['fromDay', 'toDay', 'cancelFrom'] as const).flatMap((name) => {
    const day = leave[name]
    return day ? {label: `leave.field.${name}`, value: {key: 'paperComparison.day', values: {day}}} : []
  })
  const facts = [...days, {label: 'leave.field.outcome', value: {key: `leave.outcome.${outcome}`}}]
  const unitId = findUnitAtLeaveDecision(
    (await loadOfficialLeaveProfiles(tx.db, [leave.officialId])).get(leave.officialId)!,
    leave.decidedOn,
  )
  const power = {...(await loadLeaveSigningAuthority(buildSignerCheckContext(tx, deps), {...leave, unitId})), facts}
  // Set `partId` if the decision is about cancelling the leave. Its signature is then stored separately from the one on
  // the original request.
  const on = {subjectId: leave.id, unitId: leave.unitId, partId: leave.cancelFrom ? leave.id : null}
  const paper = {doneOn: leave.decidedOn ?? tx.today, signer: leave.decidedByName, paperNumber: null}
  await recordSignature(tx, deps, 'leave-decided', on, paper, {power, field})
}
