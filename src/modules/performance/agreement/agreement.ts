// คำรับรองการปฏิบัติราชการ: what one side promises another for a fiscal year, and the indicators that measure it.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {SignedSide} from '#services/approvals'
import {frameworkOf, frameworks, type Level} from '../framework/framework.ts'
import type {AgreementState, AgreementTable} from '../tables.ts'

export const agreementSubject = 'Agreement'
export const agreementMatter = 'performance-agreement'
export const changeAct = 'agreement-change-signed'
export const agreementsPath = '/agreements'
export const renewalPath = `${agreementsPath}/renewal`
export const agreementPath = (id: string): string => `${agreementsPath}/${id}`

/** Who gives an agreement, and for what. */
export type Side = Pick<AgreementTable, 'framework' | 'level' | 'fiscalYear' | 'unitId' | 'officialId'>

/** Every framework with each of its levels, as one choice in a form, such as `agency.person`. */
export const agreementKinds = frameworks.flatMap(({framework, levels}) =>
  levels.map((level) => ({value: `${framework}.${level}`, framework, level})),
)

/** Whether a person gives the agreement, and not the head of a unit for the unit. */
export const isPersonal = (level: Level): boolean => level === 'group' || level === 'person'

export const periodsOf = ({periods}: Pick<AgreementTable, 'periods'>): number[] => readJson(periods)

/** Whether everybody who uses this program has signed. */
export const isInForce = ({state}: Pick<AgreementTable, 'state'>): boolean =>
  state === 'signed' || state === 'half-signed'

/** Whether the receiving side does not use this program. */
export const isOutside = (row: AgreementTable) => frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside'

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

/** Who signed a request for each side. An official's own signature and the ministry's are no steps of it. */
export function signersIn({officialId}: Side, sides: readonly SignedSide[]) {
  const signers = sides.map(({lines: [name = '', ...post]}) => ({
    name: name.replace(/^\(|\)$/g, ''),
    post: post.join(' '),
    isStandIn: post.length > 1,
  }))
  const [maker, receiver] = officialId === null ? signers : [undefined, ...signers]
  return {maker, receiver}
}

/** The unit for an office, the unit and its head for a group, otherwise the person. */
export function shortName(row: Pick<AgreementTable, 'level' | 'officialId' | 'makerName'>, unit?: string): string {
  if (unit === undefined || row.level === 'person') return row.makerName
  return row.officialId === null ? unit : `${unit} (${row.makerName})`
}
