// A performance agreement (คำรับรองการปฏิบัติราชการ): what one party promises another for a fiscal year, and the
// indicators that measure it.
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

/** Identifies an agreement by the unit or official that makes it, and by its framework, level and fiscal year. */
export type Side = Pick<AgreementTable, 'framework' | 'level' | 'fiscalYear' | 'unitId' | 'officialId'>

/** Every framework with each of its levels, as one choice in a form, such as `agency.person`. */
export const agreementKinds = frameworks.flatMap(({framework, levels}) =>
  levels.map((level) => ({value: `${framework}.${level}`, framework, level})),
)

/**
 * Returns true if an agreement at this level is made by an individual, rather than by a unit's head on behalf of the
 * unit.
 */
export const isPersonal = (level: Level): boolean => level === 'group' || level === 'person'

export const periodsOf = ({periods}: Pick<AgreementTable, 'periods'>): number[] => readJson(periods)

/** Returns true if every party that uses Mukda has signed. An external party's signature may still be missing. */
export const isInForce = ({state}: Pick<AgreementTable, 'state'>): boolean =>
  state === 'signed' || state === 'half-signed'

/** Returns true if the receiving party is outside the province and does not use Mukda. */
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

/** Returns the Thai title of an agreement for its documents. */
export const agreementTitle = ({fiscalYear, officialId, makerName, unitName}: Titled): string =>
  `คำรับรองการปฏิบัติราชการ ปีงบประมาณ พ.ศ. ${fiscalYear} ${officialId === null ? unitName : makerName}`

/** Formats a party's name and position. The position is not repeated for an account that is named after it. */
export const partyText = (name: string, post: string): string =>
  post !== '' && name.startsWith(post) ? name : `${name} ${post}`.trim()

/**
 * Returns who signed an approval request for each party. An official's signature on their own agreement and the
 * ministry's signature are not steps of the request, and are therefore absent.
 */
export function signersIn({officialId}: Side, sides: readonly SignedSide[]) {
  const signers = sides.map(({lines: [name = '', ...post]}) => ({
    name: name.replace(/^\(|\)$/g, ''),
    post: post.join(' '),
    isStandIn: post.length > 1,
  }))
  const [maker, receiver] = officialId === null ? signers : [undefined, ...signers]
  return {maker, receiver}
}

/**
 * Returns a short name for the party that makes an agreement: the unit for an office, the unit and its head for a
 * group, and otherwise the person.
 */
export function shortName(row: Pick<AgreementTable, 'level' | 'officialId' | 'makerName'>, unit?: string): string {
  if (unit === undefined || row.level === 'person') return row.makerName
  return row.officialId === null ? unit : `${unit} (${row.makerName})`
}
