// The documents of the No Gift Policy: the approval request, and the announcement that the governor signs.

import {type ApprovalKind, holderName, lines, nameLine, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, type RequireAuthor, readSignatureLines, shippedBody} from '#services/documents'
import {formatDay} from '#thai'
import {policies, policyById} from './gift.store.ts'
import {policiesPath, policyMatter, policyPath, policySubject} from './gift.ts'
import {policyEnded, reopenPolicy} from './policy.actions.ts'
import type {GiftPolicyTable} from './tables.ts'

export const policyTitle = (fiscalYear: number): string =>
  `นโยบายไม่รับของขวัญและของกำนัลทุกชนิดจากการปฏิบัติหน้าที่ (No Gift Policy) ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`

export const paragraphsOf = ({words: text}: GiftPolicyTable): string[] => text.split(/\s*\n\s*/)

const requireAuthor: RequireAuthor = async (_, db, {ability}, id) => {
  const {unitId, state} = await policies.require(db, ability, id, 'propose')
  const record = {subject: policySubject, subjectId: id, unitId}
  return {record, href: policyPath(id), stage: state === 'draft' ? 'draft' : 'frozen'}
}

/**
 * The template of the announcement. Its whole body comes from the policy form, and the standard closing is added unless
 * the text has its own.
 */
export const policySheet: DocumentTemplate = {
  name: policyMatter,
  view: 'integrity/gift/announcement',
  async draw(deps, db, id) {
    const policy = await policyById(db, id)
    if (!policy) return null
    const {declaredOn, signature, fiscalYear, unitId} = policy
    const names = await officeNames(deps, db, unitId)
    const model = {
      title: policyTitle(fiscalYear),
      crumbs: [],
      back: policiesPath,
      province: names.unit,
      paragraphs: paragraphsOf(policy),
      closing: /^\s*จึง(ขอ)?ประกาศ/m.test(policy.words) ? null : 'จึงประกาศให้ทราบและถือปฏิบัติโดยทั่วกัน',
      date: declaredOn && formatDay(declaredOn, 'th', 'long'),
      signature: signature
        ? readSignatureLines(signature)
        : [
            nameLine(await holderName(deps, db, 'governor', unitId, declaredOn ?? undefined)),
            postOf('governor', names),
          ],
    }
    return {model, named: []}
  },
  requireAuthor,
  unkept: async () => [],
}

const governor = {office: 'governor', kind: 'decision'} as const

export const policyApproval: ApprovalKind = {
  label: 'giftPolicy.one',
  subject: policySubject,
  routes: [
    {
      id: 'head-of-office',
      label: 'giftPolicy.route.head',
      steps: [{office: 'head-of-office', kind: 'opinion'}, governor],
    },
    {id: 'governor', label: 'giftPolicy.route.governor', steps: [governor]},
  ],
  href: () => policiesPath,
  async draw(db, id) {
    const policy = await policyById(db, id)
    if (!policy) return null
    const title = policyTitle(policy.fiscalYear)
    const body = shippedBody({
      kind: 'gift-policy-request',
      unitId: policy.unitId,
      shipped: `
        กลุ่มงานบริหารทรัพยากรบุคคลขอเสนอประกาศจังหวัด เรื่อง {ชื่อประกาศ} ซึ่งมีข้อความ ดังนี้
        {ข้อความของประกาศ}
        จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติและลงนามในประกาศ`,
      required: {ชื่อประกาศ: title, ข้อความของประกาศ: lines(policy.words)},
    })
    return {unitId: policy.unitId, unitName: 'กลุ่มงานบริหารทรัพยากรบุคคล', title: `ประกาศ${title}`, amount: null, ...body}
  },
  requireAuthor,
  printed: policySheet,
  ended: policyEnded,
  reopen: reopenPolicy,
}
