// A performance agreement (คำรับรองการปฏิบัติราชการ): what one party promises another for a fiscal year, and the
// indicators that measure it.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {PartySignature} from '#services/approvals'
import {type AgreementLevel, agreementFrameworks, getFrameworkVersion} from '../framework/framework.ts'
import type {AgreementState, AgreementTable} from '../tables.ts'

export const agreementSubject = 'Agreement'
export const agreementDocumentType = 'performance-agreement'
export const agreementChangeOnPaperKey = 'agreement-change-signed'
export const agreementsPath = '/agreements'
export const agreementRenewalPath = `${agreementsPath}/renewal`
export const agreementPath = (id: string): string => `${agreementsPath}/${id}`

/** Identifies an agreement by the unit or official that makes it, and by its framework, level and fiscal year. */
export type AgreementKey = Pick<AgreementTable, 'framework' | 'level' | 'fiscalYear' | 'unitId' | 'officialId'>

/**
 * The types of performance agreement that a form offers, one for each combination of framework and level. For example,
 * `agency.person` is an individual's agreement under the `agency` framework.
 */
export const agreementKinds = agreementFrameworks.flatMap(({framework, levels}) =>
  levels.map((level) => ({value: `${framework}.${level}`, framework, level})),
)

/**
 * Returns true if an agreement at this level is made by an individual, rather than by a unit's head on behalf of the
 * unit.
 */
export const isPersonalAgreementLevel = (level: AgreementLevel): boolean => level === 'group' || level === 'person'

export const parseAgreementPeriods = ({periods}: Pick<AgreementTable, 'periods'>): number[] => readJson(periods)

/** Returns true if every party that uses Mukda has signed. An external party's signature may still be missing. */
export const isAgreementInForce = ({state}: Pick<AgreementTable, 'state'>): boolean =>
  state === 'signed' || state === 'half-signed'

/** Returns true if the receiving party is outside the province and does not use Mukda. */
export const hasExternalReceivingParty = (row: AgreementTable) =>
  getFrameworkVersion(row.framework, row.fiscalYear).receiver.side === 'outside'

const tones = {
  draft: 'neutral',
  proposed: 'attention',
  'half-signed': 'attention',
  signed: 'good',
  cancelled: 'neutral',
} as const satisfies Record<AgreementState, string>

export const agreementStatusBadge = (state: AgreementState, t: Translate) => ({
  tone: tones[state],
  label: t(`agreement.state.${state}`),
})

type AgreementTitleParts = Pick<AgreementTable, 'fiscalYear' | 'officialId' | 'makerName'> & {unitName: string}

/** Returns the Thai title of an agreement for its documents. */
export const agreementTitle = ({fiscalYear, officialId, makerName, unitName}: AgreementTitleParts): string =>
  `คำรับรองการปฏิบัติราชการ ปีงบประมาณ พ.ศ. ${fiscalYear} ${officialId === null ? unitName : makerName}`

/**
 * Formats a party's name followed by their job title. If the name already starts with the title, as for an account
 * named after a position, the title is not added again.
 */
export const formatAgreementParty = (name: string, post: string): string =>
  post !== '' && name.startsWith(post) ? name : `${name} ${post}`.trim()

/**
 * Returns who signed an approval request for the party that makes the agreement and for the party that receives it. No
 * signer is returned for an official making a personal agreement, or for the ministry, because both sign outside the
 * approval workflow.
 */
export function getAgreementSigners({officialId}: AgreementKey, sides: readonly Pick<PartySignature, 'lines'>[]) {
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
export function formatResponsiblePartyName(
  row: Pick<AgreementTable, 'level' | 'officialId' | 'makerName'>,
  unit?: string,
): string {
  if (unit === undefined || row.level === 'person') return row.makerName
  return row.officialId === null ? unit : `${unit} (${row.makerName})`
}
