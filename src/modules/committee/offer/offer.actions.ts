// The form fields and actions that propose a record to a committee (an offer) and put it on an agenda.
import {type Ability, type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import {type AgendaProposalKind, serializeAnnex} from '#services/agenda-offers'
import type {Day} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {requiredCheckboxIdsSchema, requiredText} from '#web/fields'
import {addAgendaItemWithRecusals, lockMeetingAgenda} from '../agenda/agenda-item.actions.ts'
import {agendaPartField} from '../agenda/agenda-item.fields.ts'
import {agendaParts} from '../agenda/agenda-item.ts'
import {findInterestConflictsByMatter} from '../agenda/recusal-detection.ts'
import {listUpcomingMeetings, lockCommitteeRow} from '../meeting/meeting.store.ts'
import type {MeetingTable} from '../tables.ts'
import {
  committeesOfProvince,
  listAgendaProposalsForRecords,
  listPendingAgendaOffers,
  listRecordsAwaitingCommitteeDecision,
  type OfferRow,
  proposedAgendaItems,
} from './offer.store.ts'
import {getAgendaProposalKinds, parseAffectedPeople, toAgendaItemTexts, toOfferTitle} from './offer.ts'
import {proposalSubject} from './proposal.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

export const offerFields = {
  subject: field.hidden(requiredText(60)),
  ids: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema()),
  meetingId: field.reference({kind: 'radios', label: 'offer.field.meeting', optional: true}),
  part: field.radios(agendaParts, 'agenda.part', {label: 'agenda.field.part', optional: true}),
  committeeId: field.reference({kind: 'radios', label: 'offer.field.committee', optional: true}),
  note: field.textarea(4000, {help: 'offer.field.noteHelp', optional: true}),
  withFiles: field.checkbox({help: 'offer.field.withFilesHelp', optional: true}),
}
type OfferInput = Omit<Input<typeof offerFields>, 'meetingId' | 'part'>

export const offerPlacementFields = {
  meetingId: field.reference({kind: 'radios', label: 'offer.field.meeting'}),
  part: agendaPartField,
}
type PlacingInput = VersionedInput<typeof offerPlacementFields>

type OfferCaller = Pick<Caller, 'ability' | 'actor'>

/**
 * Lists the proposed agenda items that wait for this secretary. Items that concern the secretary or a relative are left
 * to another secretary.
 */
export const listAgendaProposalsForSecretary = async (
  of: {db: Reader; today: Day},
  {ability, actor}: OfferCaller,
): Promise<OfferRow[]> => excludeOffersConcerningUser(of, actor, await listPendingAgendaOffers(of.db, ability))

export async function excludeOffersConcerningUser<Row extends ProposedAgendaItemTable>(
  of: {db: Reader; today: Day},
  actor: OfferCaller['actor'],
  rows: Row[],
): Promise<Row[]> {
  if (rows.length === 0 || actor.accountId === null) return rows
  const {accountId, officialId, name} = actor
  const lists = rows.map(parseAffectedPeople)
  const found = await findInterestConflictsByMatter(of, [{id: accountId, accountId, officialId, name}], lists)
  return rows.filter((_, at) => found[at]?.length === 0)
}

/**
 * Returns the definition of how records of this type are proposed for a committee's agenda, if the user may propose
 * them.
 * @throws Refusal not-found
 */
export function requireAgendaProposalKind(
  {modules}: Pick<Deps, 'modules'>,
  {ability}: Pick<Caller, 'ability'>,
  subject: string,
): AgendaProposalKind {
  const kind = getAgendaProposalKinds(modules).get(subject)
  if (!kind?.may(ability)) throw notFound()
  return kind
}

/**
 * Proposes records to a committee, each as a separate agenda item.
 * @returns the IDs of the offers
 * @throws Refusal not-found; invalid at `ids`: the user may not propose the record, or the committee already has it;
 * invalid at `committeeId`
 */
export async function proposeRecordsToCommittee(tx: Tx, deps: Deps, input: OfferInput): Promise<string[]> {
  const {subject, ids, note} = input
  const kind = requireAgendaProposalKind(deps, tx, subject)
  const offers = await kind.offers({db: tx.db, clock: deps.clock}, tx.ability, {ids})
  const [first] = offers
  if (!first || offers.length < ids.length) throw invalidField('ids', 'offer.problem.gone')
  const committee = (await committeesOfProvince(tx.db, first.unitId)).find(({id}) => id === input.committeeId)
  if (!committee) throw invalidField('committeeId', 'form.choiceRequired')
  // The lock serialises two users who propose the same record at the same time.
  await lockCommitteeRow(tx.db, committee.id)
  const before = (await listAgendaProposalsForRecords(tx.db, subject, ids)).filter(
    ({committeeId, state}) => committeeId === committee.id && state === 'waiting',
  )
  const pendingIds = new Set([
    ...before.map(({subjectId}) => subjectId),
    ...(await listRecordsAwaitingCommitteeDecision(tx.db, committee.id, ids)).map(({sourceId}) => sourceId),
  ])
  const duplicates = offers.filter(({id}) => pendingIds.has(id))
  const problems: Problem[] = duplicates.map(({title}) => ({
    field: 'ids',
    message: {key: 'offer.problem.thereAlready', values: {title}},
  }))
  for (const id of ids) {
    const key = note && (await kind.note?.problem({db: tx.db, keys: deps.keys}, id, note))
    if (key && !problems.some(({field}) => field === 'note')) problems.push({field: 'note', message: {key}})
  }
  if (problems.length > 0) throw invalid(problems)
  const offerIds: string[] = []
  for (const {id: subjectId, unitId, title, background, proposal, secret} of offers) {
    const row = {
      committeeId: committee.id,
      unitId: committee.unitId,
      subject,
      subjectId,
      title: toOfferTitle(title),
      background,
      proposal,
      annex: serializeAnnex(await kind.annex?.(tx.db, subjectId)),
      secrecy: secret ? 'secret' : 'open',
      concerned: JSON.stringify(await kind.concerned(tx.db, subjectId)),
      note,
      withFiles: kind.sharesFiles && input.withFiles ? 1 : null,
      state: 'waiting',
    } as const
    offerIds.push(await proposedAgendaItems.add(tx, row, 'made', {subject, unitId, after: {name: committee.name}}))
  }
  return offerIds
}

