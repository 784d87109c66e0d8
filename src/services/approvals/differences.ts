// Compares a frozen approval request with the current records. Submitting, signing and issuing all use these checks.

import type {Ability, Deps, Reader, Translate} from '#core'
import {conflict, type Message} from '#lib'
import {blockToPlainLines} from '#services/documents'
import {formatBaht} from '#thai'
import {confirmButton} from '#web'
import type {DocumentBlock} from './approval-request.ts'
import type {VisibleDecision} from './decision.store.ts'
import {hashRequestContent, loadApprovalKinds, parseDecisionContent, parseNamesAtSubmission} from './decision.ts'
import {
  compareFacts,
  describeChangedFact,
  parseStoredFacts,
  type RequestFacts,
  type StoredFacts,
  toStoredFacts,
} from './facts.ts'
import {compareFactsWithText, type TitledDocument} from './facts-in-text.ts'
import {buildApprovalRequest} from './request-wording.ts'
import {loadRedactedContent} from './secret-request.ts'
import type {DecisionTable} from './tables.ts'

const collectLines = ({title = '', opening, blocks, attached = [], closing}: TitledDocument) =>
  new Set([title, opening, ...[...blocks, ...attached].flatMap(blockToPlainLines), closing])

/** Returns the rows of a table with the column heading before each cell that is not empty. */
function labelledRows(block: DocumentBlock): string[] {
  if (block.kind !== 'table') return []
  const labelled = (text: string, heading?: string) => (heading ? `${heading}: ${text}` : text)
  return block.rows.map((row) =>
    row.flatMap(({text}, at) => (text ? labelled(text, block.head[at]?.text) : [])).join(' · '),
  )
}

/**
 * Builds a message for each added or removed line of a document. The message's `text` value is used for comparisons.
 * For a table row, a `labelled` value with the column headings is added for display.
 */
function quotedLines(
  key: string,
  lines: Iterable<string>,
  {blocks, attached = []}: Pick<TitledDocument, 'blocks' | 'attached'>,
) {
  const labelledByText = new Map(
    [...blocks, ...attached].flatMap((block) => {
      const texts = blockToPlainLines(block)
      return labelledRows(block).map((row, at) => [texts[at], row] as const)
    }),
  )
  return [...lines].map((text): Message => {
    const labelled = labelledByText.get(text)
    return labelled ? {key, values: {text, labelled}} : {key, values: {text}}
  })
}

/**
 * Compares two documents and returns the removed and added lines, alternating. Both must be built in today's wording,
 * for example from stored figures and from today's figures.
 */
export function diffDocumentLines(frozen: TitledDocument, now: TitledDocument): Message[] {
  const before = collectLines(frozen)
  const after = collectLines(now)
  const removed = quotedLines('decision.difference.onPaper', before.difference(after), frozen)
  const added = quotedLines('decision.difference.inRecords', after.difference(before), now)
  const pairs = Array.from({length: Math.max(removed.length, added.length)}, (_, at) => [removed[at], added[at]])
  return pairs.flat().filter((each) => each !== undefined)
}

const compareWithStored = (decision: DecisionTable, today: TitledDocument, facts: StoredFacts): Message[] =>
  decision.facts
    ? compareFacts(parseStoredFacts(decision.facts), facts)
    : compareFactsWithText({...parseDecisionContent(decision), title: decision.title}, today, facts)

/** Compares only some facts of a request with their values today. `today` is the text that states these values. */
export const compareRequestFacts = (decision: DecisionTable, today: TitledDocument, facts: RequestFacts): Message[] =>
  compareWithStored(decision, today, toStoredFacts(facts))

const formatAmount = (satang: number | null): string => (satang === null ? '' : formatBaht(satang))

/**
 * Returns today's facts, and their differences from the facts of a request's text. Returns null if the record is gone or
 * the stored text does not match its hash.
 */
export async function compareRequestWithRecords(deps: Deps, db: Reader, decision: DecisionTable) {
  const kind = (await loadApprovalKinds(deps.modules)).get(decision.matter)
  const now =
    kind &&
    (await buildApprovalRequest(db, kind, decision.subjectId, {
      names: parseNamesAtSubmission(decision) ?? {},
      requestId: decision.id,
    }))
  const frozen = {...decision, document: parseDecisionContent(decision)}
  if (!now || hashRequestContent(frozen) !== decision.contentHash) return null
  const differences = compareWithStored(decision, {...(now.redrawn ?? now.document), title: now.title}, now.facts)
  if (now.amount !== decision.amount)
    differences.push(describeChangedFact('จำนวนเงิน (บาท)', formatAmount(decision.amount), formatAmount(now.amount)))
  return {facts: now.facts, differences}
}

export const findRequestTextDifferences = async (deps: Deps, db: Reader, decision: DecisionTable) =>
  (await compareRequestWithRecords(deps, db, decision))?.differences ?? null

export async function findRequestSourceChanges(
  deps: Deps,
  db: Reader,
  decision: DecisionTable,
  on = deps.clock.today(),
) {
  const kind = (await loadApprovalKinds(deps.modules)).get(decision.matter)
  return (
    kind?.drifted?.(
      deps,
      db,
      {...decision, document: parseDecisionContent(decision), names: parseNamesAtSubmission(decision)},
      on,
    ) ?? []
  )
}

export async function listRequestDifferences(deps: Deps, db: Reader, decision: DecisionTable): Promise<Message[]> {
  const kind = (await loadApprovalKinds(deps.modules)).get(decision.matter)
  return [
    ...((await kind?.outdated?.(deps, db, decision.subjectId)) ?? []),
    ...(await findRequestSourceChanges(deps, db, decision)),
    ...((await findRequestTextDifferences(deps, db, decision)) ?? [{key: 'decision.difference.other'}]),
  ]
}

/**
 * Throws if an approval request is outdated, meaning that its content no longer matches the current records.
 * @throws Refusal conflict
 */
export function assertNoDifferences(differences: readonly Message[]): void {
  if (differences.length > 0) throw conflict('decision.problem.outdated')
}

/**
 * Whether the user may see a request's differences. They quote the records, so the user must be allowed to read the
 * request unredacted.
 */
export const canSeeApprovalRequestDifferences = async (
  deps: Deps,
  ability: Ability,
  decision: VisibleDecision,
): Promise<boolean> => decision.readable && !(await loadRedactedContent(deps, ability, decision))

const maxDifferences = 40

/**
 * The options of a differences notice. `action` is the URL of the button that updates the request, or null if the user
 * may not update it.
 */
type Notice = {state: 'unsigned' | 'signed'; showsItems: boolean; action: string | null; version: number}

/** Builds the view model of `partials/differences`, or returns null if there are no differences. */
export function differencesNotice(differences: readonly Message[], notice: Notice, t: Translate) {
  if (differences.length === 0) return null
  const {state, showsItems, action, version} = notice
  const count = differences.length - maxDifferences
  const shown = differences.slice(0, maxDifferences)
  if (count > 0) shown.push({key: 'decision.difference.more', values: {count}})
  const label = t('decision.update.submit')
  return {
    title: t(`decision.difference.${state}.title`),
    text: t(`decision.difference.${state}.text`),
    items: showsItems ? shown.map(({key, values}) => t(key, values?.labelled ? {text: values.labelled} : values)) : [],
    update: action ? confirmButton({action, label, what: label, version}, t) : null,
  }
}
