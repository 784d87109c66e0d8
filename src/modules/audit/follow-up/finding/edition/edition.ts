// A further edition of an issued finding: an amendment or its withdrawal, with the reason.
import {type AcceptedBy, frozenJsonReader, type Message} from '#lib'
import type {EngagementTable} from '../../../tables.ts'
import {findingsPath, shownParts} from '../finding.ts'
import {isFollowedUp} from '../follow-up/follow-up.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import {editionContentSchema} from './edition-content.schema.ts'

export const editionMatter = 'finding-edition'
export const editionSubject = 'FindingEdition'
export const editionPath = (id: string): string => `${findingsPath}/editions/${id}`

/** The amounts that an amendment can change. The repaid amount is excluded, because it belongs to the follow-up. */
export const amounts = ['damage', 'wronglyPaid', 'toReturn'] as const

/**
 * The fields that an amendment can change, in display order. Their labels have the message keys `finding.field.<part>`.
 */
export const amendable = ['title', 'severity', ...shownParts, 'owner', 'dueOn', ...amounts] as const

export type Amendable = (typeof amendable)[number]
export type Wording = Pick<FindingTable, Amendable>

/** The content of an amendment: the finding's complete previous version (`was`) and the changed fields. */
export type Content = {was: Wording; changes: Partial<Wording>}

type ReadEditionContent = (json: string) => AcceptedBy<typeof editionContentSchema, Content>
export const readEditionContent = frozenJsonReader('edition content', editionContentSchema) as ReadEditionContent

export const contentOf = ({content}: Pick<FindingEditionTable, 'content'>): Content => readEditionContent(content)

export const wordingOf = (finding: Wording): Wording =>
  Object.fromEntries(amendable.map((part) => [part, finding[part]])) as Wording

export const changesTo = (finding: Wording, input: Wording): Partial<Wording> =>
  Object.fromEntries(amendable.filter((part) => input[part] !== finding[part]).map((part) => [part, input[part]]))

export const isProposed = ({state}: Pick<FindingEditionTable, 'state'>): boolean => state === 'proposed'

export const isWaiting = ({state}: Pick<FindingEditionTable, 'state'>): boolean =>
  state === 'proposed' || state === 'with-governor'

/**
 * Whether changing a finding needs the governor's approval, which is the case once the governor has decided on the
 * report.
 */
export const needsGovernor = ({reportDecidedOn}: Pick<EngagementTable, 'reportDecidedOn'>): boolean =>
  reportDecidedOn !== null

/** Returns the reason why a finding cannot be amended or withdrawn now, or null if it can. */
export function whyNoEdition(
  finding: Pick<FindingTable, 'state'>,
  {state}: Pick<EngagementTable, 'state'>,
): Message | null {
  if (finding.state === 'draft') return {key: 'edition.problem.draft'}
  if (finding.state === 'closed') return {key: 'edition.problem.closed'}
  if (!isFollowedUp(finding)) return {key: 'finding.problem.over'}
  if (state === 'final-report') return {key: 'edition.problem.reportOnItsWay'}
  return state === 'response' || state === 'follow-up' ? null : {key: 'engagement.problem.over'}
}

/**
 * Whether this is the finding's current version and its letter has no number yet, as happens after the governor's
 * approval.
 */
export const lacksLetter = (edition: FindingEditionTable, finding: Pick<FindingTable, 'edition'>): boolean =>
  isInForce(edition, finding) && edition.letter === null

export const isInForce = (edition: FindingEditionTable, finding: Pick<FindingTable, 'edition'>): boolean =>
  edition.state === 'issued' && edition.edition === finding.edition
