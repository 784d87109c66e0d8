// A revision (stored as an 'edition') of a finding that was already issued to the agency: an amendment or a withdrawal,
// with its reason.
import {type AssertSchemaAccepts, createImmutableJsonReader, type Message} from '#lib'
import type {EngagementTable} from '../../../tables.ts'
import {displayedFindingParts, findingsPath} from '../finding.ts'
import {isFindingInFollowUp} from '../follow-up/follow-up.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import {editionContentSchema} from './edition-content.schema.ts'

export const findingEditionApprovalKey = 'finding-edition'
export const findingEditionSubject = 'FindingEdition'
export const findingEditionPath = (id: string): string => `${findingsPath}/editions/${id}`

/** The amounts that an amendment can change. The repaid amount is excluded, because it belongs to the follow-up. */
export const amendableAmounts = ['damage', 'wronglyPaid', 'toReturn'] as const

/**
 * The fields that an amendment can change, in display order. Their labels have the message keys `finding.field.<part>`.
 */
export const amendableFindingFields = [
  'title',
  'severity',
  ...displayedFindingParts,
  'owner',
  'dueOn',
  ...amendableAmounts,
] as const

export type AmendableFindingField = (typeof amendableFindingFields)[number]
export type FindingWording = Pick<FindingTable, AmendableFindingField>

/** The content of an amendment: the finding's complete previous version (`was`) and the changed fields. */
export type FindingEditionContent = {was: FindingWording; changes: Partial<FindingWording>}

type ReadEditionContent = (json: string) => AssertSchemaAccepts<typeof editionContentSchema, FindingEditionContent>
export const readEditionContent = createImmutableJsonReader(
  'edition content',
  editionContentSchema,
) as ReadEditionContent

export const parseFindingEditionContent = ({content}: Pick<FindingEditionTable, 'content'>): FindingEditionContent =>
  readEditionContent(content)

export const pickFindingWording = (finding: FindingWording): FindingWording =>
  Object.fromEntries(amendableFindingFields.map((part) => [part, finding[part]])) as FindingWording

export const diffFindingWording = (finding: FindingWording, input: FindingWording): Partial<FindingWording> =>
  Object.fromEntries(
    amendableFindingFields.filter((part) => input[part] !== finding[part]).map((part) => [part, input[part]]),
  )

export const isEditionProposed = ({state}: Pick<FindingEditionTable, 'state'>): boolean => state === 'proposed'

export const isEditionPending = ({state}: Pick<FindingEditionTable, 'state'>): boolean =>
  state === 'proposed' || state === 'with-governor'

/**
 * Whether changing a finding needs the governor's approval, which is the case once the governor has decided on the
 * report.
 */
export const findingChangeNeedsGovernorApproval = ({
  reportDecidedOn,
}: Pick<EngagementTable, 'reportDecidedOn'>): boolean => reportDecidedOn !== null

/** Returns the reason why a finding cannot be amended or withdrawn now, or null if it can. */
export function findAmendmentBlocker(
  finding: Pick<FindingTable, 'state'>,
  {state}: Pick<EngagementTable, 'state'>,
): Message | null {
  if (finding.state === 'draft') return {key: 'edition.problem.draft'}
  if (finding.state === 'closed') return {key: 'edition.problem.closed'}
  if (!isFindingInFollowUp(finding)) return {key: 'finding.problem.over'}
  if (state === 'final-report') return {key: 'edition.problem.reportOnItsWay'}
  return state === 'response' || state === 'follow-up' ? null : {key: 'engagement.problem.over'}
}

/**
 * Returns whether this is the finding's current amendment or withdrawal, and the letter that notifies the agency has no
 * number yet. This happens when the governor approves the change, because it then takes effect before the letter is
 * numbered.
 */
export const lacksLetterNumber = (edition: FindingEditionTable, finding: Pick<FindingTable, 'edition'>): boolean =>
  isEditionInForce(edition, finding) && edition.letter === null

export const isEditionInForce = (edition: FindingEditionTable, finding: Pick<FindingTable, 'edition'>): boolean =>
  edition.state === 'issued' && edition.edition === finding.edition
