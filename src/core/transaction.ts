// Runs transactions together with their audit trail. A transaction that writes without recording an event cannot
// commit.
import {
  DeleteQueryNode,
  InsertQueryNode,
  type Kysely,
  type KyselyPlugin,
  type OperationNode,
  RawNode,
  type RootOperationNode,
  TableNode,
  UpdateQueryNode,
} from 'kysely'
import {type Clock, conflict, forbidden, hasClockJumped, type Keys, type Message, Refusal} from '#lib'
import {snakeCase} from './db/camel-case.ts'
import type {Database, Reader, Writer} from './db/database.ts'
import {isDuplicateKeyError, isLockConflictError} from './db/dialect.ts'
import {transactWithCommitCheck} from './db/mysql/cluster.ts'
import {retryOnLockConflict} from './db/try-again.ts'
import type {AnyInvariant} from './invariants/invariant.ts'
import {createInvariantGuard, type EarlierFindings, RunAgain} from './invariants/invariant-guard.ts'
import {type Ability, type Action, can, type Subject} from './permissions/ability.ts'
import {type Actor, formatActorNameForAuditTrail} from './permissions/actor.ts'
import {
  type EventFilter,
  isEventAllowedWithSuspectClock,
  isReadAccessEvent,
  type NewEvent,
  type RecordedEvent,
} from './trail/event.ts'
import {appendEvents} from './trail/trail.store.ts'

/** Who makes a request, and from where. */
export type Caller = {
  actor: Actor
  ability: Ability
  address: string | null
  requestId: string | null
  /** The one-time ID of the submitted form, which ensures that a form submitted twice takes effect only once. */
  submission?: string | null
  /**
   * Set if the transaction only records read access. It is then allowed even while the system clock is suspected to be
   * wrong.
   */
  isReading?: true
}

export type Tx = {
  db: Writer
  caller: Caller
  actor: Actor
  ability: Ability
  now: string
  today: string
  /**
   * Checks that the actor may perform the action on this row.
   * @throws Refusal forbidden
   */
  require<S extends Subject>(action: Action<S>, subject: S, row: object, field?: string): void
  /** Records audit events. Every transaction that writes must record at least one. */
  record(...pending: NewEvent[]): void
  /** Writes the events recorded so far, so that work on many thousands of records need not keep them all in memory. */
  flush(): Promise<void>
  /**
   * Adds a question that the person must confirm before the transaction commits, about something that only the action
   * can find out. It is missing where nobody can be asked, as for a job.
   */
  ask?: ((question: Message) => void) | undefined
  /**
   * Says that the transaction records a paper that is already signed. A violation of an invariant that no field of the
   * form can remove is then stored and becomes a task, instead of being refused.
   */
  recordsSignedPaper(): void
  /**
   * Applies the effect of a signed paper or a job, unless that would violate an invariant. The rest of the transaction
   * commits in both cases. The transaction may run again for this, and must then reach its effects in the same order.
   * @returns why the effect was held, or an empty list if it was applied
   */
  applyOrHold(effect: () => Promise<unknown>): Promise<Message[]>
}

/**
 * A handler that runs in the same transaction after events are recorded, for example to schedule a compliance check.
 */
export type Listener = EventFilter & {
  listen?(tx: Tx, events: readonly RecordedEvent[]): Promise<void> | void
  /** Removes confidential details from the reason of an event about this record, before the event is stored. */
  redactReason?(db: Reader, subjectId: string, reason: string): Promise<string>
}

export const filterListenerEvents = (
  {hears}: EventFilter,
  events: readonly RecordedEvent[],
): readonly RecordedEvent[] =>
  hears ? events.filter(({subject, type}) => hears.includes(subject) && !isReadAccessEvent(type)) : events

export type TxDeps = {
  db: Kysely<Database>
  clock: Clock
  keys: Keys
  listeners: Listener[]
  invariants: readonly AnyInvariant[]
  /**
   * Set only while demo data is generated. Given the real time `at` of an audit event, returns the fictional time that
   * the demo displays for it (`Payload.storyAt`).
   */
  storyInstantOf?(clock: Clock, at: string): string | undefined
}

type TransactOptions = {
  /** The names of the submitted form's fields, at which violations of invariants are reported. */
  formFields?: ReadonlySet<string>
  /**
   * Runs last before the commit, with the questions that the invariants raise.
   * @throws to roll the transaction back
   */
  beforeCommit?(questions: readonly Message[]): void
}

/**
 * Runs `act` in a transaction, checks the invariants, and commits it with its audit events. The whole transaction is
 * retried after a deadlock, a busy database or a failed cluster node, and when it finds a violation of an invariant.
 * @throws Refusal as thrown by `act`, for a violation, or busy after some seconds; Error if rows were written without
 * an event
 */
