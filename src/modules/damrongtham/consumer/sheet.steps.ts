// The consumer sheet, with the four notices and the evidence.

import {z} from 'zod'
import {notFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {arabicDigits, formatBaht, isNationalId} from '#thai'
import {fieldsIn} from '#web'
import {choices, flag, optionalBaht, optionalText, readForm, requiredText} from '#web/fields'
import {dayWithin, letterField, optionalDayWithin, type Step, typedDay} from '../counter/step.ts'
import {isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {disputePapers} from './consumer.papers.ts'
import {disputes} from './consumer.store.ts'
import {awaited, type Case, notices, noticesMissing} from './consumer.ts'

export const field = fieldsIn('consumer')
export const long = {max: 4000, rows: 3}

/** For steps that are offered only once there is a sheet. */
export function sheetOf({dispute}: Case) {
  if (!dispute) throw notFound()
  return dispute
}

/** What the dispute waits for while the centre has the matter in hand. */
export const inHand = (it: Case) => (it.matter.state === 'ours' ? awaited(it) : null)

const hasName = ({matter}: Case) => matter.petitionerKind !== 'secret' && matter.petitionerKind !== 'unnamed'

/** A firm's number has the check digit of a person's. */
const taxNumber = optionalText(40)
  .transform((typed) => typed && arabicDigits(typed).replace(/[\s-]/g, ''))
  .refine((number) => number === null || isNationalId(number), 'consumer.problem.taxNumber')

export const sheet: Step<Case> = {
  offered({matter, dispute}) {
    if (!isOpen(matter)) return false
    if (!dispute) return matter.nature === 'consumer' && (matter.state === 'ours' ? 'next' : 'also')
    return noticesMissing(dispute).length > 0 ? 'next' : 'also'
  },
  fields: (it, t) => [
    field('firmName', 'text', {max: 240}),
    field('firmTaxNumber', 'text', {optional: true, max: 40, width: 'medium'}),
    field('firmAddress', 'textarea', {optional: true, max: 500, rows: 2}),
    field('goods', 'text', {max: 240}),
    field('boughtOn', 'date', {optional: true}),
    field('price', 'money', {optional: true}),
    field('paidBy', 'text', {
      optional: true,
      max: 60,
      suggestions: ['เงินสด', 'โอนเงิน', 'บัตรเครดิต', 'ผ่อนชำระ', 'เก็บเงินปลายทาง'],
    }),
    field('damage', 'textarea', {...long, help: true}),
    field('wish', 'textarea', long),
    field('evidence', 'textarea', {...long, optional: true, help: true}),
    field('evidenceComplete', 'checkbox'),
    field('notices', 'checkboxes', {
      optional: true,
      help: true,
      options: notices.map((value) => ({
        value,
        label: t(`consumer.notices.${value}`),
        help: t(`consumer.notice.${value}`),
      })),
    }),
    ...(hasName(it) ? [field('mayName', 'checkbox', {help: true})] : []),
  ],
  values({dispute}) {
    if (!dispute) return {}
    const {firmName, firmTaxNumber, firmAddress, goods, paidBy, damage, wish, evidence} = dispute
    return {
      ...{firmName, firmTaxNumber, firmAddress, goods, paidBy, damage, wish, evidence},
      boughtOn: typedDay(dispute.boughtOn),
      price: dispute.price === null ? '' : formatBaht(dispute.price),
      evidenceComplete: dispute.evidenceComplete ? 'yes' : '',
      notices: JSON.parse(dispute.notices),
      mayName: dispute.mayName ? 'yes' : '',
    }
  },
  async take(tx, deps, it, body) {
    // the firm and the sub-committee read these
    const texts = Object.fromEntries(['goods', 'damage', 'wish'].map((name) => [name, String(body[name] ?? '')]))
    const unknown = (await petitionersWith(tx.db, deps.keys, it.matter)).filter(isUnknown)
    const input = readForm(
      z.object({
        firmName: requiredText(240),
        firmTaxNumber: taxNumber,
        firmAddress: optionalText(500),
        goods: requiredText(240),
        boughtOn: optionalDayWithin(null, tx.today),
        price: optionalBaht({zero: true}),
        paidBy: optionalText(60),
        damage: requiredText(long.max),
        wish: requiredText(long.max),
        evidence: optionalText(long.max),
        evidenceComplete: flag().transform(Number),
        notices: choices(notices).transform((ticked) =>
          JSON.stringify(notices.filter((each) => ticked.includes(each))),
        ),
        mayName: flag().transform((is) => Number(is && hasName(it))),
      }),
      body,
      namingProblems(texts, unknown),
    )
    if (it.dispute) await disputes.change(tx, it.dispute, input)
    else await disputes.add(tx, {...input, unitId: it.matter.unitId}, 'added', {}, it.matter.id)
  },
}

export const evidence: Step<Case> = {
  offered(it) {
    const step = inHand(it)
    return step === 'evidence' ? 'next' : (step === 'evidence-came' || step === 'invitation') && 'also'
  },
  fields: () => [
    field('evidenceWanted', 'textarea', {...long, help: true}),
    field('evidenceAskedOn', 'date'),
    letterField,
  ],
  values: ({dispute, today}) => ({evidenceWanted: dispute?.evidenceWanted, evidenceAskedOn: typedDay(today)}),
  async take(tx, deps, it, body) {
    const {letter, ...input} = readForm(
      z.object({
        evidenceWanted: requiredText(long.max),
        evidenceAskedOn: dayWithin(it.matter.receivedOn, tx.today),
        letter: optionalText(120),
      }),
      body,
    )
    await disputes.change(tx, sheetOf(it), {...input, evidenceLetter: letter, evidenceComplete: 0}, 'evidence-asked')
    await archiveIssued(tx, deps, disputePapers.evidence, it.matter.id, {on: input.evidenceAskedOn})
  },
}

export const evidenceCame: Step<Case> = {
  offered: (it) => inHand(it) === 'evidence-came' && 'next',
  fields: () => [field('evidence', 'textarea', {...long, help: true})],
  values: ({dispute}) => ({evidence: [dispute?.evidence, dispute?.evidenceWanted].filter(Boolean).join('\n')}),
  async take(tx, _parts, it, body) {
    const input = readForm(z.object({evidence: requiredText(long.max)}), body)
    await disputes.change(tx, sheetOf(it), {...input, evidenceComplete: 1}, 'evidence-came')
  },
}
