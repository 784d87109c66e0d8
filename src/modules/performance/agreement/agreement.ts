// คำรับรองการปฏิบัติราชการ: what one side promises another for a fiscal year, and the indicators that measure it.
import {z} from 'zod'
import type {Translate} from '#core'
import {choice, choices, optionalText, requiredText, thaiDate, wholeNumber} from '#web/fields'
import {frameworks, type Level, possiblePeriods, scales} from '../framework/framework.ts'
import type {AgreementState, AgreementTable} from '../tables.ts'

export const agreementSubject = 'Agreement'
export const agreementMatter = 'performance-agreement'
export const agreementsPath = '/agreements'
export const agreementPath = (id: string): string => `${agreementsPath}/${id}`

/** Every framework with each of its levels, as one choice in a form, such as `agency.person`. */
export const agreementKinds = frameworks.flatMap(({framework, levels}) =>
  levels.map((level) => ({value: `${framework}.${level}`, framework, level})),
)

/** Whether a person gives the agreement, and not the head of a unit for the unit. */
export const isPersonal = (level: Level): boolean => level === 'group' || level === 'person'

const version = z.coerce.number().int().catch(0)

export const newAgreement = z.object({
  kind: choice(agreementKinds.map(({value}) => value)),
  fiscalYear: wholeNumber(2546, 2600),
  unitId: optionalText(26),
  official: optionalText(255),
})
export type NewAgreement = z.output<typeof newAgreement>

export const agreementTerms = z.object({
  makerName: requiredText(255),
  makerPost: requiredText(255),
  receiverName: optionalText(255),
  receiverPost: requiredText(255),
  scale: choice(scales),
  periods: choices(possiblePeriods.map(String)).pipe(z.array(z.string()).min(1, 'form.choiceRequired')),
  version,
})
export type AgreementTerms = z.output<typeof agreementTerms>
/** A change in mid-period does not touch the parties. */
export const changeTerms = agreementTerms.pick({scale: true, periods: true, version: true})
export type ChangeTerms = z.output<typeof changeTerms>

export const agreementProposal = z.object({note: optionalText(2000), version})
/** What somebody else records when an official has signed on paper. */
export const penned = z.object({signedOn: thaiDate(), note: optionalText(2000), version})
/** The signature of a side that does not use this program. */
export const outsideSignature = z.object({receiverName: requiredText(255), signedOn: thaiDate(), version})
export const cancellation = z.object({reason: requiredText(2000), version})

export const periodsOf = ({periods}: Pick<AgreementTable, 'periods'>): number[] => JSON.parse(periods) as number[]

/** Whether everybody who uses this program has signed. */
export const isInForce = ({state}: Pick<AgreementTable, 'state'>): boolean =>
  state === 'signed' || state === 'half-signed'

const tones = {
  draft: 'neutral',
  proposed: 'attention',
  'half-signed': 'attention',
  signed: 'good',
  cancelled: 'neutral',
} as const satisfies Record<AgreementState, string>

export const stateBadge = (state: AgreementState, t: Translate) => ({
  tone: tones[state],
  label: t(`agreement.state.${state}`),
})

type Titled = Pick<AgreementTable, 'fiscalYear' | 'officialId' | 'makerName'> & {unitName: string}

/** The title on its papers, in Thai. */
export const agreementTitle = ({fiscalYear, officialId, makerName, unitName}: Titled): string =>
  `คำรับรองการปฏิบัติราชการ ปีงบประมาณ พ.ศ. ${fiscalYear} ${officialId === null ? unitName : makerName}`

/** A party's name and post. Some accounts are named after their post; it is then not repeated. */
export const partyText = (name: string, post: string): string =>
  post !== '' && name.startsWith(post) ? name : `${name} ${post}`.trim()
