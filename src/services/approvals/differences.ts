// How a frozen request differs from what the records say now. Proposing, signing and issuing all ask here.
import type {Ability, Deps, Reader, Translate} from '#core'
import {conflict, type Message} from '#lib'
import {linesOfBlock} from '#services/documents'
import {confirmButton} from '#web'
import type {Known} from './decision.store.ts'
import {approvalKinds, contentOf, hashOf, namesOf, readsTheSame} from './decision.ts'
import type {DocumentBlock, DocumentBody} from './paper.ts'
import {drawRequest} from './request-wording.ts'
import {redacted} from './secret-paper.ts'
import type {DecisionTable} from './tables.ts'

type Paper = DocumentBody & {title?: string}

const linesOf = ({title = '', opening, blocks, attached = [], closing}: Paper) =>
  new Set([title, opening, ...[...blocks, ...attached].flatMap(linesOfBlock), closing])

/** Returns the rows of a table with the column heading before each cell that is not empty. */
function labelledRows(block: DocumentBlock): string[] {
  if (block.kind !== 'table') return []
  const labelled = (text: string, heading?: string) => (heading ? `${heading}: ${text}` : text)
  return block.rows.map((row) =>
    row.flatMap(({text}, at) => (text ? labelled(text, block.head[at]?.text) : [])).join(' · '),
  )
}

/** Returns a message for each line. The value `text` is compared; a table row also has `labelled`, which is shown. */
function quotedLines(
  key: string,
  lines: Iterable<string>,
  {blocks, attached = []}: Pick<Paper, 'blocks' | 'attached'>,
) {
  const labelledByText = new Map(
    [...blocks, ...attached].flatMap((block) => {
      const texts = linesOfBlock(block)
      return labelledRows(block).map((row, at) => [texts[at], row] as const)
    }),
  )
  return [...lines].map((text): Message => {
    const labelled = labelledByText.get(text)
    return labelled ? {key, values: {text, labelled}} : {key, values: {text}}
  })
}

/** The lines that only one of two papers has, in pairs; none if they read the same. */
export function changedLines(frozen: Paper, now: Paper): Message[] {
  const whole = ({title = '', opening, blocks, attached = [], closing}: Paper) => ({
    title,
    amount: null,
    document: {opening, blocks, attached, closing},
  })
  if (readsTheSame(whole(frozen), whole(now))) return []
  const before = linesOf(frozen)
  const after = linesOf(now)
  const removed = quotedLines('decision.difference.onPaper', before.difference(after), frozen)
  const added = quotedLines('decision.difference.inRecords', after.difference(before), now)
  const pairs = Array.from({length: Math.max(removed.length, added.length)}, (_, at) => [removed[at], added[at]])
  return pairs.flat().filter((each) => each !== undefined)
}

/** For a paper of which only parts are compared: the lines of these that it does not have, however it is laid out. */
export function missingLines(frozen: DocumentBody, parts: DocumentBlock[]): Message[] {
  const unspaced = (text: string) => text.replace(/\s/g, '')
  const whole = unspaced(frozen.blocks.flatMap(linesOfBlock).join(''))
  const tables = frozen.blocks.filter((block) => block.kind === 'table')
  const frozenRows = tables.flatMap(({head, rows}) => [head, ...rows])
  // Earlier versions made other columns of text that was aligned with tabs.
  const wasInOtherColumns = (cells: string[]) =>
    frozenRows.some(
      (row) => row.length !== cells.length && unspaced(row.map(({text}) => text).join('')) === unspaced(cells.join('')),
    )
  const missing = parts
    .flatMap(linesOfBlock)
    .filter((text) => !whole.includes(unspaced(text)) && !wasInOtherColumns(text.split(' · ')))
  return quotedLines('decision.difference.inRecords', missing, {blocks: parts})
}

/** Names that have changed are no difference. Null: its record is gone, or its text is not the one that was frozen. */
export async function textDifferences(deps: Deps, db: Reader, decision: DecisionTable): Promise<Message[] | null> {
  const kind = (await approvalKinds(deps.modules)).get(decision.matter)
  const now =
    kind && (await drawRequest(db, kind, decision.subjectId, {names: namesOf(decision) ?? {}, requestId: decision.id}))
  const frozen = {...decision, document: contentOf(decision)}
  if (!now || hashOf(frozen) !== decision.contentHash) return null
  if (readsTheSame(frozen, now)) return []
  const lines = changedLines({...frozen.document, title: frozen.title}, {...now.document, title: now.title})
  return lines.length > 0 ? lines : [{key: 'decision.difference.other'}]
}

export async function driftOf(deps: Deps, db: Reader, decision: DecisionTable, on = deps.clock.today()) {
  const kind = (await approvalKinds(deps.modules)).get(decision.matter)
  return kind?.drifted?.(deps, db, {...decision, document: contentOf(decision), names: namesOf(decision)}, on) ?? []
}

export async function differencesOf(deps: Deps, db: Reader, decision: DecisionTable): Promise<Message[]> {
  const kind = (await approvalKinds(deps.modules)).get(decision.matter)
  return [
    ...((await kind?.outdated?.(deps, db, decision.subjectId)) ?? []),
    ...(await driftOf(deps, db, decision)),
    ...((await textDifferences(deps, db, decision)) ?? [{key: 'decision.difference.other'}]),
  ]
}

/** @throws Refusal conflict */
export function assertNoDifferences(differences: readonly Message[]): void {
  if (differences.length > 0) throw conflict('decision.problem.outdated')
}

/** Differences quote the records, so they are only for whoever reads the whole request. */
export const seesDifferences = async (deps: Deps, ability: Ability, decision: Known): Promise<boolean> =>
  decision.readable && !(await redacted(deps, ability, decision))

export const maxDifferences = 40

/** `action`: where the button that takes them over is sent, if the reader has it. */
type Notice = {state: 'unsigned' | 'signed'; showsItems: boolean; action: string | null; version: number}

/** The model of `partials/differences`; null if there are none. */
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
