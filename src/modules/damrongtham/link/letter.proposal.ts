import type {Office, Reader} from '#core'
import {
  type ApprovalKind,
  type ApprovalRouteTemplate,
  codedFact,
  compareRequestFacts,
  decisionById,
  listRecordDecisions,
  parseDecisionContent,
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
import {buildReferralMemorandumBody, frozenLetterWordings} from './letter.wording.ts'
import {loadReferralOriginalMatter, referralById, referralEntity} from './link.store.ts'
import {referralDocumentType, referralPath, referralPlaceholderValues, referralSubject} from './link.ts'
import {referralRemarksPolicy} from './remarks.ts'
import type {ReferralTable} from './tables.ts'

const routeTo = (office: Office): ApprovalRouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

async function nameLetterToSign(db: Reader, {matterId}: ReferralTable) {
  const isSecret = (await listMatterAccessExclusions(db, matterId)).length > 0
  return codedFact(isSecret, isSecret ? 'หนังสือลับ' : 'หนังสือ')
}

/** Whether a letter has become confidential since its request was submitted, or has ceased to be so. */
export async function hasSecrecyChanged(db: Reader, link: ReferralTable, requestId: string): Promise<boolean> {
  const request = await decisionById(db, requestId)
  if (!request) return true
  const facts = {หนังสือที่ขอให้ลงนาม: await nameLetterToSign(db, link)}
  return compareRequestFacts(request, parseDecisionContent(request), facts).length > 0
}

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
    const letterWording = frozen ? (frozen.letterWording ?? '') : await letterWordingId(db, link)
    const draftCode = calculateDraftCode(link, letterWording)
    const toSign = await nameLetterToSign(db, link)
    return {
      ...buildReferralMemorandumBody(link.unitId, {reference, mark: draftCode, toSign: toSign.text}),
      facts: {หนังสือที่ขอให้ลงนาม: toSign},
      unitId: link.unitId,
      unitName: 'กลุ่มงานศูนย์ดำรงธรรมจังหวัด',
      title: `หนังสือส่งต่อของศูนย์ดำรงธรรม เรื่องที่ ${reference}`,
      amount: null,
      names: {letterWording, draftCode, ...frozenLetterWordings},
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
    const drawn = await drawLetter(deps, db, link, signature)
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
  async drifted(deps, db, {subjectId, names, document, proposedOn}, on) {
    const link = await referralById(db, subjectId)
    // A request that stores no draft code states it in its text.
    const submitted = names?.draftCode ?? /\b[\dA-F]{12}\b/.exec(JSON.stringify(document))?.[0]
    const isChanged = link && submitted && submitted !== calculateDraftCode(link, names?.letterWording)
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
}
