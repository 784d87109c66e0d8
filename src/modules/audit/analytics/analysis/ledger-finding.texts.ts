// The title and description of a finding that was drafted from a ledger follow the auditors' explanations of the flagged
// items. A finding that was drafted from a tick sheet follows the sheet, also with its effect. Lists, reports and the
// search read a finding's columns directly, so these always hold the current text.

import {type Deps, hasChangedFields, type Reader, type RecordedEvent, rowById, type Tx, translator} from '#core'
import {pluckIds} from '#lib'
import {defineProposedTexts, type ProposalAnswers} from '#services/proposed-texts'
import type {Day} from '#thai'
import {textWithTabsSchema} from '#web/fields'
import {findings} from '../../follow-up/finding/finding.store.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {selectLedgerRows} from '../ledger/ledger.store.ts'
import {redraftTickSheetFindingTexts} from '../sampling/finding-text.ts'
import {listTickSheetFindingIds} from '../sampling/tick-sheet.store.ts'
import {applyAuditorExplanations, listExplainedLedgerIds} from './explanation.ts'
import {draftLedgerFindingTexts, draftRowFindingTexts} from './finding-text.ts'
import {listNumberedHitsWithExplanations} from './hits.page.ts'
import {rankLedgerRows} from './ranking.ts'
import {findLedgerFinding, ledgerResultsByIds, listFindingsDraftedFromLedger} from './result.store.ts'

type Texts = Pick<FindingTable, 'title' | 'conditionFound' | 'effect'>

/** Drafts nothing for a finding that was not drafted from a ledger or a tick sheet. */
async function draftTexts(db: Reader, finding: FindingTable): Promise<Partial<Texts>> {
  if (finding.state === 'withdrawn') return {}
  const origin = await findLedgerFinding(db, finding.id)
  if (!origin) return (await redraftTickSheetFindingTexts(db, finding)) ?? {}
  const [stored] = await ledgerResultsByIds(db, [origin.resultId])
  const ledger = stored && (await rowById(db, 'ledger', stored.ledgerId))
  if (!stored || !ledger) return {}
  const allExplained = {conditionFound: translator('th')('analysis.finding.allExplained', {title: ledger.title})}
  if (origin.line !== null) {
    const failures = (await rankLedgerRows(db, ledger, finding.id)).failuresOf(origin.line)
    const [row] = await selectLedgerRows(db, ledger.id, [origin.line])
    return row && failures.length > 0 ? draftRowFindingTexts(db, ledger, row, failures) : allExplained
  }
  const result = await applyAuditorExplanations(db, ledger, stored)
  const open = listNumberedHitsWithExplanations(result).filter(
    ({number, explanation}) => !explanation && (origin.hit === null || number === origin.hit),
  )
  return open.length > 0 ? draftLedgerFindingTexts(db, {ledger, result}, open, origin.hit === null) : allExplained
}

/** Lists the findings that were drafted from the changed working papers, or from the ledgers with changed explanations. */
async function listAffectedFindingIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const ofLedgers = await Array.fromAsync(listExplainedLedgerIds(events), (id) => listFindingsDraftedFromLedger(db, id))
  const paperIds = new Set(events.filter(({subject}) => subject === 'WorkingPaper').map(({subjectId}) => subjectId))
  return [...pluckIds(ofLedgers.flat()), ...(await listTickSheetFindingIds(db, paperIds))]
}

export const ledgerFindingTexts = defineProposedTexts({
  name: 'audit.ledger-finding',
  table: 'finding',
  record: 'Finding',
  editedBy: 'draft',
  isOpen: ({state}) => state === 'draft',
  async compose(_deps, db, finding): Promise<Record<string, string>> {
    const texts = Object.entries(await draftTexts(db, finding))
    return Object.fromEntries(texts.map(([part, text]) => [part, textWithTabsSchema.parse(text)]))
  },
  label: (part) => `finding.field.${part}`,
  formPath: ({id}) => `${findingPath(id)}/edit`,
  touchedBy: {hears: ['Ledger', 'WorkingPaper'], ids: listAffectedFindingIds},
})

/** Returns a draft's current texts, and marks those that nobody edited as following their source. */
const settleTexts = async (tx: Tx, deps: Deps, finding: FindingTable) =>
  (await ledgerFindingTexts.snapshot(tx, deps, finding)) as Partial<Texts>

/** Stores the basis of a draft's typed texts. @returns the texts to write into the finding */
export async function saveLedgerFindingTexts(
  tx: Tx,
  deps: Deps,
  finding: FindingTable,
  {title, conditionFound, effect}: Texts,
  answers?: ProposalAnswers,
): Promise<Partial<Texts>> {
  const saved = await ledgerFindingTexts.save(tx, deps, finding, {title, conditionFound, effect}, answers)
  return settleTexts(tx, deps, {...finding, ...saved, title: saved.title ?? ''})
}

/** Rewrites the unedited texts of drafts after their source has changed, or a finding's issue was undone. */
export async function refreshLedgerFindings(tx: Tx, deps: Deps, events: readonly RecordedEvent[]): Promise<void> {
  const reverted = events.filter(({type}) => type === 'audit.finding.issue-withdrawn').map(({subjectId}) => subjectId)
  for (const id of [...(await listAffectedFindingIds(tx.db, events)), ...reverted])
    await refreshLedgerFinding(tx, deps, id)
}

async function refreshLedgerFinding(tx: Tx, deps: Deps, id: string): Promise<void> {
  const finding = await findings.locked(tx, id, null)
  if (finding.state !== 'draft') return
  const texts = await settleTexts(tx, deps, finding)
  if (hasChangedFields(finding, texts)) await findings.change(tx, finding, texts)
}

/**
 * Checks the drafts that a letter is about to issue. A letter of an earlier date has already gone, and is not refused.
 * @throws Refusal conflict: the source of an edited text has changed
 */
export async function requireLedgerFindingsReviewed(tx: Tx, deps: Deps, drafts: readonly FindingTable[], sentOn: Day) {
  if (sentOn < tx.today) return
  for (const draft of drafts) await ledgerFindingTexts.requireReviewed(tx, deps, draft)
}
