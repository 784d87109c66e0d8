// Dockets of the example in which nobody is charged.
import {agreed, entered, grieved, receiptSent, type Story, signed, step, takenUp} from './deeds.ts'
import {complaintsText as text} from './texts/index.ts'

/** A complaint against the head of HR, which the Chief of the Provincial Office therefore handles. */
const againstTheHeadOfHr: Story = [
  [
    2,
    entered(
      text.recruitment.accused,
      {
        title: text.recruitment.title,
        category: 'duty',
        what: text.recruitment.what,
        evidence: text.recruitment.evidence,
        name: text.recruitment.complainant,
        wantsSecrecy: 'yes',
      },
      'head-of-office',
    ),
  ],
]

const atTheGovernor: Story = [
  [
    4,
    entered(text.fishStock.accused, {
      channel: 'telephone',
      title: text.fishStock.title,
      category: 'corruption',
      what: text.fishStock.what,
      witnesses: text.fishStock.witnesses,
      name: text.fishStock.complainant,
    }),
  ],
  [
    1,
    step('screened', {
      end: 'ours',
      marks: ['signed', 'identified', 'enough'],
      words: text.fishStock.screening,
    }),
    agreed,
  ],
]

const overdue: Story = [
  [
    66,
    entered(text.embankment.accused, {
      title: text.embankment.title,
      category: 'duty',
      what: text.embankment.what,
      name: text.embankment.complainant,
    }),
    receiptSent,
  ],
  [63, takenUp(text.embankment.screening)],
  [59, signed('fact-finding-ordered', {chair: text.embankment.investigator, words: text.embankment.question})],
]

const ofAnotherCommander: Story = [
  [
    45,
    entered(text.factoryLicence.accused, {
      channel: 'damrongtham',
      letter: 'ศดธ 412/2569',
      handedBy: text.factoryLicence.handedBy,
      title: text.factoryLicence.title,
      category: 'duty',
      what: text.factoryLicence.what,
      name: text.factoryLicence.complainant,
    }),
  ],
  [
    43,
    signed('screened', {
      end: 'other-commander',
      marks: ['signed', 'identified', 'enough'],
      words: text.factoryLicence.screening,
    }),
  ],
  [
    38,
    signed('sent-on', {to: text.factoryLicence.referredTo, matter: text.factoryLicence.matter}),
    step('told', {what: 'result', words: text.factoryLicence.result}),
  ],
]

const withoutGrounds: Story = [
  [
    36,
    entered(text.vaccine.accused, {
      channel: 'in-person',
      title: text.vaccine.title,
      category: 'corruption',
      what: text.vaccine.what,
      name: text.vaccine.complainant,
    }),
    receiptSent,
  ],
  [32, takenUp(text.vaccine.screening)],
  [
    9,
    signed('grounds-decided', {
      grounds: 'none',
      words: text.vaccine.grounds,
    }),
  ],
]

const grievance: Story = [
  [
    8,
    grieved(12, {
      aggrieved: text.grievance.aggrieved,
      cause: 'below',
      superior: text.grievance.superior,
      title: text.grievance.title,
      what: text.grievance.what,
    }),
  ],
]

export const complaints = [againstTheHeadOfHr, atTheGovernor, overdue, ofAnotherCommander, withoutGrounds, grievance]
