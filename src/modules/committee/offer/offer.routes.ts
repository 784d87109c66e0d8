import {canSome, type Deps, recordKinds, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound, once} from '#lib'
import type {AgendaProposal, AgendaProposalKind} from '#services/agenda-offers'
import {serveList} from '#services/lists'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, translatorFor} from '#web'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {redirectToSavedItem} from '../agenda/item-reading.ts'
import {type CommitteeRef, listUpcomingMeetings} from '../meeting/meeting.store.ts'
import {meetingsPath} from '../meeting/meeting.ts'
import {formatMeetingName} from '../meeting/meeting-reading.ts'
import {
  acceptAgendaOffer,
  listAgendaProposalsForSecretary,
  offerFields,
  offerPlacementFields,
  proposeRecordsToCommittee,
  rejectAgendaOffer,
  requireAgendaProposalKind,
  withdrawAgendaOffer,
} from './offer.actions.ts'
import {offerList} from './offer.list.ts'
import {committeesOfProvince, type OfferRow} from './offer.store.ts'
import {getAgendaProposalKinds, offerPath, offersPath, parseAffectedPeople} from './offer.ts'

type OfferFormData = {
  subject: string
  kind: AgendaProposalKind
  /** The other types of record that this user may propose for a committee's agenda. */
  kinds: readonly (readonly [string, AgendaProposalKind])[]
  offers: readonly AgendaProposal[]
  /** The ID of the record from whose page the user opened the form. */
  id: string | null
  committees: readonly Pick<CommitteeRef, 'id' | 'name'>[]
}

const offeringWidgets = ({kind, offers, committees}: OfferFormData) => ({
  ids: {
    label: kind.label,
    options: offers.map(({id, title, background}) => ({
      value: id,
      label: title,
      ...(background ? {help: background} : {}),
    })),
  },
  committeeId: {options: committees.map(({id, name}) => ({value: id, label: name}))},
  note: kind.note?.help ? {help: kind.note.help} : {},
  withFiles: kind.sharesFiles ? {} : null,
})

/**
 * Builds the tabs and empty state of `/meetings/offers/new`, the form on which other departments propose records to a
 * committee.
 */
function offeringHead({subject, kinds, offers, committees}: OfferFormData, t: Translate) {
  return {
    tabsLabel: t('offer.make.title'),
    tabs: (kinds.length > 1 ? kinds : []).map(([name, {label}]) => ({
      label: t(label),
      href: `${offersPath}/new?subject=${name}`,
      current: name === subject,
    })),
    empty:
      offers.length === 0 || committees.length === 0
        ? {why: t(offers.length === 0 ? 'offer.make.nothing' : 'offer.make.noCommittee'), todo: null, action: null}
        : null,
  }
}

const offerRoute = offerPath(':offer')
const maxOffered = 50
const maxMeetings = 50

const keyOf = (name: string) => `offer.${name}`

export function proposedAgendaItemRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, offerList)
  departmentForms(router, deps)
  secretaryForms(router, deps)
}

function departmentForms(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'offer', keyOf})
  form('make', {
    path: `${offersPath}/new`,
    postTo: offersPath,
    load(ctx) {
      const kinds = [...getAgendaProposalKinds(deps.modules)].filter(([, kind]) => kind.may(ctx.state.caller.ability))
      if (kinds.length === 0) throw forbidden()
      // The data is loaded lazily, only when the form is shown.
      return once(() => loadOfferFormData(ctx, deps, kinds))
    },
    fields: offerFields,
    widgets: async (offering) => offeringWidgets(await offering()),
    async values(offering) {
      const {id, subject} = await offering()
      // The checkbox that shares the record's files with the committee is ticked by default. It starts unticked for
      // record types whose files are hidden even from some users who may read the record.
      return {ids: [id ?? []].flat(), withFiles: !recordKinds(deps).get(subject)?.hidesFiles}
    },
    async page(offering, t) {
      const {kind, subject, id} = await offering()
      return {
        lead: t(kind.sharesFiles ? 'offer.make.leadWithFiles' : 'offer.make.lead'),
        back: id === null ? '/' : recordPath(deps, {subject, subjectId: id}),
        hidden: [{name: 'subject', value: subject}],
      }
    },
    view: 'committee/offer/new',
    model: async (offering, {page}, ctx) => ({
      ...(await page()),
      ...offeringHead(await offering(), translatorFor(ctx)),
    }),
    run: (tx, _, input) => proposeRecordsToCommittee(tx, deps, input).then(() => input),
    redirect: ({subject, ids: [subjectId, ...more]}) =>
      subjectId && more.length === 0 ? recordPath(deps, {subject, subjectId}) : `${offersPath}/new?subject=${subject}`,
    flash: ({ids}) => ({key: 'offer.said.made', values: {count: ids.length}}),
    created: true,
  })
  form('withdrawal', {
    postTo: `${offerRoute}/withdrawal`,
    run: (tx, _, __, {param, version}) => withdrawAgendaOffer(tx, deps, param('offer'), version),
    redirect: (offer) => recordPath(deps, offer),
    flash: 'offer.said.withdrawn',
  })
}

