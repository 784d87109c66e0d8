import type {Tx} from '#core'
import {newId} from '#lib'
import {findAccountActor} from '#services/accounts'
import type {BulkContext, BulkPlan} from '#services/lists'
import {isMailEnabled} from '#services/mail'
import {notifyAccountsSoon, selectAccountsAcceptingRequestMail} from '#services/notifications'
import {deleteRemindersBefore, insertReminders, loadLatestReminders} from './reminder.store.ts'
import {firstRecentReminderDay} from './reminder.ts'

export type ReminderTarget = {
  id: string
  /** Why the user cannot send a reminder of this record. */
  refusals: readonly string[]
  /** The accounts that may be responsible. Only those for which the kind lists the record as owed are reminded. */
  accountIds: readonly string[]
  /** Records the event in the record's history. */
  recordEvent(tx: Tx, fields: {after: {reminded: string}}): void
}

type Recipient = {accountId: string; name: string}

/** Finds the recipients of each record, with their own permissions. */
async function loadRecipients(context: BulkContext, kindName: string, targets: readonly ReminderTarget[]) {
  const {deps, db, today} = context
  const kind = await deps.modules.find(({reminders}) => reminders?.[kindName])?.reminders?.[kindName]?.()
  if (!kind) throw new Error(`no such kind of reminder: ${kindName}`)
  const pairs = targets.flatMap(({id, accountIds}) => accountIds.map((accountId) => ({id, accountId})))
  const recipients = new Map<string, Recipient[]>()
  for (const [accountId, own] of Map.groupBy(pairs, ({accountId}) => accountId)) {
    const actor = await findAccountActor(db, accountId, today)
    if (!actor) continue
    const person = {actor, ability: await deps.abilityOf(actor, db)}
    const ids = own.map(({id}) => id)
    for (const {id} of await kind.listOwed(context, person, ids))
      recipients.getOrInsert(id, []).push({accountId, name: actor.name})
  }
  return recipients
}

/** Plans the bulk action that reminds the people who are responsible for some records. */
export async function planReminders(
  context: BulkContext,
  kind: string,
  targets: readonly ReminderTarget[],
): Promise<BulkPlan> {
  const {deps, db, today, t} = context
  const allowed = targets.filter(({refusals}) => refusals.length === 0)
  const recipients = await loadRecipients(context, kind, allowed)
  const accountIds = [...new Set([...recipients.values()].flat().map(({accountId}) => accountId))]
  const emailed = new Set(isMailEnabled(deps) ? await selectAccountsAcceptingRequestMail(db, accountIds) : [])
  const since = firstRecentReminderDay(today)
  const latest = await loadLatestReminders(db, [...recipients.keys()], since)
  const describeRecipient = ({accountId, name}: Recipient) =>
    t(emailed.has(accountId) ? 'reminder.onTodayAndByMail' : 'reminder.onToday', {name})
  return {
    outcomes: targets.map(({id, refusals}) => {
      const people = recipients.get(id)
      if (!people) return {id, refusals: refusals.length > 0 ? refusals : [t('reminder.nobody')]}
      const last = latest.get(id)
      return {
        id,
        change: t('reminder.change', {names: people.map(describeRecipient).join(', ')}),
        warnings: last ? [t('reminder.recently', {name: last.senderName, day: last.sentOn})] : [],
      }
    }),
    async write(tx) {
      const sent = {kind, senderId: tx.actor.accountId ?? '', sentOn: today}
      const rows = allowed.flatMap(({id: recordId, recordEvent}) => {
        const people = recipients.get(recordId) ?? []
        if (people.length > 0) recordEvent(tx, {after: {reminded: people.map(({name}) => name).join(', ')}})
        return people.map(({accountId}) => ({id: newId(), recordId, accountId, ...sent}))
      })
      await deleteRemindersBefore(tx.db, since)
      await insertReminders(tx.db, rows)
      await notifyAccountsSoon(tx, deps, [...emailed])
    },
  }
}
