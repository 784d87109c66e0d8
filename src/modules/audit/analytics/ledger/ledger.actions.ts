import {type Caller, can, type Deps, type ReasonOnlyInput, type Tx, yieldToEventLoop} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {deleteUploadedFile, type ImportHandler, type ImportParameters} from '#services/imports'
import {isJobActive, loadJobProgress, scheduleJob} from '#services/jobs'
import {engagements} from '../../fieldwork/engagement/engagement.store.ts'
import {lockEngagementForWorkingPapers} from '../../fieldwork/paper/working-paper.actions.ts'
import {requireTeamMember} from '../../fieldwork/team/team.ts'
import {assertAuditorIndependent} from '../../fieldwork/team/unimpaired.ts'
import type {LedgerReconciliation} from './ledger.fields.ts'
import {deleteLedgerRowBatch, ledgers} from './ledger.store.ts'
import {type LedgerKind, ledgerImportJobName, ledgerPath, ledgersPath} from './ledger.ts'
import type {LedgerTable} from './tables.ts'

/**
 * Creates the import handler for a ledger upload, which schedules a background job to parse the file.
 * @throws Refusal not-found, forbidden
 */
export async function ledgerImportHandler(
  {db}: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {engagementId = '', kind, title = ''} = about
  const engagement = orNotFound(await engagements.one(db, ability, engagementId))
  const {unitId} = engagement
  if (!can(ability, 'work', 'Ledger', {unitId})) throw forbidden()
  return {
    office: {area: 'audit', unitId},
    from: {label: 'ledger.many', href: ledgersPath(engagementId)},
    keptWith: (subjectId) => ({subject: 'Ledger', subjectId, unitId}),
    isEvidence: true,
    async later(tx, {id, name: fileName, again}) {
      const plan = () =>
        scheduleJob(tx.db, {kind: ledgerImportJobName, payload: {ledgerId: id}, accountId: tx.actor.accountId})
      if (again) {
        const ledger = await lockUnconfirmedLedger(tx, engagementId, id, null)
        await ledgers.change(tx, ledger, {...pendingImportColumns, jobId: await plan()}, 'reading-requested')
      } else {
        await requireTeamMember(tx, await lockEngagementForWorkingPapers(tx, engagementId, 'work'))
        const input = {
          engagementId,
          unitId,
          kind: kind as LedgerKind,
          title,
          fileName,
          ...pendingImportColumns,
          jobId: await plan(),
        }
        const {payload} = await ledgers.insert(tx, input, id)
        ledgers.tell(tx, {id, unitId}, 'sent', payload)
      }
      return {location: ledgerPath({engagementId, id})}
    },
  }
}

const pendingImportColumns = {
  state: 'reading',
  rowsHash: null,
  rowCount: null,
  unreadCount: null,
  total: null,
  firstDay: null,
  lastDay: null,
} as const

/**
 * Locks and returns an unconfirmed ledger, after checking that the user is on the engagement team.
 * @throws Refusal conflict if the ledger is confirmed, is being imported, or has changed
 */
async function lockUnconfirmedLedger(
  tx: Tx,
  engagementId: string,
  id: string,
  version: number | null,
): Promise<LedgerTable> {
  await requireTeamMember(tx, await lockEngagementForWorkingPapers(tx, engagementId, 'work'))
  const ledger = await ledgers.lockForUpdate(tx, id, 'work', null)
  if (ledger.confirmedOn !== null) throw conflict('ledger.problem.confirmed')
  if (isJobActive(await loadJobProgress(tx.db, ledger.jobId ?? ''))) throw conflict('ledger.problem.underWay')
  if (version !== null && version !== ledger.version) throw conflict('ledger.problem.readMeanwhile')
  return ledger
}

/**
 * Confirms a ledger and records its reconciliation to a control total from another source. The ledger's data cannot
 * change afterwards.
 * @throws Refusal conflict
 */
export async function confirmLedger(
  tx: Tx,
  {engagementId, id}: LedgerTable,
  {version, ...reconciliation}: LedgerReconciliation,
): Promise<void> {
  const ledger = await lockUnconfirmedLedger(tx, engagementId, id, version)
  if (ledger.state !== 'read') throw conflict('ledger.problem.notRead')
  const confirmed = {state: 'confirmed', confirmedOn: tx.today, confirmedByName: tx.actor.name} as const
  await ledgers.change(tx, ledger, {...reconciliation, ...confirmed}, 'confirmed')
}

/**
 * Asserts that a ledger is confirmed and not already withdrawn.
 * @throws Refusal conflict
 */
export function assertLedgerWithdrawable({state}: LedgerTable): void {
  if (state !== 'confirmed') throw conflict(`ledger.problem.${state === 'withdrawn' ? 'withdrawn' : 'notConfirmed'}`)
}

/**
 * Withdraws a confirmed ledger. Its rows and results are kept, because sign-offs may cover them.
 * @throws Refusal conflict
 */
export const ledgerWithdrawal = ledgers.withdrawal({
  async lockEntry(tx, engagementId, id) {
    const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'work')
    await requireTeamMember(tx, engagement)
    await assertAuditorIndependent(tx, engagement)
    return ledgers.lockForUpdate(tx, id, 'work', null)
  },
  version: 'none',
  async apply(tx, ledger, {reason}: ReasonOnlyInput) {
    assertLedgerWithdrawable(ledger)
    const withdrawn = {state: 'withdrawn', withdrawnOn: tx.today, withdrawalReason: reason} as const
    await ledgers.change(tx, ledger, withdrawn, 'withdrawn', {reason})
  },
})

/** Deletes a ledger that was not confirmed, with its file and rows. */
export const unconfirmedLedgerWithdrawal = ledgers.withdrawal({
  lockEntry: lockUnconfirmedLedger,
  version: 'none',
  async apply(tx, ledger) {
    while (await deleteLedgerRowBatch(tx.db, ledger.id)) await yieldToEventLoop()
    await deleteUploadedFile(tx, ledger.id)
    // Record the event on the engagement, because the deleted ledger's history can no longer be opened.
    await ledgers.remove(tx, ledger, 'removed', {subject: 'Engagement', subjectId: ledger.engagementId})
  },
})
