// A year's No Gift Policy. HR submits its text, and it is declared when the governor signs it.
import type {Deps, Tx} from '#core'
import {conflict, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  type paperApprovalFields,
  submitForApproval,
} from '#services/approvals'
import {recordSignature} from '#services/signatures'
import {type Day, fiscalYearOf} from '#thai'
import type {Input} from '#web'
import {buildFieldError} from '#web/fields'
import {validatePastActionDate} from '../record-changes.ts'
import {giftPolicies, listGiftPolicies} from './gift.store.ts'
import {giftPolicyDocumentType, giftPolicySubject} from './gift.ts'

export const defaultGiftPolicyText = [
  'เพื่อส่งเสริมวัฒนธรรมสุจริต และป้องกันการขัดกันระหว่างประโยชน์ส่วนตนกับประโยชน์ส่วนรวม จังหวัดจึงประกาศเจตนารมณ์ว่า ผู้บริหารและเจ้าหน้าที่ทุกคนจะไม่รับของขวัญและของกำนัลทุกชนิดจากการปฏิบัติหน้าที่ ทั้งก่อน ขณะ และหลังปฏิบัติหน้าที่ โดยให้ถือปฏิบัติ ดังนี้',
  '1. ไม่ถามนำ ไม่ให้ และไม่รับของขวัญ ของกำนัล หรือประโยชน์อื่นใดจากการปฏิบัติหน้าที่',
  '2. ไม่ยินยอมหรือรู้เห็นเป็นใจให้บุคคลในครอบครัวให้หรือรับของขวัญกับผู้ที่เกี่ยวข้องในการปฏิบัติหน้าที่',
  '3. แสดงความยินดี ความปรารถนาดี หรือความเสียใจ ด้วยบัตรอวยพร สมุดอวยพร หรือสื่ออิเล็กทรอนิกส์ แทนการให้สิ่งของ',
  '4. กรณีไม่อาจปฏิเสธได้ ให้รายงานต่อผู้ว่าราชการจังหวัดโดยเร็ว และปฏิบัติตามคำวินิจฉัย',
].join('\n')

/**
 * Lists the fiscal years for which a policy can be declared: this year and next, because it is often declared in
 * September for the coming year.
 */
export const listDeclarablePolicyYears = (today: Day): string[] =>
  [0, 1].map((ahead) => String(fiscalYearOf(today) + ahead))

export function validateGiftPolicyDate(
  {fiscalYear, doneOn}: {fiscalYear?: number; doneOn?: Day},
  today: Day,
): Problem[] {
  const isOtherYear = fiscalYear && doneOn && !listDeclarablePolicyYears(doneOn).includes(String(fiscalYear))
  return isOtherYear
    ? [buildFieldError('doneOn', 'giftPolicy.otherYear', {year: fiscalYear})]
    : validatePastActionDate('doneOn', doneOn, today)
}

/**
 * Locks the province and returns the year's draft policy, if any.
 * @throws Refusal forbidden; conflict if a policy for that year awaits approval
 */
async function lockDraft(tx: Tx, unitId: string, fiscalYear: number) {
  tx.require('propose', giftPolicySubject, {unitId})
  await lockProvince(tx.db, unitId)
  const open = (await listGiftPolicies(tx.db, unitId)).find(
    (each) => each.fiscalYear === fiscalYear && each.state !== 'declared',
  )
  if (open?.state === 'proposed') throw conflict('decision.problem.onItsWay')
  return open
}

/** Saves a policy without proposing it, so that it can be printed and its memorandum reworded. Returns its id. */
export async function savePolicyDraft(tx: Tx, unitId: string, {fiscalYear, words}: Proposal): Promise<string> {
  return giftPolicies.put(
    tx,
    await lockDraft(tx, unitId, fiscalYear),
    {unitId, fiscalYear, words, state: 'draft'},
    'drafted',
  )
}

/** The input for submitting a policy. `earlier` holds the signature details if it was already signed on paper. */
type Proposal = Omit<ApprovalSubmissionInput, 'note'> & {
  fiscalYear: number
  words: string
  earlier?: Input<typeof paperApprovalFields>
}

/**
 * Submits a year's No Gift Policy for approval. An existing draft or returned policy is reused with the new text.
 * @returns the approval request's ID
 * @throws Refusal forbidden; conflict if a policy for that year awaits approval
 */
export async function proposeGiftPolicy(
  tx: Tx,
  deps: Deps,
  unitId: string,
  {fiscalYear, words, route, proposedOn, earlier}: Proposal,
): Promise<string> {
  const open = await lockDraft(tx, unitId, fiscalYear)
  const subjectId = await giftPolicies.put(tx, open, {unitId, fiscalYear, words, state: 'proposed'}, 'proposed')
  const signed = earlier && (await recordSignature(tx, deps, 'gift-policy-declared', {subjectId, unitId}, earlier))
  return submitForApproval(tx, deps, {
    matter: giftPolicyDocumentType,
    subjectId,
    route,
    proposedOn,
    note: null,
    earlier: signed,
  })
}

export async function applyGiftPolicyDecision(
  tx: Tx,
  id: string,
  {state, on, signatureId = null}: ApprovalResult,
): Promise<void> {
  const policy = await giftPolicies.locked(tx, id, null)
  if (state !== 'approved') return giftPolicies.change(tx, policy, {state: 'draft'}, 'returned')
  await giftPolicies.change(tx, policy, {state: 'declared', declaredOn: on, signatureId}, 'declared')
}

export async function reopenGiftPolicy(tx: Tx, id: string): Promise<void> {
  await giftPolicies.change(
    tx,
    await giftPolicies.locked(tx, id, null),
    {state: 'proposed', declaredOn: null, signatureId: null},
    'proposed',
  )
}
