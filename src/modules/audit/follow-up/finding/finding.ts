// A finding: its five parts, owner and due date, the amounts concerned, and what can be done with a draft.

import type {Translate} from '#core'
import {withQuery} from '#web'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementTable, FindingState, FindingTable} from '../../tables.ts'

export const findingsPath = '/audit/findings'
export const findingPath = (id: string): string => `${findingsPath}/${id}`
export const engagementFindingsPath = (engagementId: string): string => `${engagementPath(engagementId)}/findings`

/**
 * The parts that a finding needs before it is issued (internal audit practice). Their labels have the message keys
 * `finding.field.<part>`.
 */
const findingParts = [
  'criteria',
  'conditionFound',
  'cause',
  'effect',
  'recommendation',
  'owner',
  'dueOn',
] as const satisfies readonly (keyof FindingTable)[]

/**
 * A finding's long text fields, in the order that all forms, pages and documents show them. Their labels have the
 * message keys `finding.field.<part>`.
 */
export const findingTextParts = [
  'criteria',
  'conditionFound',
  'ownCondition',
  'cause',
  'effect',
  'recommendation',
] as const

/** Lists the text fields for a view that also shows empty ones. Only a finding of a round has an `ownCondition`. */
export const listFindingTextParts = ({ownCondition}: Pick<FindingTable, 'ownCondition'>) =>
  findingTextParts.filter((part) => part !== 'ownCondition' || ownCondition !== null)

/** Groups the findings that are common to several agencies. Any other finding is a group of one. */
export const groupCommonFindings = <Row extends Pick<FindingTable, 'id' | 'commonId'>>(rows: readonly Row[]) =>
  [...Map.groupBy(rows, ({id, commonId}) => commonId ?? id).values()] as [Row, ...Row[]][]

/** The parts that the agencies of a common finding share, unless one agency's finding is changed on its own. */
export const commonFindingParts = [
  'title',
  'severity',
  'category',
  'criteria',
  'conditionFound',
  'cause',
  'effect',
  'recommendation',
] as const

export const commonFindingPath = (engagementId: string, from?: string): string =>
  withQuery(`${engagementFindingsPath(engagementId)}/common`, {from})

/**
 * A finding's fields in display order, for views that skip empty ones. `repeatOf` identifies an earlier finding that
 * this one repeats. It is followed by the text fields, such as cause and effect.
 */
export const displayedFindingParts = ['repeatOf', ...findingTextParts] as const

export type FindingPart = (typeof findingParts)[number]

/** Lists the required parts of a finding that are still empty, in display order. */
export const missingFindingParts = (finding: Pick<FindingTable, FindingPart>): FindingPart[] =>
  findingParts.filter((part) => (finding[part] ?? '') === '')

export const findingAmountFieldNames = ['damage', 'wronglyPaid', 'toReturn', 'returned'] as const

const tones = {
  draft: 'neutral',
  issued: 'attention',
  responded: 'attention',
  'in-progress': 'info',
  closed: 'good',
  withdrawn: 'neutral',
} as const satisfies Record<FindingState, string>

export const findingStateBadge = ({state}: Pick<FindingTable, 'state'>, t: Translate) => ({
  tone: tones[state],
  label: t(`finding.state.${state}`),
})

/** Findings can be drafted from the start of fieldwork until the report is submitted. */
export const acceptsDraftFindings = ({state}: Pick<EngagementTable, 'state'>): boolean =>
  state === 'fieldwork' || state === 'draft-report' || state === 'response'

/** Whether the category is changed on its own form. A draft's category is on the form of the draft. */
export const canBeCategorised = ({state}: Pick<FindingTable, 'state'>): boolean =>
  state !== 'draft' && state !== 'withdrawn'

export const buildFieldsByName = <Name extends string, Field>(names: readonly Name[], field: (name: Name) => Field) =>
  Object.fromEntries(names.map((name) => [name, field(name)])) as Record<Name, Field>

/** Formats a finding's number. The parts of a common finding share one, so they also name their agency. */
export const formatFindingNumber = (
  {number, commonId, agencyName}: Pick<FindingTable, 'number' | 'commonId'> & {agencyName: string},
  t: Translate,
): string => (commonId ? t('commonFinding.partOf', {number, agency: agencyName}) : String(number))
