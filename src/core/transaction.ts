// Transactions with their audit trail: one that writes without recording an event cannot commit.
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
import {type Clock, conflict, forbidden, hasClockLeapt, type Keys, Refusal} from '#lib'
import {snakeCase} from './db/camel-case.ts'
import type {Database, Writer} from './db/database.ts'
import {isBusy, isDuplicate} from './db/dialect.ts'
import {withKnownOutcome} from './db/mysql/cluster.ts'
import {tryAgain} from './db/try-again.ts'
import {type Ability, type Action, can, type Subject} from './permissions/ability.ts'
import {type Actor, nameInTrail} from './permissions/actor.ts'
import {type Alert, isLook, type NewEvent, needsNoDate} from './trail/event.ts'
import type {EventTable} from './trail/tables.ts'
import {appendEvents} from './trail/trail.store.ts'

/** Who makes a request, and from where. */
export type Caller = {
  actor: Actor
  ability: Ability
  address: string | null
  requestId: string | null
  /** The one-time id of the submitted form: submitted twice, it takes effect once. */
  submission?: string | null
  /** The transaction only notes what was seen, so it goes on while the clock is in doubt. */
  isReading?: true
}

export type Tx = {
  db: Writer
  caller: Caller
  actor: Actor
  ability: Ability
  now: string
  today: string
  /** @throws Refusal forbidden, unless the actor's ability allows the action on this row */
  require<S extends Subject>(action: Action<S>, subject: S, row: object, field?: string): void
  /** Records what was done; at least one event for every transaction that writes. */
  record(...pending: NewEvent[]): void
  /** Writes the events recorded so far, so that work on many thousands of records need not keep them all in memory. */
  flush(): Promise<void>
}

/** Runs in the same transaction after events were recorded, for instance to plan a check. */
export type Listener = EventFilter & {listen(tx: Tx, events: readonly Recorded[]): Promise<void> | void}

/** The subjects whose changes a listener handles; by default every event. */
export type EventFilter = {hears?: readonly string[]}

export const eventsFor = ({hears}: EventFilter, events: readonly Recorded[]): readonly Recorded[] =>
  hears ? events.filter(({subject, type}) => hears.includes(subject) && !isLook(type)) : events

/** The part of an event that says which record it is about. */
export type Recorded = Pick<EventTable, 'type' | 'subject' | 'subjectId'> & {alert?: Alert & {unitId: string | null}}

export type TxDeps = {
  db: Kysely<Database>
  clock: Clock
  keys: Keys
  listeners: Listener[]
  /** Set while the example province is written. Returns `Payload.storyAt` for the events that are written at `at`. */
  storyInstantOf?(clock: Clock, at: string): string | undefined
}

/**
 * Runs `act` in a transaction and commits it with its trail. After a deadlock, when the database is busy or a node of
 * it fails, the whole is tried again.
 * @throws Refusal as thrown by `act`, or busy after some seconds; Error when something was written and nothing recorded
 */
export const transact = <T>(deps: TxDeps, caller: Caller, act: (tx: Tx) => Promise<T>): Promise<T> =>
  tryAgain(() => withKnownOutcome(deps, deps.db.transaction(), (db) => attempt(deps, caller, db, act))).catch(
    (error) => {
      throw isBusy(error) ? new Refusal('busy', {key: 'refusal.busy'}) : error
    },
  )

async function attempt<T>(deps: TxDeps, caller: Caller, raw: Writer, act: (tx: Tx) => Promise<T>): Promise<T> {
  let pending: NewEvent[] = []
  const events: Recorded[] = []
  const written = new Set<string>()
  const db = raw.withPlugin(noticeWrites(written)) as Writer
  const {actor, ability} = caller
  // its day and ids are those of the wait, even if the date is confirmed before it ends
  const beganInDoubt = hasClockLeapt()
  const now = deps.clock.now()
  const at = deps.clock.inTrail?.() ?? now
  const origin = {
    accountId: actor.accountId,
    actor: nameInTrail(actor),
    at,
    storyAt: deps.storyInstantOf?.(deps.clock, at),
    address: caller.address,
    requestId: caller.requestId,
  }
  const tx: Tx = {
    db,
    caller,
    actor,
    ability,
    now,
    today: deps.clock.today(),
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
      const isInDoubt = beganInDoubt || hasClockLeapt()
      if (isInDoubt && !caller.isReading && !some.every(({type}) => needsNoDate(type))) throw conflict('refusal.clock')
      await appendEvents(db, deps.keys, origin, some)
      // keeps only what listeners need, to save memory when many thousands of records change
      for (const {type, subject, subjectId, unitId = null, alert} of some)
        events.push({type, subject, subjectId, ...(alert && {alert: {...alert, unitId}})})
    },
  }
  if (caller.submission) await claim(db, tx, caller.submission)
  const result = await act(tx)
  if (written.size > 0 && pending.length + events.length === 0)
    throw new Error(`written without a trail record: ${[...written].join(', ')}`)
  await tx.flush()
  await notifyListeners(deps.listeners, tx, events)
  if (caller.submission && typeof result === 'string')
    await db.updateTable('submission').set({location: result}).where('id', '=', caller.submission).execute()
  return result
}

