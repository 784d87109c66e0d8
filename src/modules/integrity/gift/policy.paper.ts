// The documents of the No Gift Policy: the approval request, and the announcement that the governor signs.

import {type ApprovalKind, findExpectedSigner, linesToBlocks} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentAuthorGuard, type DocumentTemplate} from '#services/documents'
import {loadOfficeNames, loadSignatureLines} from '#services/signatures'
import {formatDay} from '#thai'
import {giftPolicies, giftPolicyById} from './gift.store.ts'
import {giftPoliciesPath, giftPolicyDocumentType, giftPolicySubject, noGiftPolicyPath} from './gift.ts'
import {applyGiftPolicyDecision, reopenGiftPolicy} from './policy.actions.ts'
import type {GiftPolicyTable} from './tables.ts'

export const giftPolicyTitle = (fiscalYear: number): string =>
  `นโยบายไม่รับของขวัญและของกำนัลทุกชนิดจากการปฏิบัติหน้าที่ (No Gift Policy) ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`

export const splitPolicyParagraphs = ({words: text}: GiftPolicyTable): string[] => text.split(/\s*\n\s*/)

const requireAuthor: DocumentAuthorGuard = async (_, db, {ability}, id) => {
  const {unitId, state} = await giftPolicies.require(db, ability, id, 'propose')
  const record = {subject: giftPolicySubject, subjectId: id, unitId}
  return {record, href: noGiftPolicyPath(id), stage: state === 'draft' ? 'draft' : 'frozen'}
}

/**
 * The template of the announcement. Its whole body comes from the policy form, and the standard closing is added unless
 * the text has its own.
 */
export const giftPolicyTemplate: DocumentTemplate = {
  name: giftPolicyDocumentType,
  view: 'integrity/gift/announcement',
  async draw(deps, db, id) {
    const policy = await giftPolicyById(db, id)
    if (!policy) return null
    const {declaredOn, signatureId, fiscalYear, unitId} = policy
    const names = await loadOfficeNames(deps, db, unitId)
    const model = {
      title: giftPolicyTitle(fiscalYear),
      crumbs: [],
      back: giftPoliciesPath,
      province: names.unit,
      paragraphs: splitPolicyParagraphs(policy),
      closing: /^\s*จึง(ขอ)?ประกาศ/m.test(policy.words) ? null : 'จึงประกาศให้ทราบและถือปฏิบัติโดยทั่วกัน',
      date: declaredOn && formatDay(declaredOn, 'th', 'long'),
      signature:
        (await loadSignatureLines(db, signatureId)) ??
        (await findExpectedSigner(deps, db, {matter: giftPolicyDocumentType, subjectId: id, unitId, day: declaredOn}))
          .lines,
    }
    return {model, named: []}
  },
  requireAuthor,
  unkept: async () => [],
}

const governorStep = {office: 'governor', kind: 'decision'} as const

export const giftPolicyApproval: ApprovalKind = {
  label: 'giftPolicy.one',
  subject: giftPolicySubject,
  routes: [
    {
      id: 'head-of-office',
      label: 'giftPolicy.route.head',
      steps: [{office: 'head-of-office', kind: 'opinion'}, governorStep],
    },
    {id: 'governor', label: 'giftPolicy.route.governor', steps: [governorStep]},
  ],
  href: () => giftPoliciesPath,
  async draw(db, id) {
    const policy = await giftPolicyById(db, id)
    if (!policy) return null
    const title = giftPolicyTitle(policy.fiscalYear)
    const body = buildBodyFromStandardWording({
      kind: 'gift-policy-request',
      unitId: policy.unitId,
      shipped: `
        กลุ่มงานบริหารทรัพยากรบุคคลขอเสนอประกาศจังหวัด เรื่อง {ชื่อประกาศ} ซึ่งมีข้อความ ดังนี้
        {ข้อความของประกาศ}
        จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติและลงนามในประกาศ`,
      required: {ชื่อประกาศ: title, ข้อความของประกาศ: linesToBlocks(policy.words)},
    })
    const facts = {ชื่อประกาศ: undefined, ปีงบประมาณ: policy.fiscalYear, ข้อความของประกาศ: policy.words}
    return {
      unitId: policy.unitId,
      unitName: 'กลุ่มงานบริหารทรัพยากรบุคคล',
      title: `ประกาศ${title}`,
      amount: null,
      ...body,
      facts,
    }
  },
  requireAuthor,
  printed: giftPolicyTemplate,
  ended: applyGiftPolicyDecision,
  reopen: reopenGiftPolicy,
}
