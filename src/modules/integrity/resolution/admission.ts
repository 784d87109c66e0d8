// Protects case documents from a takeover of a sub-commission member's account. If the account may have changed hands
// since the case was referred, for example through a password link, it cannot read the documents until the case manager
// confirms its owner.

import type {Reader} from '#core'
import {notFound} from '#lib'
import {listMatterRecipients, listOfferedMatters, type MatterProposedForAgenda} from '#modules/committee'
import type {Day} from '#thai'
import {docketStepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {isBarredFromDocket} from '../docket/guard.ts'
import {type DocketPeopleFormContext, defineDocketPeopleForm} from '../docket/people/people.ts'
import {filterStepsByKind} from '../inquiry/members.ts'
import * as ask from '../step/ask.ts'
import {writeStep} from '../step/step-write.ts'
import {listAccountOwnerChanges} from './item-file.store.ts'
import {getSubcommitteeAnswer} from './resolution.ts'

/**
 * Finds the user accounts that may have changed hands since the case was first sent to the civil service
 * sub-commission. Accounts whose owner has since been confirmed are left out. Sending the case again does not count as
 * confirmation.
 */
export async function findUnconfirmedAccounts(db: Reader, dossier: Dossier, accountIds: string[]) {
  const [sent] = filterStepsByKind(dossier, 'sent-to-committee')
  const admitted = filterStepsByKind(dossier, 'note').map(({details}) => details.admits)
  return sent
    ? (await listAccountOwnerChanges(db, accountIds, sent.recordedAt)).filter(({id}) => !admitted.includes(id))
    : []
}

/**
 * Lists the committee members and secretaries whose accounts may have changed owner since a case was sent to the
 * committee, and have not been confirmed since. The list is empty once the committee has answered.
 */
export async function listMembersAwaitingConfirmation(
  of: {db: Reader; today: Day},
  dossier: Dossier,
  matter: MatterProposedForAgenda,
) {
  const people = getSubcommitteeAnswer(matter) ? [] : await listMatterRecipients(of, matter)
  const ids = people.flatMap((person) => (isBarredFromDocket(dossier, person) ? [] : (person.accountId ?? [])))
  return findUnconfirmedAccounts(of.db, dossier, ids)
}

/**
 * Finds the committee member's account that the user is about to confirm, identified by the URL. An account needs
 * confirming if it may have changed owner since the case was sent to the committee.
 * @throws Refusal not-found if there is none.
 */
async function requireUnconfirmedAccount(at: DocketPeopleFormContext) {
  const sent = filterStepsByKind(at, 'sent-to-committee').map(({id}) => id)
  for (const matter of await listOfferedMatters(at.db, docketStepSubject, sent)) {
    const found = (await listMembersAwaitingConfirmation(at, at, matter)).find(({id}) => id === at.row)
    if (found) return found
  }
  throw notFound()
}

export const memberAccountConfirmationForm = defineDocketPeopleForm({
  name: 'memberAdmission',
  path: 'members/:row/admission',
  by: 'assign',
  async asks(at) {
    const {name, accountName} = await requireUnconfirmedAccount(at)
    return {reason: ask.text(240, {values: {name, account: accountName}})}
  },
  async act(tx, at, {reason}) {
    const {id, name} = await requireUnconfirmedAccount(at)
    const summary = [{label: 'dockets.memberAdmission.title', value: name}]
    await writeStep(tx, at, {kind: 'note', details: {admits: id}, words: reason, said: summary})
  },
})