const maxMeetings = 50

/** Lists the upcoming meetings on whose agendas the user may put an offer, the nearest first. */
export const listMeetingsForOffers = async (db: Reader, ability: Ability, today: Day) =>
  (await listUpcomingMeetings(db, ability, today, maxMeetings)).filter((row) =>
    can(ability, 'place', 'AgendaOffer', row),
  )

/**
 * Proposes records and, if a meeting is chosen, puts them on its agenda. A record that concerns the user waits for
 * another secretary.
 * @returns the number of records that wait for a secretary
 * @throws Refusal as `proposeRecordsToCommittee`; invalid at `meetingId`
 */
export async function proposeAndPlaceRecords(tx: Tx, deps: Deps, input: Input<typeof offerFields>): Promise<number> {
  const {meetingId, part} = input
  if (meetingId === null) return (await proposeRecordsToCommittee(tx, deps, input)).length
  const meeting = (await listMeetingsForOffers(tx.db, tx.ability, tx.today)).find(({id}) => id === meetingId)
  if (!meeting) throw invalidField('meetingId', 'form.choiceUnknown')
  const ids = await proposeRecordsToCommittee(tx, deps, {...input, committeeId: meeting.committeeId})
  const offers = (await listAgendaProposalsForSecretary(tx, tx)).filter(({id}) => ids.includes(id))
  for (const {id, version} of offers) await acceptAgendaOffer(tx, id, {meetingId, part: part ?? '4', version})
  return ids.length - offers.length
}

/**
 * Locks a proposed agenda item that is waiting for the secretary to accept or reject it.
 * @throws Refusal not-found: the proposal does not exist, or concerns the user personally; conflict: someone has
 * already dealt with it
 */
async function lockWaitingOffer(tx: Tx, id: string, version: number): Promise<OfferRow> {
  const seen = (await listAgendaProposalsForSecretary(tx, tx)).find((row) => row.id === id)
  const row = await proposedAgendaItems.locked(tx, id, null)
  if (!can(tx.ability, 'place', 'AgendaOffer', row) || (row.state === 'waiting' && !seen)) throw notFound()
  if (!seen || row.version !== version) throw conflict('offer.problem.dealtWith')
  return seen
}

/**
 * Puts the offered matter on a meeting's agenda.
 * @returns the id of the new item and of its meeting @throws Refusal invalid at `meetingId`
 */
export async function acceptAgendaOffer(tx: Tx, id: string, {meetingId, part, version}: PlacingInput) {
  const offer = await lockWaitingOffer(tx, id, version)
  const meeting = await lockMeetingAgenda(tx, meetingId)
  if (meeting.committeeId !== offer.committeeId) throw invalidField('meetingId', 'form.choiceRequired')
  return {id: await addOfferToAgenda(tx, offer, meeting, Number(part)), meetingId}
}

export async function addOfferToAgenda(
  tx: Tx,
  offer: ProposedAgendaItemTable,
  meeting: MeetingTable,
  part: number,
): Promise<string> {
  const {kind, secrecy, subject, subjectId} = offer
  const matter = {
    part,
    kind,
    ...toAgendaItemTexts(offer),
    annex: offer.annex ?? null,
    secrecy,
    // Link the agenda item to the record that it is about, so that the record's page can show the resolution. Skip this
    // for a committee member's own proposal, which is not about another record.
    ...(subject !== proposalSubject && {sourceSubject: subject, sourceId: subjectId}),
  }
  const itemId = await addAgendaItemWithRecusals(tx, meeting, matter, parseAffectedPeople(offer))
  await proposedAgendaItems.update(tx, offer, {state: 'placed', itemId})
  return itemId
}

export async function rejectAgendaOffer(tx: Tx, id: string, {reason, version}: {reason: string; version: number}) {
  const offer = await lockWaitingOffer(tx, id, version)
  const payload = {subject: offer.subject, after: {name: offer.committeeName}, reason}
  await proposedAgendaItems.change(tx, offer, {state: 'refused', refusal: reason}, 'refused', payload)
}

/**
 * Withdraws a department's proposal for a committee's agenda, before the secretary has accepted or rejected it.
 * @throws Refusal not-found, conflict
 */
export async function withdrawAgendaOffer(
  tx: Tx,
  deps: Deps,
  id: string,
  version: number,
): Promise<ProposedAgendaItemTable> {
  const offer = await proposedAgendaItems.locked(tx, id, null)
  const kind = requireAgendaProposalKind(deps, tx, offer.subject)
  const which = {ids: [offer.subjectId]}
  const [own] = await kind.offers({db: tx.db, clock: deps.clock}, tx.ability, which)
  if (!own) throw notFound()
  if (offer.state !== 'waiting' || offer.version !== version) throw conflict('offer.problem.dealtWith')
  await proposedAgendaItems.change(tx, offer, {state: 'withdrawn'}, 'withdrawn', {
    subject: offer.subject,
    unitId: own.unitId,
  })
  return offer
}
