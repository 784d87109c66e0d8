import type {Office} from '#core'
import {
  type ApprovalKind,
  type ApprovalRouteTemplate,
  listRecordDecisions,
  parseNamesAtSubmission,
} from '#services/approvals'
import {applyWording, fillRestrictedPassagesInModel, redactModelPassages} from '#services/documents'
import {listMatterAccessExclusions, listMatterParties} from '../concern/concern.store.ts'
import {listAccountsAllowedToOpenScans} from '../letters/authorship.ts'
import {matterNumber} from '../matter/matter.ts'
import {loadReferralDeadlines} from './clock.ts'
import {hasRevealedInformant, loadInformantDetails} from './informant.ts'
import {applyReferralLetterDecision, resubmitReferralLetter} from './letter.actions.ts'
import {
  calculateDraftCode,
  drawLetter,
  letterWordingId,
  referralLetterTemplate,
  requireReferralLetterEditor,
} from './letter.paper.ts'
import {buildReferralMemorandumBody} from './letter.wording.ts'
import {loadReferralOriginalMatter, referralById, referralEntity} from './link.store.ts'
import {referralDocumentType, referralPath, referralPlaceholderValues, referralSubject} from './link.ts'
import {referralRemarksPolicy} from './remarks.ts'

const routeTo = (office: Office): ApprovalRouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

/**
 * The approval type for referral letters. A request stores only a hash of its letter (the draft code), not the content.
 * Approvers can read the request forever, but must lose access to the content if the matter is handed over to HR. The
 * subject, addressee and text are therefore shown only to users who may still read the letter. They are never shown for
 * a confidential letter, because the request's memorandum is not marked confidential.
 * `index.ts` adds `printed`.
 */
export const referralApprovalKind: ApprovalKind = {
  label: 'link.one',
  subject: referralSubject,
  routes: [routeTo('head-of-office'), routeTo('deputy-governor'), routeTo('governor')],
  href: referralPath,
  async draw(db, id, frozen) {
    const link = await referralById(db, id)
    if (!link) return null
    const reference = matterNumber(await loadReferralOriginalMatter(db, link))
    const isSecret = (await listMatterAccessExclusions(db, link.matterId)).length > 0
    const letterWording = frozen ? frozen.letterWording : await letterWordingId(db, link)
    // Choose how the memorandum's last sentence describes the letter to be signed. Approval requests submitted before
    // letters had editable wording lack `letterWording`, and keep the old phrases.
    const [secret, ordinary] = letterWording === undefined ? ['หนังสือ', 'หนังสือแทนผู้ว่าราชการจังหวัด'] : ['หนังสือลับ', 'หนังสือ']
    const mark = calculateDraftCode(link, letterWording)
    const draftCode = frozen ? frozen.draftCode : mark
    return {
      ...buildReferralMemorandumBody(
        link.unitId,
        {reference, mark, toSign: isSecret ? secret : ordinary},
        draftCode === undefined,
      ),
      unitId: link.unitId,
      unitName: 'กลุ่มงานศูนย์ดำรงธรรมจังหวัด',
      title: `หนังสือส่งต่อของศูนย์ดำรงธรรม เรื่องที่ ${reference}`,
      amount: null,
      ...(letterWording !== undefined && {names: {letterWording, ...(draftCode !== undefined && {draftCode})}}),
    }
  },
  requireAuthor: requireReferralLetterEditor,
  async particulars(db, ability, {id, subjectId}) {
    const link = await referralEntity.one(db, ability, subjectId)
    const [last] = await listRecordDecisions(db, referralSubject, subjectId)
    if (!link || last?.id !== id || !parseNamesAtSubmission(last)?.draftCode) return []
    // Quote the letter's addressee and title only while its approval request is open or approved. In any other state,
    // the letter may have been rewritten since it was submitted.
    if (!['open', 'approved'].includes(last.state) || (await listMatterAccessExclusions(db, link.matterId)).length > 0)
      return []
    return [{kind: 'text', text: `ร่างหนังสือดังกล่าวมีถึง${link.addressee} เรื่อง ${link.title}`}]
  },
  async toSign(db, id, signature, caller, deps) {
    const link = await referralEntity.one(db, caller.ability, id)
    if (!link || (await listMatterAccessExclusions(db, link.matterId)).length > 0) return null
    const drawn = await drawLetter(deps, db, {...link, signature: JSON.stringify(signature)})
    const {model} = await applyWording(db, referralDocumentType, id, drawn)
    const informant = (await hasRevealedInformant(deps, caller, link)) ? await loadInformantDetails(deps, link) : {}
    return {
      view: referralLetterTemplate.view,
      model: redactModelPassages(
        fillRestrictedPassagesInModel(model, {...informant, ...referralPlaceholderValues(link)}),
        () => false,
      ),
    }
  },
  async scanReaders(deps, ability, id) {
    const link = await referralEntity.one(deps.db, ability, id)
    return link ? listAccountsAllowedToOpenScans(deps, ability, await loadReferralOriginalMatter(deps.db, link)) : []
  },
  remarks: referralRemarksPolicy,
  async drifted(deps, db, {subjectId, names, proposedOn}, on) {
    const link = await referralById(db, subjectId)
    const isChanged = link && names?.draftCode && names.draftCode !== calculateDraftCode(link, names.letterWording)
    const {days} = await loadReferralDeadlines(deps, db)
    const values = {was: days(proposedOn), now: days(on)}
    return [
      ...(isChanged ? [{key: 'link.changedSinceProposal'}] : []),
      ...(values.was === values.now ? [] : [{key: 'link.problem.otherDays', values}]),
    ]
  },
  async earliestDay(db, id) {
    const link = await referralById(db, id)
    return link && (await loadReferralOriginalMatter(db, link)).receivedOn
  },
  propose: resubmitReferralLetter,
  stake: async ({db}, id) => ({concerned: await listMatterParties(db, (await referralById(db, id))?.matterId ?? '')}),
  ended: applyReferralLetterDecision,
  async correctSigner(tx, id, {to}) {
    await referralEntity.update(tx, await referralEntity.locked(tx, id, null), {signature: JSON.stringify(to.lines)})
  },
}
