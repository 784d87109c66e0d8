// The first steps of a consumer dispute: the complaint sheet with its four required notices, and the request for
// evidence.

import type {Deps} from '#core'
import {notFound, readJson} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {optionalSignerField} from '#services/signatures'
import {arabicDigits, isNationalId} from '#thai'
import {field} from '#web'
import {checkboxFlag, optionalText} from '#web/fields'
import {
  boundedActionDateField,
  counterLetterNumberField,
  createTypedCaseStepFactory,
  longTextField,
  optionalBoundedActionDateField,
  optionalBoundedDateField,
} from '../counter/step.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {listDisputeDateProblems} from './consumer.invariants.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes} from './consumer.store.ts'
import {
  consumerNotices,
  type DisputeCase,
  listUnsentConsumerNotices,
  nextDisputeStep,
  noConsumerNotice,
} from './consumer.ts'

export const defineDisputeStep = createTypedCaseStepFactory<DisputeCase>()

/**
 * Returns the case's dispute record, for steps that need one. Throws not-found if the complaint sheet was not filled in
 * yet.
 */
export function requireDispute({dispute}: DisputeCase) {
  if (!dispute) throw notFound()
  return dispute
}

/**
 * Returns the next step in a consumer dispute. Returns null unless the Damrongtham complaints centre is handling the
 * petition itself.
 */
export const findCentreNextDisputeStep = (it: DisputeCase) => (it.matter.state === 'ours' ? nextDisputeStep(it) : null)

const hasName = ({matter}: DisputeCase) => matter.petitionerKind !== 'secret' && matter.petitionerKind !== 'unnamed'

/** Parses a business's tax number, which has the same check digit as a national ID number. */
const taxNumber = optionalText(40)
  .transform((typed) => typed && arabicDigits(typed).replace(/[\s-]/g, ''))
  .refine((number) => number === null || isNationalId(number), 'consumer.problem.taxNumber')

/** The complaint sheet must not name a protected petitioner, because the business and the sub-committee read it. */
const validateSheetTexts = async (
  texts: Record<string, string | null | undefined>,
  {matter}: DisputeCase,
  {db, keys}: Pick<Deps, 'db' | 'keys'>,
) => validateNoPetitionerNamed(texts, (await listJoinedPetitioners(db, keys, matter)).filter(isProtectedPetitioner))

export const complaintSheetStep = defineDisputeStep({
  offered({matter, dispute}) {
    if (!isMatterOpen(matter)) return false
    if (!dispute) return matter.nature === 'consumer' && (matter.state === 'ours' ? 'next' : 'also')
    return listUnsentConsumerNotices(dispute).length > 0 ? 'next' : 'also'
  },
  fields: (it) => ({
    firmName: field.text(240),
    firmTaxNumber: field.custom({kind: 'text', optional: true, max: 40, width: 'medium'}, taxNumber),
    firmAddress: field.textarea(500, {optional: true, rows: 2}),
    goods: field.text(240),
    boughtOn: optionalBoundedDateField(null, it.today),
    price: field.money({zero: true}, {optional: true}),
    paidBy: field.text(60, {optional: true, suggestions: ['เงินสด', 'โอนเงิน', 'บัตรเครดิต', 'ผ่อนชำระ', 'เก็บเงินปลายทาง']}),
    damage: longTextField({help: true}),
    wish: longTextField({}),
    evidence: longTextField({optional: true, help: true}),
    evidenceComplete: field.checkbox(),
    notices: field.checkboxes([...consumerNotices, noConsumerNotice], 'consumer.notices', {
      optional: true,
      help: true,
      options: (t) => [
        ...consumerNotices.map((value) => ({
          value,
          label: t(`consumer.notices.${value}`),
          help: t(`consumer.notice.${value}`),
        })),
        {value: noConsumerNotice, label: t('consumer.notices.none')},
      ],
    }),
    noticesToldOn: optionalBoundedActionDateField(null, it.today, {help: true}),
    mayName: hasName(it) ? field.checkbox({help: true}) : field.hidden(checkboxFlag().transform(() => false)),
  }),
  values: ({dispute}) => dispute && {...dispute, notices: readJson(dispute.notices), mayName: dispute.mayName || null},
  suggest: ({dispute, today}) =>
    !dispute || listUnsentConsumerNotices(dispute).length > 0 ? {noticesToldOn: today} : {},
  check: async ({goods, paidBy, damage, wish, evidence, noticesToldOn}, it, deps) => [
    ...(await validateSheetTexts({goods, paidBy, damage, wish, evidence}, it, deps)),
    ...listDisputeDateProblems({noticesToldOn}, it),
  ],
  async take(tx, _deps, it, typed) {
    const hasAllNotices = consumerNotices.every((each) => typed.notices.includes(each))
    const tickedNotices = consumerNotices.filter((each) => typed.notices.includes(each))
    const input = {
      ...typed,
      evidenceComplete: Number(typed.evidenceComplete),
      notices: JSON.stringify(tickedNotices.length > 0 ? tickedNotices : [...new Set(typed.notices)]),
      noticesToldOn: hasAllNotices ? (typed.noticesToldOn ?? it.dispute?.noticesToldOn ?? null) : null,
      mayName: Number(typed.mayName),
    }
    if (it.dispute) await disputes.change(tx, it.dispute, input)
    else await disputes.add(tx, {...input, unitId: it.matter.unitId}, 'added', {}, it.matter.id)
  },
})

export const evidenceRequestStep = defineDisputeStep({
  offered(it) {
    const step = findCentreNextDisputeStep(it)
    return step === 'evidence' ? 'next' : (step === 'evidence-came' || step === 'invitation') && 'also'
  },
  fields: ({today}) => ({
    evidenceWanted: longTextField({help: true}),
    evidenceAskedOn: boundedActionDateField(null, today),
    letter: counterLetterNumberField,
    signer: optionalSignerField,
  }),
  letter: {template: disputeTemplates.evidence.name, day: 'evidenceAskedOn'},
  values: ({dispute, today}) => ({evidenceWanted: dispute?.evidenceWanted, evidenceAskedOn: today}),
  check: (input, it) => listDisputeDateProblems(input, it),
  async take(tx, deps, it, {letter, signer, ...input}) {
    await disputes.change(
      tx,
      requireDispute(it),
      {...input, evidenceLetter: letter, evidenceComplete: 0},
      'evidence-asked',
    )
    await archiveIssuedDocument(tx, deps, disputeTemplates.evidence, it.matter.id, {
      on: input.evidenceAskedOn,
      signerId: signer,
    })
  },
})

export const evidenceReceivedStep = defineDisputeStep({
  offered: (it) => findCentreNextDisputeStep(it) === 'evidence-came' && 'next',
  fields: () => ({evidence: longTextField({help: true})}),
  values: ({dispute}) => ({evidence: [dispute?.evidence, dispute?.evidenceWanted].filter(Boolean).join('\n')}),
  check: ({evidence}, it, deps) => validateSheetTexts({evidence}, it, deps),
  async take(tx, _deps, it, input) {
    await disputes.change(tx, requireDispute(it), {...input, evidenceComplete: 1}, 'evidence-came')
  },
})