const mostRounds = 10

/** Events that a listener records and flushes go to the listeners in the next round. */
async function notifyListeners(listeners: readonly Listener[], tx: Tx, events: Recorded[]): Promise<void> {
  for (let round = 0; events.length > 0; round += 1) {
    if (round === mostRounds) throw new Error(`listeners do not come to rest: ${events[0]?.type}`)
    const fresh = events.splice(0)
    for (const listener of listeners) {
      const heard = eventsFor(listener, fresh)
      if (heard.length > 0) await listener.listen(tx, heard)
    }
  }
}

/** Tables that serve the program rather than the office's records: writing to them needs no event. */
export const housekeeping = new Set([
  'event',
  'event_payload',
  'trail_seal',
  'import_row',
  // the rows of a ledger; their number, total and hash are in the trail
  'ledger_row',
  // how a file was read, and choices not sent yet; the file and the answers are in the trail
  'sent_table',
  // chunks of a file; the file's own row is in the trail
  'file_chunk',
  // the pages and the text that were read from a file
  'file_rendition',
  // the page numbers of a meeting's pack; what changed its pages is in the trail
  'pack_section',
  // what a secretary has typed about a meeting but not recorded yet
  'proceedings_draft',
  // a document as it was issued; the event that sent it is in the trail
  'issued_paper',
  'submission',
  'job',
  // the outbox; the events that a mail is about are in the trail
  'mail',
  'mail_lease',
  'mail_piece',
  // the traffic log; its exports, and how far back it reaches, are in the trail
  'traffic_line',
  // notifications already sent, and changes that still wait for theirs
  'notice_told',
  'notice_change',
  'agenda_change_seen',
  // whose Today tells of a handover, derived from the records
  'handover_notice',
  'session',
  'sign_in_failure',
  'session_mark',
  // the last time that was believed; a confirmation of the date is in the trail
  'trusted_time',
  // results that follow from the records and the law; each check is in the trail, once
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
  // the search index, derived from the records
  'search_entry',
  'search_trigram',
])

function noticeWrites(written: Set<string>): KyselyPlugin {
  return {
    transformQuery({node}) {
      const table = writtenTable(node)
      if (table && !housekeeping.has(table)) written.add(table)
      return node
    },
    transformResult: async ({result}) => result,
  }
}

function writtenTable(node: RootOperationNode): string | null {
  if (InsertQueryNode.is(node)) return node.into ? named(node.into) : 'insert'
  if (UpdateQueryNode.is(node)) return node.table ? named(node.table) : 'update'
  if (DeleteQueryNode.is(node)) return named(node.from.froms[0])
  if (RawNode.is(node)) return /^\s*(select|with)\b/i.test(node.sqlFragments[0] ?? '') ? null : 'raw statement'
  return null
}

const named = (node: OperationNode | undefined): string =>
  node && TableNode.is(node) ? snakeCase(node.table.identifier.name) : 'a table'

/** Claims a submission id. @throws Refusal conflict for a repeated one, with the location of the first result */
async function claim(db: Writer, tx: Tx, submission: string): Promise<void> {
  try {
    await db
      .insertInto('submission')
      .values({id: submission, accountId: tx.actor.accountId, at: tx.now, location: null})
      .execute()
  } catch (error) {
    if (!isDuplicate(error)) throw error
    const first = await db
      .selectFrom('submission')
      .select(['location', 'accountId'])
      .where('id', '=', submission)
      .executeTakeFirst()
    const mine = first?.accountId === tx.actor.accountId
    throw conflict('refusal.sentTwice', {location: mine ? (first?.location ?? null) : null})
  }
}
