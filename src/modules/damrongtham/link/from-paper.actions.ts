// Records referral letters that were sent to an agency before their matter was entered in Mukda.
import {can, type Deps, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {readSetting} from '#services/settings'
import {recordSignature, type SignatureHandler} from '#services/signatures'
import type {Day} from '#thai'
import {matterNumber} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {translateToThai} from '../notification/notification.ts'
import {loadReferralDeadlines} from './clock.ts'
import {describeReferralCorrectionEffects} from './consequences.ts'
import {recomputeReferral} from './entry.actions.ts'
import {isExemptFromGovernorOrders, loadAgencyHeadTitle} from './letter.ts'
import {referralById, referralEntity} from './link.store.ts'
import {referralSubject} from './link.ts'
import {addReferralEntry, lockReferral, refreshMatterState} from './lock.ts'
import {buildSentReferralColumns} from './progress.ts'
import type {ReferralTable} from './tables.ts'

type ImportedLetter = Pick<ReferralTable, 'agencyId' | 'agencyName'> & {sentOn: Day; letter: string}

/**
 * Records a referral that was sent on paper. The matter's text is not copied, because the agency can read the referral
 * and no one has checked that text for names.
 * @returns the referral's ID
 */
export async function recordImportedReferral(
  tx: Tx,
  deps: Deps,
  matter: MatterTable,
  earlier: ImportedLetter,
): Promise<string> {
  const {id: matterId, unitId} = matter
  const {agencyId, agencyName, sentOn, letter} = earlier
  const addressee = agencyId ? await loadAgencyHeadTitle(deps, tx.db, agencyId) : agencyName
  const exempt = Number(
    isExemptFromGovernorOrders(await readSetting(tx.db, 'centre.askedOnly', tx.today), `${agencyName} ${addressee}`),
  )
  const row = {
    ...earlier,
    ...buildSentReferralColumns(sentOn, await loadReferralDeadlines(deps, tx.db)),
    // Mukda does not know which reminders were already sent to the agency on paper. The wait until the next reminder
    // therefore starts today.
    lastNewsOn: tx.today,
    ...{unitId, matterId, originId: matterId, readyOn: matter.receivedOn, addressee, exempt, asked: exempt},
    ...{past: 0, hidden: 0, reminders: 0},
    title: translateToThai('matter.title', {number: matterNumber(matter)}),
    what: translateToThai('openMatters.seeLetter'),
    soFar: 'not-yet',
    informant: 'blank',
  } as const
  const subjectId = await referralEntity.add(tx, 'edit', row, 'sent')
  await recordSignature(
    tx,
    deps,
    'link-sent',
    {subjectId, unitId},
    {doneOn: sentOn, paperNumber: letter, signer: null, scans: []},
  )
  await refreshMatterState(tx, matterId)
  return subjectId
}

export const referralSentOnPaperHandler: SignatureHandler = {
  label: 'openMatters.sent',
  subject: referralSubject,
  async mayKeep(db, ability, {subjectId}) {
    const link = await referralById(db, subjectId)
    return link !== undefined && can(ability, 'edit', referralSubject, link)
  },
  async correct(tx, {subjectId}, {doneOn, paperNumber}, deps) {
    const {link} = await lockReferral(tx, subjectId)
    if (paperNumber === null) throw invalidField('paperNumber', 'form.required')
    await referralEntity.change(tx, link, {sentOn: doneOn, letter: paperNumber}, 'letter-corrected')
    await recomputeReferral(tx, deps, link.id)
  },
  async withdraw(tx, {subjectId}, reason) {
    const {link} = await lockReferral(tx, subjectId)
    if (link.receivedOn !== null) throw conflict('centreCorrection.problem.hasEntries')
    const unsent = {state: 'ended', sentOn: null, letter: null, countsFrom: null, dueOn: null} as const
    await addReferralEntry(tx, link, {kind: 'ended', words: reason}, unsent)
    await refreshMatterState(tx, link.matterId)
  },
  follows: (db, {subjectId}, t) => describeReferralCorrectionEffects(db, subjectId, true, t),
}