/**
 * Registers the forms with which the secretary accepts or rejects a proposed agenda item. A proposal that someone has
 * already dealt with loads as undefined instead of failing, so that the action can tell the user what happened.
 */
function secretaryForms(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'offer',
    keyOf,
    load: async (ctx) => (await loadSecretaryOffers(ctx, deps)).find(({id}) => id === ctx.params.offer),
    above: (_, t) => [
      {label: t('meeting.many'), href: meetingsPath},
      {label: t('offer.many'), href: offersPath},
    ],
  })
  const ofOffer = {
    version: (offer: OfferRow | undefined) => requireWaitingOffer(offer).version,
    page: (offer: OfferRow | undefined) => ({lead: requireWaitingOffer(offer).title}),
  }
  async function meetingsFor(offer: OfferRow | undefined, {state}: Ctx) {
    const meetings = await listUpcomingMeetings(deps.db, state.caller.ability, deps.clock.today(), maxMeetings)
    return meetings.filter(({committeeId}) => committeeId === offer?.committeeId)
  }
  form('placing', {
    path: `${offerRoute}/placing`,
    ...ofOffer,
    async elsewhere(offer, ctx) {
      if (!offer || (await meetingsFor(offer, ctx)).length > 0) return null
      return {location: `/meetings/new?committee=${offer.committeeId}`, flash: {key: 'offer.problem.noMeeting'}}
    },
    async requireOpen(offer, ctx) {
      if (!offer) throw notFound()
      if ((await meetingsFor(offer, ctx)).length === 0) throw conflict('offer.problem.noMeeting')
    },
    fields: offerPlacementFields,
    widgets: async (offer, t, ctx) => ({
      meetingId: {
        options: (await meetingsFor(offer, ctx)).map((row) => ({
          value: row.id,
          label: `${formatMeetingName(row, t)} ${t('meeting.onDay', {day: row.heldOn})}`,
        })),
      },
      part: parseAffectedPeople(requireWaitingOffer(offer)).length > 0 ? {help: 'offer.field.recusalHelp'} : {},
    }),
    values: async (offer, ctx) => ({meetingId: (await meetingsFor(offer, ctx))[0]?.id, part: '4'}),
    run: (tx, _, input, {param, version}) => acceptAgendaOffer(tx, param('offer'), {...input, version}),
    redirect: agendaItemPath,
    respond: (item, _, ctx) => redirectToSavedItem(ctx, deps, item, {flash: {key: 'offer.said.placed'}, created: true}),
  })
  form('refusal', {
    path: `${offerRoute}/refusal`,
    ...ofOffer,
    requireOpen(offer) {
      if (!offer) throw notFound()
    },
    fields: {reason: field.textarea(2000)},
    run: (tx, _, {reason}, {param, version}) => rejectAgendaOffer(tx, param('offer'), {reason, version}),
    flash: 'offer.said.refused',
  })
}

/**
 * Returns the proposed agenda item (offer), which must still be waiting for a decision.
 * @throws Refusal conflict if someone dealt with it in the meantime, which can happen when a form is shown again after
 * an error
 */
function requireWaitingOffer(offer: OfferRow | undefined): OfferRow {
  if (!offer) throw conflict('offer.problem.dealtWith')
  return offer
}

const recordPath = (deps: Deps, {subject, subjectId}: {subject: string; subjectId: string}): string =>
  recordKinds(deps).get(subject)?.href?.(subjectId) ?? '/'

/**
 * Lists the proposed agenda items that await the user's decision as a committee's secretary.
 * @throws Refusal not-found: the user is not a committee's secretary
 */
function loadSecretaryOffers({state: {caller}}: Ctx, {db, clock}: Deps): Promise<OfferRow[]> {
  if (!canSome(caller.ability, 'edit', 'Committee')) throw notFound()
  return listAgendaProposalsForSecretary({db, today: clock.today()}, caller)
}

async function loadOfferFormData(ctx: Ctx, deps: Deps, kinds: OfferFormData['kinds']): Promise<OfferFormData> {
  const {ability} = ctx.state.caller
  const params = parseQueryParams(ctx)
  const sent = ctx.method === 'POST' ? ctx.state.body : {}
  const subject = String(sent.subject ?? params.subject ?? kinds[0]?.[0] ?? '')
  const kind = requireAgendaProposalKind(deps, ctx.state.caller, subject)
  const id = params.id && idPattern.test(params.id) ? params.id : null
  const named = id === null ? [] : await kind.offers(deps, ability, {ids: [id]})
  if (id !== null && named.length === 0) throw notFound()
  // Ticked records stay on a form that failed validation, even if they are not in the default list.
  const ids = [sent.ids ?? []].flat().map(String).slice(0, maxOffered)
  const ticked = ids.length === 0 ? [] : await kind.offers(deps, ability, {ids})
  const all = [...named, ...ticked, ...(await kind.offers(deps, ability, {most: maxOffered}))]
  const offers = [...new Map(all.map((each) => [each.id, each])).values()]
  const [first] = offers
  return {subject, kind, kinds, offers, id, committees: first ? await committeesOfProvince(deps.db, first.unitId) : []}
}
