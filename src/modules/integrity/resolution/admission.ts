// An account that may have passed to another person since a case was sent to the sub-commission cannot read the case
// bundle until the case manager confirms the account.

import type {Reader} from '#core'
import {notFound} from '#lib'
import {type Matter, mattersOf, peopleReached} from '#modules/committee'
import type {Day} from '#thai'
import {stepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {isBarred} from '../docket/guard.ts'
import {type AtRow, peopleForm} from '../docket/people/people.ts'
import {within} from '../inquiry/members.ts'
import * as ask from '../step/ask.ts'
import {writeStep} from '../step/step-write.ts'
import {handOvers} from './item-file.store.ts'
import {answerIn} from './resolution.ts'

/**
 * Finds which of the accounts may have changed owner since the case was first sent to the sub-commission, and are not
 * yet confirmed. Sending the case again does not confirm them.
 */
export async function unadmitted(db: Reader, dossier: Dossier, accountIds: string[]) {
  const [sent] = within(dossier, 'sent-to-committee')
  const admitted = within(dossier, 'note').map(({details}) => details.admits)
  return sent ? (await handOvers(db, accountIds, sent.recordedAt)).filter(({id}) => !admitted.includes(id)) : []
}

/** Lists the unconfirmed accounts of the members and secretaries who have yet to decide a matter. */
export async function awaitingKeeper(of: {db: Reader; today: Day}, dossier: Dossier, matter: Matter) {
  const people = answerIn(matter) ? [] : await peopleReached(of, matter)
  const ids = people.flatMap((person) => (isBarred(dossier, person) ? [] : (person.accountId ?? [])))
  return unadmitted(of.db, dossier, ids)
}

/**
 * Returns the unconfirmed account change that the URL refers to.
 * @throws Refusal not-found if there is none.
 */
async function named(at: AtRow) {
  const sent = within(at, 'sent-to-committee').map(({id}) => id)
  for (const matter of await mattersOf(at.db, stepSubject, sent)) {
    const found = (await awaitingKeeper(at, at, matter)).find(({id}) => id === at.row)
    if (found) return found
  }
  throw notFound()
}

export const memberAdmission = peopleForm({
  name: 'memberAdmission',
  path: 'members/:row/admission',
  by: 'assign',
  async asks(at) {
    const {name, accountName} = await named(at)
    return {reason: ask.text(240, {values: {name, account: accountName}})}
  },
  async act(tx, at, {reason}) {
    const {id, name} = await named(at)
    const summary = [{label: 'dockets.memberAdmission.title', value: name}]
    await writeStep(tx, at, {kind: 'note', details: {admits: id}, words: reason, said: summary})
  },
})
