// Says who signs each kind of sample: the governor or a deputy, or a specific other person.
import type {DocumentSample} from './sample.ts'
import {extractDocumentHtml} from './text.ts'

export type DeputyMandate = 'delegated' | 'acting-for'

/** Matches a signature block, or the table cell in which the approver signs a leave form. */
const signatureBlock = /<div class="sign-line(?: [^"]*)?">.*?<\/div>|ไม่อนุญาต<br>.*?<\/td>/gs

/** The lines under each signature of a sample. */
export const listSignatures = (html: string): string[] =>
  [...extractDocumentHtml(html).matchAll(signatureBlock)].map(([block]) =>
    block.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' '),
  )

export const isSignedForGovernor = ({html}: DocumentSample): boolean =>
  listSignatures(html).some((lines) => / ผู้ว่าราชการจังหวัด/.test(lines))

/** The samples that are already signed, and whose record or archived sheet stores the signature. */
export const hasStoredSignature = ({name}: DocumentSample): boolean =>
  [
    /^request-(?!.*-open$)|with-warning-open$/,
    /^(agreements|appraisal-rounds|damrongtham-links|personnel-certificates|integrity-gifts?(-policies)?)-one$/,
    /^(audit-(annual-reports|charter|long-term-plans|plans|quality-assessments)|duties-privacy-disposals)-one$/,
    /^audit-engagements-report$/,
    /^duties-(control|development|years)-|^decoration-list$|-new-days$|^order-special-pay-of/,
    /^step-(extended|grievance-decided|grounds-decided|manifest|screened)$/,
  ].some((pattern) => pattern.test(name))

/** A general delegation does not cover disciplinary decisions, and salary letters name the signer of their order. */
const notDelegated = [
  /^step-(?!objection$|told$|payer-told$)|^request-discipline|^integrity-items/,
  /^personnel-salary-rounds-(letters|results)/,
]

export const mayDeputySign = ({name}: DocumentSample, kind: DeputyMandate): boolean =>
  kind !== 'delegated' || !notDelegated.some((pattern) => pattern.test(name))

/** The samples that are not signed for the governor, by who signs them. No mandate for the governor changes them. */
export const otherSigners: Record<string, RegExp> = {
  'the chief audit executive, or whoever acts in that position':
    /^audit-(annual-reports|charter|findings|long-term-plans|plans|quality-assessments|risk|schedule)|^audit-engagements-(follow-up|report|team)/,
  'the chief audit executive, whose own opinion form ปค.6 is': /^duties-control-reports-6$/,
  'the auditors who prepared and reviewed it': /^audit-engagements-(meetings|papers|plan|programme)/,
  'the head of the agency, or whoever acts for the head': /^(duties-control-assessments|agreements-reports)-one$/,
  'the Chief of the Provincial Office': /^damrongtham-reports-memo$|^request-service-link/,
  'the official and the superiors': /^(appraisals|duties-development-plans)-one$/,
  'the chair, members or secretary of a committee':
    /^(committees-oversight|meetings|oversight-letters|resolutions-letters)-|^step-(chair-informed|charged|inquiry-reported|meeting|statement)$/,
  'the officer who made the record, and the parties':
    /^damrongtham-(matters|mobile|permissions|receipt)|^integrity-(dockets-order-)?receipt$|^personnel-officials-(handover|record)$|^duties-privacy-disposals|^step-(fact-finding-reported|hand-over-received|heard|order-served|penalty-served|taken-over)$/,
}
