import {canSome, type Deps, recordKinds, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound, once, pluckIds} from '#lib'
import type {AgendaProposal, AgendaProposalKind} from '#services/agenda-offers'
import {serveList} from '#services/lists'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, translatorFor} from '#web'
import {agendaPartOptions} from '../agenda/agenda-item.fields.ts'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {redirectToSavedItem} from '../agenda/item-reading.ts'
import type {CommitteeRef, MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath, meetingsPath} from '../meeting/meeting.ts'
import {formatMeetingName} from '../meeting/meeting-reading.ts'
import {
  acceptAgendaOffer,
  listAgendaProposalsForSecretary,
  listMeetingsForOffers,
  offerFields,
  offerPlacementFields,
  proposeAndPlaceRecords,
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
  /** The meetings on whose agendas this user may put the records at once. */
  meetings: readonly MeetingRow[]
}

const toMeetingOption = (row: MeetingRow, t: Translate) => ({
  value: row.id,
  label: `${formatMeetingName(row, t)} ${t('meeting.onDay', {day: row.heldOn})}`,
})

const placementWidgets = (meetings: readonly MeetingRow[], t: Translate) =>
  meetings.length === 0
    ? {meetingId: null, part: null}
    : {
        meetingId: {
          optional: false,
          options: [
            ...meetings.map((row) => toMeetingOption(row, t)),
            {value: '', label: t('offer.make.noMeetingYet')},
          ],
        },
        part: {optional: false, options: agendaPartOptions(t), shownIf: {field: 'meetingId', is: pluckIds(meetings)}},
      }

const offeringWidgets = ({kind, offers, committees, meetings}: OfferFormData, t: Translate) => ({
  ids: {
    label: kind.label,
    options: offers.map(({id, title, background}) => ({
      value: id,
      label: title,
      ...(background ? {help: background} : {}),
    })),
  },
  ...placementWidgets(meetings, t),
  committeeId: {
    optional: false,
    options: committees.map(({id, name}) => ({value: id, label: name})),
    shownIf: {field: 'meetingId', is: ['']},
  },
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
    check: ({meetingId, committeeId}) =>
      meetingId || committeeId ? [] : [{field: 'committeeId', message: {key: 'form.choiceRequired'}}],
    widgets: async (offering, t) => offeringWidgets(await offering(), t),
    async values(offering) {
      const {id, subject, meetings} = await offering()
      // The nearest meeting is proposed unless there are several committees to choose from.
      const [next] = new Set(meetings.map(({committeeId}) => committeeId)).size === 1 ? meetings : []
      // The checkbox that shares the record's files with the committee is ticked by default. It starts unticked for
      // record types whose files are hidden even from some users who may read the record.
      return {
        ids: [id ?? []].flat(),
        meetingId: next?.id,
        part: '4',
        withFiles: !recordKinds(deps).get(subject)?.hidesFiles,
      }
    },
    async page(offering, t) {
      const {kind, subject, id, meetings} = await offering()
      return {
        lead: t(kind.sharesFiles ? 'offer.make.leadWithFiles' : 'offer.make.lead'),
        back: id === null ? '/' : recordPath(deps, {subject, subjectId: id}),
        ...(meetings.length > 0 && {verb: t('offer.make.title')}),
        hidden: [{name: 'subject', value: subject}],
      }
    },
    view: 'committee/offer/new',
    model: async (offering, {page}, ctx) => ({
      ...(await page()),
      ...offeringHead(await offering(), translatorFor(ctx)),
    }),
    run: async (tx, _, input) => ({...input, waiting: await proposeAndPlaceRecords(tx, deps, input)}),
    redirect: ({subject, meetingId, ids: [subjectId = '']}) =>
      meetingId ? meetingPath(meetingId) : recordPath(deps, {subject, subjectId}),
    flash({meetingId, waiting: count}) {
      if (!meetingId) return {key: 'offer.said.made', values: {count}}
      return count > 0 ? {key: 'offer.said.concernsYou', values: {count}, isWarning: true} : {key: 'offer.said.placed'}
    },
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
    const meetings = await listMeetingsForOffers(deps.db, state.caller.ability, deps.clock.today())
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
      meetingId: {options: (await meetingsFor(offer, ctx)).map((row) => toMeetingOption(row, t))},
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
  const committees = first ? await committeesOfProvince(deps.db, first.unitId) : []
  const meetings = (await listMeetingsForOffers(deps.db, ability, deps.clock.today())).filter(({committeeId}) =>
    committees.some((committee) => committee.id === committeeId),
  )
  return {subject, kind, kinds, offers, id, committees, meetings}
}