export async function transact<T>(
  deps: TxDeps,
  caller: Caller,
  act: (tx: Tx) => Promise<T>,
  options: TransactOptions = {},
): Promise<T> {
  const run = {...options, earlier: {afterEffect: new Map()}}
  for (;;)
    try {
      return await retryOnLockConflict(() =>
        transactWithCommitCheck(deps, deps.db.transaction(), (db) => runAttempt(deps, caller, db, act, run)),
      )
    } catch (error) {
      if (error instanceof RunAgain) continue
      throw isLockConflictError(error) ? new Refusal('busy', {key: 'refusal.busy'}) : error
    }
}

/**
 * Runs `act` in a transaction and rolls it back, to find out what it would do. `act` must have no effects outside the
 * transaction.
 * @throws Refusal as `transact` does
 */
export async function runAndRollBack<T>(deps: TxDeps, caller: Caller, act: (tx: Tx) => Promise<T>): Promise<T> {
  const rollBack = new Error('only a trial')
  let result!: T
  const beforeCommit = () => {
    throw rollBack
  }
  const keepResult = async (tx: Tx) => {
    result = await act(tx)
  }
  await transact(deps, {...caller, submission: null}, keepResult, {beforeCommit}).catch((error) => {
    if (error !== rollBack) throw error
  })
  return result
}

async function runAttempt<T>(
  deps: TxDeps,
  caller: Caller,
  raw: Writer,
  act: (tx: Tx) => Promise<T>,
  {earlier, formFields, beforeCommit}: TransactOptions & {earlier: EarlierFindings},
): Promise<T> {
  let pending: NewEvent[] = []
  const events: RecordedEvent[] = []
  const written = new Set<string>()
  const db = raw.withPlugin(trackWrittenTables(written)) as Writer
  const {actor, ability} = caller
  // Remember whether the system clock was suspected to be wrong when the transaction began. The transaction's date and
  // IDs come from that clock reading, so they remain suspect even if someone confirms the date in the meantime.
  const beganInDoubt = hasClockJumped()
  const now = deps.clock.now()
  const at = deps.clock.inTrail?.() ?? now
  const origin = {
    accountId: actor.accountId,
    actor: formatActorNameForAuditTrail(actor),
    at,
    storyAt: deps.storyInstantOf?.(deps.clock, at),
    address: caller.address,
    requestId: caller.requestId,
  }
  const today = deps.clock.today()
  const guard = createInvariantGuard({
    db,
    today,
    invariants: deps.invariants,
    earlier,
    formFields,
    flush: () => tx.flush(),
  })
  const tx: Tx = {
    db,
    caller,
    actor,
    ability,
    now,
    today,
    recordsSignedPaper: guard.recordsSignedPaper,
    applyOrHold: guard.applyOrHold,
    require(action, subject, row, field) {
      if (can(ability, action, subject, row, field)) return
      throw forbidden()
    },
    record: (...more) => {
      pending.push(...more)
    },
    async flush() {
      const some = pending
      pending = []
      if (some.length === 0) return
      const isInDoubt = beganInDoubt || hasClockJumped()
      if (isInDoubt && !caller.isReading && !some.every(({type}) => isEventAllowedWithSuspectClock(type)))
        throw conflict('refusal.clock')
      for (const event of some) if (event.reason) await redactEventReason(deps.listeners, db, event)
      await appendEvents(db, deps.keys, origin, some)
      // Keep only what listeners need, to save memory when many thousands of records change.
      for (const {type, subject, subjectId, unitId = null, alert, before, after} of some) {
        const event = {
          type,
          subject,
          subjectId,
          ...(alert && {alert: {...alert, unitId}}),
          ...(before && after && {changedFields: Object.keys(after)}),
        }
        events.push(event)
        guard.hear(event)
      }
    },
  }
  if (caller.submission) await claimSubmission(db, tx, caller.submission)
  await guard.checkBefore()
  const result = await act(tx)
  if (written.size > 0 && pending.length + events.length === 0)
    throw new Error(`written without a trail record: ${[...written].join(', ')}`)
  await tx.flush()
  await notifyListeners(deps.listeners, tx, events)
  const questions = await guard.checkAfter()
  beforeCommit?.(questions)
  if (caller.submission && typeof result === 'string')
    await db.updateTable('submission').set({location: result}).where('id', '=', caller.submission).execute()
  return result
}

async function redactEventReason(listeners: readonly Listener[], db: Reader, event: NewEvent): Promise<void> {
  for (const {hears, redactReason} of listeners)
    if (redactReason && event.reason && hears?.includes(event.subject))
      event.reason = await redactReason(db, event.subjectId, event.reason)
}

const maxListenerRounds = 10

/**
 * Passes the recorded events to the listeners. Events that a listener records and flushes are passed on in a further
 * round.
 */
