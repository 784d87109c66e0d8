import {type Caller, can, type Deps, type Reasoned, type Tx, yieldToEventLoop} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {type About, dropTable, type Intake} from '#services/imports'
import {isUnderWay, jobProgress, planJob} from '#services/jobs'
import {engagements} from '../../fieldwork/engagement/engagement.store.ts'
import {writtenEngagement} from '../../fieldwork/paper/working-paper.actions.ts'
import {requireTeam} from '../../fieldwork/team/team.ts'
import {requireUnimpaired} from '../../fieldwork/team/unimpaired.ts'
import type {Tie} from './ledger.fields.ts'
import {deleteSomeRows, ledgers} from './ledger.store.ts'
import {type LedgerKind, ledgerPath, ledgersPath, readLedgerJob} from './ledger.ts'
import type {LedgerTable} from './tables.ts'

/**
 * Creates the import handler for a ledger upload, which schedules a background job to parse the file.
 * @throws Refusal not-found, forbidden
 */
export async function ledgerIntake({db}: Deps, {ability}: Caller, about: About): Promise<Intake> {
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
      const plan = () => planJob(tx.db, {kind: readLedgerJob, payload: {ledgerId: id}, accountId: tx.actor.accountId})
      if (again) {
        const ledger = await unconfirmed(tx, engagementId, id, null)
        await ledgers.change(tx, ledger, {...unread, jobId: await plan()}, 'reading-requested')
      } else {
        await requireTeam(tx, await writtenEngagement(tx, engagementId, 'work'))
        const input = {engagementId, unitId, kind: kind as LedgerKind, title, fileName, ...unread, jobId: await plan()}
        const {payload} = await ledgers.insert(tx, input, id)
        ledgers.tell(tx, {id, unitId}, 'sent', payload)
      }
      return {location: ledgerPath({engagementId, id})}
    },
  }
}

const unread = {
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
async function unconfirmed(tx: Tx, engagementId: string, id: string, version: number | null): Promise<LedgerTable> {
  await requireTeam(tx, await writtenEngagement(tx, engagementId, 'work'))
  const ledger = await ledgers.lockForUpdate(tx, id, 'work', null)
  if (ledger.confirmedOn !== null) throw conflict('ledger.problem.confirmed')
  if (isUnderWay(await jobProgress(tx.db, ledger.jobId ?? ''))) throw conflict('ledger.problem.underWay')
  if (version !== null && version !== ledger.version) throw conflict('ledger.problem.readMeanwhile')
  return ledger
}

/**
 * Confirms a ledger and records its reconciliation to a control total from another source. The ledger's data cannot
 * change afterwards.
 * @throws Refusal conflict
 */
export async function confirmLedger(tx: Tx, {engagementId, id}: LedgerTable, {version, ...tie}: Tie): Promise<void> {
  const ledger = await unconfirmed(tx, engagementId, id, version)
  if (ledger.state !== 'read') throw conflict('ledger.problem.notRead')
  const confirmed = {state: 'confirmed', confirmedOn: tx.today, confirmedByName: tx.actor.name} as const
  await ledgers.change(tx, ledger, {...tie, ...confirmed}, 'confirmed')
}

/**
 * Asserts that a ledger is confirmed and not already withdrawn.
 * @throws Refusal conflict
 */
export function requireWithdrawable({state}: LedgerTable): void {
  if (state !== 'confirmed') throw conflict(`ledger.problem.${state === 'withdrawn' ? 'withdrawn' : 'notConfirmed'}`)
}

/**
 * Withdraws a confirmed ledger. Its rows and results are kept, because sign-offs may cover them.
 * @throws Refusal conflict
 */
export const ledgerWithdrawal = ledgers.withdrawal({
  async lockEntry(tx, engagementId, id) {
    const engagement = await writtenEngagement(tx, engagementId, 'work')
    await requireTeam(tx, engagement)
    await requireUnimpaired(tx, engagement)
    return ledgers.lockForUpdate(tx, id, 'work', null)
  },
  version: 'none',
  async apply(tx, ledger, {reason}: Reasoned) {
    requireWithdrawable(ledger)
    const withdrawn = {state: 'withdrawn', withdrawnOn: tx.today, withdrawalReason: reason} as const
    await ledgers.change(tx, ledger, withdrawn, 'withdrawn', {reason})
  },
})

/** Deletes a ledger that was not confirmed, with its file and rows. */
export const unconfirmedLedgerWithdrawal = ledgers.withdrawal({
  lockEntry: unconfirmed,
  version: 'none',
  async apply(tx, ledger) {
    while (await deleteSomeRows(tx.db, ledger.id)) await yieldToEventLoop()
    await dropTable(tx, ledger.id)
    // Record the event on the engagement, because the deleted ledger's history can no longer be opened.
    await ledgers.remove(tx, ledger, 'removed', {subject: 'Engagement', subjectId: ledger.engagementId})
  },
})
