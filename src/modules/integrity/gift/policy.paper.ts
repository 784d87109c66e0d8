// The No Gift Policy as a paper for the governor, and as the announcement that he signs.
import {type ApprovalKind, holderName, lines, nameLine, officeNames, postOf} from '#services/approvals'
import type {DocumentTemplate} from '#services/documents'
import {formatDay} from '#thai'
import {policyById} from './gift.store.ts'
import {policiesPath, policyMatter, policySubject} from './gift.ts'
import {policyEnded, reopenPolicy} from './policy.actions.ts'
import type {GiftPolicyTable} from './tables.ts'

export const policyTitle = (fiscalYear: number): string =>
  `นโยบายไม่รับของขวัญและของกำนัลทุกชนิดจากการปฏิบัติหน้าที่ (No Gift Policy) ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`

export const paragraphsOf = ({words: text}: GiftPolicyTable): string[] => text.split(/\s*\n\s*/)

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
      date: declaredOn && formatDay(declaredOn, 'th', 'long'),
      signature: signature
        ? JSON.parse(signature)
        : [
            nameLine(await holderName(deps, db, 'governor', unitId, declaredOn ?? undefined)),
            postOf('governor', names),
          ],
    }
    return {model, named: []}
  },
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
    const document = {
      opening: `กลุ่มงานบริหารทรัพยากรบุคคลขอเสนอประกาศจังหวัด เรื่อง ${title} ซึ่งมีข้อความ ดังนี้`,
      blocks: lines(policy.words),
      closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติและลงนามในประกาศ',
    }
    return {unitId: policy.unitId, unitName: 'กลุ่มงานบริหารทรัพยากรบุคคล', title: `ประกาศ${title}`, amount: null, document}
  },
  printed: policySheet,
  ended: policyEnded,
  reopen: reopenPolicy,
}
