// A finding: its five parts, owner and due date, the amounts concerned, and what can be done with a draft.
import type {Translate} from '#core'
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
export const findingTextParts = ['criteria', 'conditionFound', 'cause', 'effect', 'recommendation'] as const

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
