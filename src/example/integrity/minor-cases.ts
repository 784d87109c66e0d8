// Minor cases of the example, without a committee.
import {byHand, chargedWith, entered, receiptSent, type Story, signed, step, takenUp} from './deeds.ts'
import {minorCasesText as text} from './texts/index.ts'

const cut: Story = [
  [
    88,
    entered(text.vehicle.accused, {
      title: text.vehicle.title,
      category: 'conduct',
      what: text.vehicle.what,
      evidence: text.vehicle.evidence,
      name: text.vehicle.complainant,
    }),
    receiptSent,
  ],
  [86, takenUp(text.vehicle.screening)],
  [67, signed('grounds-decided', {grounds: 'minor', words: text.vehicle.grounds})],
  [
    64,
    step('charged', {
      act: text.vehicle.charge.act,
      whenWhere: text.vehicle.charge.whenWhere,
      section: text.vehicle.charge.section,
      words: text.vehicle.charge.evidence,
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
  [53, step('heard', {answer: 'admits', words: text.vehicle.defence})],
  [
    39,
    signed('penalty-ordered', {
      penalty: 'ตัดเงินเดือน',
      section: '82 (2)',
      cutPercent: '2',
      cutMonths: '2',
      words: text.vehicle.penalty,
    }),
    step('penalty-served', byHand),
    step('payer-told', {to: text.vehicle.payer}),
  ],
  [30, signed('reported-up', {to: 'ministry-subcommittee'})],
]

/** A case against the demo account `official`, whose time limit to answer the charge is still running. */
const charged: Story = [
  [
    25,
    entered(text.rudeness.accused, {
      title: text.rudeness.title,
      category: 'conduct',
      what: text.rudeness.what,
      name: text.rudeness.complainant,
    }),
    receiptSent,
  ],
  [23, takenUp(text.rudeness.screening)],
  [7, signed('grounds-decided', {grounds: 'minor', words: text.rudeness.grounds})],
  [
    3,
    chargedWith(28, {
      act: text.rudeness.charge.act,
      whenWhere: text.rudeness.charge.whenWhere,
      section: text.rudeness.charge.section,
      words: text.rudeness.charge.evidence,
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
]

export const minorCases = [cut, charged]
