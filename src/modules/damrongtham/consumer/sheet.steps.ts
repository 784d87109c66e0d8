// The first steps of a consumer dispute: the complaint sheet with its four required notices, and the request for
// evidence.

import {notFound, readJson} from '#lib'
import {archiveIssued} from '#services/documents'
import {arabicDigits, isNationalId} from '#thai'
import {field} from '#web'
import {flag, optionalText} from '#web/fields'
import {dayWithin, letter, longText, optionalActDayWithin, optionalDayWithin, stepOf} from '../counter/step.ts'
import {isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes} from './consumer.store.ts'
import {awaited, type Case, notices, noticesMissing} from './consumer.ts'

export const step = stepOf<Case>()

/**
 * Returns the case's dispute record, for steps that need one. Throws not-found if the complaint sheet was not filled in
 * yet.
 */
export function sheetOf({dispute}: Case) {
  if (!dispute) throw notFound()
  return dispute
}

/** Returns the dispute's next step if the centre is handling the matter, and otherwise null. */
export const inHand = (it: Case) => (it.matter.state === 'ours' ? awaited(it) : null)

const hasName = ({matter}: Case) => matter.petitionerKind !== 'secret' && matter.petitionerKind !== 'unnamed'

/** Parses a business's tax number, which has the same check digit as a national ID number. */
const taxNumber = optionalText(40)
  .transform((typed) => typed && arabicDigits(typed).replace(/[\s-]/g, ''))
  .refine((number) => number === null || isNationalId(number), 'consumer.problem.taxNumber')

export const sheet = step({
  offered({matter, dispute}) {
    if (!isOpen(matter)) return false
    if (!dispute) return matter.nature === 'consumer' && (matter.state === 'ours' ? 'next' : 'also')
    return noticesMissing(dispute).length > 0 ? 'next' : 'also'
  },
  fields: (it) => ({
    firmName: field.text(240),
    firmTaxNumber: field.custom({kind: 'text', optional: true, max: 40, width: 'medium'}, taxNumber),
    firmAddress: field.textarea(500, {optional: true, rows: 2}),
    goods: field.text(240),
    boughtOn: optionalDayWithin(null, it.today),
    price: field.money({zero: true}, {optional: true}),
    paidBy: field.text(60, {optional: true, suggestions: ['เงินสด', 'โอนเงิน', 'บัตรเครดิต', 'ผ่อนชำระ', 'เก็บเงินปลายทาง']}),
    damage: longText({help: true}),
    wish: longText({}),
    evidence: longText({optional: true, help: true}),
    evidenceComplete: field.checkbox(),
    notices: field.checkboxes(notices, 'consumer.notices', {
      optional: true,
      help: true,
      options: (t) =>
        notices.map((value) => ({value, label: t(`consumer.notices.${value}`), help: t(`consumer.notice.${value}`)})),
    }),
    noticesToldOn: optionalActDayWithin(it.matter.receivedOn, it.today, {help: true}),
    mayName: hasName(it) ? field.checkbox({help: true}) : field.hidden(flag().transform(() => false)),
  }),
  values: ({dispute}) => dispute && {...dispute, notices: readJson(dispute.notices), mayName: dispute.mayName || null},
  suggest: ({dispute, today}) => (!dispute || noticesMissing(dispute).length > 0 ? {noticesToldOn: today} : {}),
  // These texts must not name a protected petitioner, because the business and the sub-committee read them.
  check: async ({goods, damage, wish}, {matter}, {db, keys}) =>
    namingProblems({goods, damage, wish}, (await petitionersWith(db, keys, matter)).filter(isUnknown)),
  async take(tx, _deps, it, typed) {
    const hasAllNotices = notices.every((each) => typed.notices.includes(each))
    const input = {
      ...typed,
      evidenceComplete: Number(typed.evidenceComplete),
      notices: JSON.stringify(notices.filter((each) => typed.notices.includes(each))),
      noticesToldOn: hasAllNotices ? (typed.noticesToldOn ?? it.dispute?.noticesToldOn ?? null) : null,
      mayName: Number(typed.mayName),
    }
    if (it.dispute) await disputes.change(tx, it.dispute, input)
    else await disputes.add(tx, {...input, unitId: it.matter.unitId}, 'added', {}, it.matter.id)
  },
})

export const evidence = step({
  offered(it) {
    const step = inHand(it)
    return step === 'evidence' ? 'next' : (step === 'evidence-came' || step === 'invitation') && 'also'
  },
  fields: ({matter, today}) => ({
    evidenceWanted: longText({help: true}),
    evidenceAskedOn: dayWithin(matter.receivedOn, today),
    letter,
  }),
  values: ({dispute, today}) => ({evidenceWanted: dispute?.evidenceWanted, evidenceAskedOn: today}),
  async take(tx, deps, it, {letter, ...input}) {
    await disputes.change(tx, sheetOf(it), {...input, evidenceLetter: letter, evidenceComplete: 0}, 'evidence-asked')
    await archiveIssued(tx, deps, disputeTemplates.evidence, it.matter.id, {on: input.evidenceAskedOn})
  },
})

export const evidenceCame = step({
  offered: (it) => inHand(it) === 'evidence-came' && 'next',
  fields: () => ({evidence: longText({help: true})}),
  values: ({dispute}) => ({evidence: [dispute?.evidence, dispute?.evidenceWanted].filter(Boolean).join('\n')}),
  async take(tx, _deps, it, input) {
    await disputes.change(tx, sheetOf(it), {...input, evidenceComplete: 1}, 'evidence-came')
  },
})
