import type {Ability, Reader} from '#core'
import {notBarred} from '../docket/access.store.ts'

/** The docket of a step, unless it is closed to him. Whether anything opens it to him is asked before. */
export const unbarredDocketOf = (db: Reader, ability: Ability, stepId: string) =>
  db
    .selectFrom('docket')
    .innerJoin('docketStep', 'docketStep.docketId', 'docket.id')
    .selectAll('docket')
    .where('docketStep.id', '=', stepId)
    .where('docket.destroyedOn', 'is', null)
    .where(notBarred(ability))
    .executeTakeFirst()

/** When these accounts last got a password through a link or were tied anew, if that was after an instant. */
export async function handOvers(db: Reader, accountIds: string[], since: string) {
  const rows = await db
    .selectFrom('event')
    .innerJoin('account', 'account.id', 'event.subjectId')
    .select(['event.id', 'account.id as accountId', 'account.name', 'account.accountName'])
    .where('event.subject', '=', 'Account')
    .where('event.subjectId', 'in', ['', ...accountIds])
    .where('event.type', 'in', [
      'identity.account.link-used',
      'identity.account.tied',
      'identity.account.sign-on-linked',
    ])
    .where('event.at', '>', since)
    .orderBy('event.id')
    .execute()
  return [...new Map(rows.map((row) => [row.accountId, {...row, id: String(row.id)}])).values()]
}