async function notifyListeners(listeners: readonly Listener[], tx: Tx, events: RecordedEvent[]): Promise<void> {
  for (let round = 0; events.length > 0; round += 1) {
    if (round === maxListenerRounds) throw new Error(`listeners do not come to rest: ${events[0]?.type}`)
    const fresh = events.splice(0)
    for (const listener of listeners) {
      const heard = filterListenerEvents(listener, fresh)
      if (heard.length > 0) await listener.listen?.(tx, heard)
    }
  }
}

/** Tables that serve the program rather than the office's records: writing to them needs no event. */
export const housekeepingTables = new Set([
  'event',
  'event_payload',
  'trail_seal',
  'import_row',
  // The rows of an imported ledger. The trail records their count, total and hash.
  'ledger_row',
  // This table stores how an uploaded file was parsed, and import choices not yet submitted. It needs no events of its
  // own, because the audit trail records the file and the submitted choices.
  'sent_table',
  // The content chunks of a file. The trail records the file's own row.
  'file_chunk',
  // The pages and text extracted from a file.
  'file_rendition',
  // The calculated page numbers of a meeting's combined documents. The audit trail already records the edits that
  // change them.
  'pack_section',
  // A secretary's draft of a meeting's proceedings.
  'proceedings_draft',
  // Archived copies of issued documents. They need no audit event of their own, because sending the document is already
  // logged.
  'issued_paper',
  // How a draft was printed. The trail records a change of its signer or letter head with the document's record.
  'document_draft',
  'submission',
  'job',
  // The email outbox. The trail records the events that the emails are about.
  'mail',
  'mail_lease',
  'mail_piece',
  // Entries in the traffic log need no audit event. The audit trail records only exports of the log and how far back
  // the log goes.
  'traffic_line',
  // Tables that track which notifications have been sent, and which changes users have yet to be told about.
  'notice_told',
  'notice_change',
  'agenda_change_seen',
  // Stores which users are reminded on their Today page to hand over an official's responsibilities. It needs no audit
  // events, because it is derived from other records.
  'handover_notice',
  'session',
  'sign_in_failure',
  'session_mark',
  // The last system time known to be correct. Updating it needs no audit event, but a user's confirmation of the date
  // is logged.
  'trusted_time',
  // Compliance results, which are derived from the records and the rules. The audit trail gets one event for a whole
  // check instead of one per row.
  'rule_result',
  'rule_result_past',
  'rule_result_of_day',
  'rule_forecast',
  'rule_impact',
  'removed_breach',
  'statement_secret_result',
  'checked_day',
  'check_cursor',
  'check_pending',
  'check_state',
  // The records that violate an invariant, derived from the records.
  'invariant_violation',
  // Hashes of the proposals from which texts were written. The trail records the texts themselves.
  'text_basis',
  // The search index, derived from the records.
  'search_entry',
  'search_trigram',
])

function trackWrittenTables(written: Set<string>): KyselyPlugin {
  return {
    transformQuery({node}) {
      const table = writtenTable(node)
      if (table && !housekeepingTables.has(table)) written.add(table)
      return node
    },
    transformResult: async ({result}) => result,
  }
}

function writtenTable(node: RootOperationNode): string | null {
  if (InsertQueryNode.is(node)) return node.into ? getTableName(node.into) : 'insert'
  if (UpdateQueryNode.is(node)) return node.table ? getTableName(node.table) : 'update'
  if (DeleteQueryNode.is(node)) return getTableName(node.from.froms[0])
  if (RawNode.is(node)) return isReadStatement(node) ? null : 'raw statement'
  return null
}

/** A raw statement may begin with a fragment that is itself raw, as a union of selects does. */
function isReadStatement({sqlFragments: [start = ''], parameters: [first]}: RawNode): boolean {
  if (start.trim() === '' && first && RawNode.is(first)) return isReadStatement(first)
  return /^\s*(select|with)\b/i.test(start)
}

const getTableName = (node: OperationNode | undefined): string =>
  node && TableNode.is(node) ? snakeCase(node.table.identifier.name) : 'a table'

/**
 * Stores the one-time ID of a form submission, so that the form cannot take effect twice.
 * @throws Refusal conflict if the ID was already used, with the URL that the first submission led to
 */
async function claimSubmission(db: Writer, tx: Tx, submission: string): Promise<void> {
  try {
    await db
      .insertInto('submission')
      .values({id: submission, accountId: tx.actor.accountId, at: tx.now, location: null})
      .execute()
  } catch (error) {
    if (!isDuplicateKeyError(error)) throw error
    const first = await db
      .selectFrom('submission')
      .select(['location', 'accountId'])
      .where('id', '=', submission)
      .executeTakeFirst()
    const mine = first?.accountId === tx.actor.accountId
    throw conflict('refusal.sentTwice', {location: mine ? (first?.location ?? null) : null})
  }
}
