// Keeps the people concerned by an offer, and by its agenda items, equal to those whom the offered record concerns now.

import {type Deps, type Listener, type Tx, transact} from '#core'
import {pluckIds} from '#lib'
import {followCitedResolutions} from '#modules/personnel'
import type {AffectedPerson, AgendaProposalKind} from '#services/agenda-offers'
import type {JobRunner} from '#services/jobs'
import {joinPartyNames, recordAgendaChange} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAgendaItemParties, setAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {changesItemParties, syncUndecidedRecusals} from '../agenda/recusal.listener.ts'
import {invalidateCommitteeAbilities} from '../agenda/recusal.store.ts'
import {syncItemRecusals} from '../agenda/recusal-detection.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {syncOfferedAnnex} from './annex-sync.ts'
import {listOfferedRecords, listPendingOfferedRecords, listSourcesOfItems, proposedAgendaItems} from './offer.store.ts'
import {getAgendaProposalKinds, parseAffectedPeople} from './offer.ts'
import {listOfferedMatters} from './source.store.ts'
import type {OfferedPerson} from './tables.ts'
import {syncOfferedTexts} from './text-sync.ts'

type OfferedRecord = {subject: string; subjectId: string}

const personKey = ({officialId, name}: AffectedPerson) => officialId ?? name
const collectKeys = (people: readonly AffectedPerson[]) => new Set(people.map(personKey))

/**
 * Updates a record's offers and its undecided agenda items. A decided item keeps the people about whom it was decided.
 * Anyone added later is kept out of it through the offer's list (see `concerned-items.store.ts`).
 */
async function syncOfferedParties(tx: Tx, kind: AgendaProposalKind, {subject, subjectId}: OfferedRecord) {
  const matters = await listOfferedMatters(tx.db, subject, [subjectId])
  const offers = matters.map(({offer}) => offer).filter(({state}) => state === 'waiting' || state === 'placed')
  if (offers.length === 0) return
  const items = (matters[0]?.items ?? []).filter(({state}) => state === 'waiting' || state === 'open')
  const parties = await listAgendaItemParties(tx.db, pluckIds(items))
  const former = offers.flatMap(parseAffectedPeople)
  const listed = collectKeys(parties)
    .difference(collectKeys(former))
    .union(collectKeys(former.filter(({wasListed}) => wasListed)))
  const people: OfferedPerson[] = (await kind.concerned(tx.db, subjectId)).map((person) =>
    listed.has(personKey(person)) ? {...person, wasListed: true} : person,
  )
  const removed = collectKeys(former).difference(collectKeys(people)).difference(listed)
  const concerned = JSON.stringify(people)
  const outdated = offers.filter((offer) => JSON.stringify(parseAffectedPeople(offer)) !== concerned)
  for (const offer of outdated) await proposedAgendaItems.update(tx, offer, {concerned})
  for (const item of items) {
    const before = parties.filter(({itemId}) => itemId === item.id)
    const staying = before.filter((party) => !removed.has(personKey(party)))
    const stayingKeys = collectKeys(staying)
    const added = people.filter((person) => !stayingKeys.has(personKey(person)))
    if (added.length > 0 || staying.length < before.length)
      await changeParties(tx, item, before, [...staying, ...added], outdated.length > 0)
  }
  if (outdated.length > 0) await invalidateCommitteeAbilities(tx)
  return outdated.length > 0
}

async function changeParties(
  tx: Tx,
  {id, heldOn}: AgendaItemTable & {heldOn: string},
  before: readonly AffectedPerson[],
  after: readonly AffectedPerson[],
  hasRecordChanged: boolean,
): Promise<void> {
  const item = await agendaItems.locked(tx, id, null)
  // This precedes the lifting of recusals, so that somebody who is no longer concerned does not see it.
  if (hasRecordChanged && item.toldOn !== null)
    await recordAgendaChange(tx, item, {
      kind: item.annex ? 'annex' : 'parties',
      titleBefore: null,
      titleAfter: item.title,
      isAutomatic: true,
    })
  await setAgendaItemParties(tx.db, id, after)
  const payload = {before: {parties: joinPartyNames(before)}, after: {parties: joinPartyNames(after)}}
  await agendaItems.change(tx, item, {}, 'changed', payload)
  await syncItemRecusals(tx, item, await listSeatsOnDate(tx.db, item.committeeId, heldOn))
}

/**
 * Follows every change of an offered record in the same transaction. It also follows the record's agenda items, so that
 * an edit of an item's list cannot admit somebody whom the record concerns.
 */
export function createPartyListener(deps: Deps): Listener {
  const kinds = getAgendaProposalKinds(deps.modules)
  const dependencies = [...kinds.values()].flatMap(({concernedDependsOn = []}) => concernedDependsOn)
  return {
    hears: [...kinds.keys(), ...dependencies, agendaItemSubject],
    async listen(tx, events) {
      const ids = events.filter(({subject}) => kinds.has(subject)).map(({subjectId}) => subjectId)
      const itemIds = events.filter(changesItemParties).map(({subjectId}) => subjectId)
      const dependent = [...kinds]
        .filter(([, {concernedDependsOn}]) => events.some(({subject}) => concernedDependsOn?.includes(subject)))
        .map(([subject]) => subject)
      const records = [
        ...(await listOfferedRecords(tx.db, [...ids, ...(await listSourcesOfItems(tx.db, itemIds))])),
        ...(await listPendingOfferedRecords(tx.db, dependent)),
      ]
      for (const record of new Map(records.map((each) => [each.subject + each.subjectId, each])).values()) {
        const kind = kinds.get(record.subject)
        if (!kind) continue
        await syncOfferedAnnex(tx, kind, record, await syncOfferedParties(tx, kind, record))
        await syncOfferedTexts(tx, deps, kind, record)
      }
      await tx.flush()
    },
  }
}

/** A one-off upgrade job that updates the offers and agenda items whose records changed after they were offered. */
export const syncAllOfferedParties: JobRunner = async (deps, {caller, signal}) => {
  const kinds = getAgendaProposalKinds(deps.modules)
  for (const record of await listOfferedRecords(deps.db, null)) {
    if (signal.aborted) return null
    const kind = kinds.get(record.subject)
    if (!kind) continue
    await transact(deps, caller, async (tx) => {
      const hasNewTexts = await syncOfferedTexts(tx, deps, kind, record)
      const hasNewAnnex = await syncOfferedAnnex(tx, kind, record)
      if ((await syncOfferedParties(tx, kind, record)) || hasNewTexts || hasNewAnnex)
        tx.record({type: 'committee.offer.parties-updated', subject: record.subject, subjectId: record.subjectId})
    })
  }
  await transact(deps, caller, syncUndecidedRecusals)
  await transact(deps, caller, (tx) => followCitedResolutions(tx, deps))
  return {}
}
