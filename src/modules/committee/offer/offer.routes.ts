import {canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {unlessConcerned} from '../agenda/agenda-item.routes.ts'
import {itemPath} from '../agenda/agenda-item.ts'
import {nextMeetings} from '../meeting/meeting.store.ts'
import {reasonForm} from '../meeting/meeting.ts'
import {isFirstShown, meetingReader} from '../meeting/meeting-reading.ts'
import {kindFor, offerRecords, offersFor, placeOffer, refuseOffer, withdrawOffer} from './offer.actions.ts'
import {offeringPage, offersPage, placingPage, refusalPage} from './offer.page.ts'
import {committeesOfProvince, type OfferRow} from './offer.store.ts'
import {offerForm, offerKinds, offerPath, offersPath, placingForm, withdrawalForm} from './offer.ts'

const one = offerPath(':offer')
const mostOffered = 50
const mostMeetings = 50

export function offerRoutes(router: Routes, deps: Deps): void {
  router.get(offersPath, (ctx) => showOffers(ctx as Ctx, deps))
  formRoute(router, {
    path: `${offersPath}/new`,
    action: offersPath,
    show: (ctx, formState) => showOffering(ctx, deps, formState),
    submit: (ctx) => submitOffering(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/placing`,
    show: (ctx, formState) => showPlacing(ctx, deps, formState),
    submit: async (ctx) => {
      assertKeeper(ctx)
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        itemPath(await placeOffer(tx, String(ctx.params.offer), readForm(placingForm, ctx.state.body))),
      )
      return unlessConcerned(ctx, deps, {location, flash: {key: 'offer.said.placed'}, created: true})
    },
  })
  formRoute(router, {
    path: `${one}/refusal`,
    show: async (ctx, formState) =>
      show(
        ctx,
        deps,
        'form',
        refusalPage(await offerOf(ctx, deps, formState), formState, meetingReader(ctx, deps)),
        formState.status,
      ),
    submit: async (ctx) => {
      assertKeeper(ctx)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await refuseOffer(tx, String(ctx.params.offer), readForm(reasonForm, ctx.state.body))
        return offersPath
      })
      return {location, flash: {key: 'offer.said.refused'}}
    },
  })
  actionRoute(router, `${one}/withdrawal`, async (ctx) => {
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      const {version} = readForm(withdrawalForm, ctx.state.body)
      return recordPath(deps, await withdrawOffer(tx, deps, String(ctx.params.offer), version))
    })
    return {location, flash: {key: 'offer.said.withdrawn'}}
  })
}

const recordPath = ({modules}: Deps, {subject, subjectId}: {subject: string; subjectId: string}): string =>
  modules.find(({records}) => records?.[subject])?.records?.[subject]?.href?.(subjectId) ?? '/'

/** Only secretaries of committees may go on. @throws Refusal not-found */
function assertKeeper(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Committee')) throw notFound()
}

const offersOfCaller = (ctx: Ctx, {db, clock}: Deps) => offersFor({db, today: clock.today()}, ctx.state.caller)

async function showOffers(ctx: Ctx, deps: Deps): Promise<void> {
  assertKeeper(ctx)
  const page = offersPage(await offersOfCaller(ctx, deps), offerKinds(deps.modules), meetingReader(ctx, deps))
  show(ctx, deps, 'committee/offer/index', page)
}

/** @throws Refusal not-found; conflict when a refused form is shown again and somebody has dealt with the offer */
async function offerOf(ctx: Ctx, deps: Deps, formState: FormState): Promise<OfferRow> {
  const row = (await offersOfCaller(ctx, deps)).find(({id}) => id === ctx.params.offer)
  if (!row) throw isFirstShown(formState) ? notFound() : conflict('offer.problem.dealtWith')
  return row
}

async function showPlacing(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const offer = await offerOf(ctx, deps, formState)
  const reader = meetingReader(ctx, deps)
  const next = await nextMeetings(deps.db, reader.ability, reader.today, mostMeetings)
  const meetings = next.filter(({committeeId}) => committeeId === offer.committeeId)
  if (isFirstShown(formState) && meetings.length === 0) throw conflict('offer.problem.noMeeting')
  show(ctx, deps, 'form', placingPage(offer, meetings, formState, reader), formState.status)
}

async function showOffering(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const kinds = [...offerKinds(deps.modules)].filter(([, each]) => each.may(ability))
  const params = queryOf(ctx)
  const subject = String(formState.values?.subject ?? params.subject ?? kinds[0]?.[0] ?? '')
  if (kinds.length === 0) throw forbidden()
  const kind = kindFor(deps, ctx.state.caller, subject)
  const id = params.id && idPattern.test(params.id) ? params.id : null
  const named = id === null ? [] : await kind.offers(deps, ability, {ids: [id]})
  if (id !== null && named.length === 0) throw notFound()
  // what was ticked stays in a refused form, also if it is not among those offered unasked
  const ids = [formState.values?.ids ?? []].flat().map(String).slice(0, mostOffered)
  const ticked = ids.length === 0 ? [] : await kind.offers(deps, ability, {ids})
  const all = [...named, ...ticked, ...(await kind.offers(deps, ability, {most: mostOffered}))]
  const offers = [...new Map(all.map((each) => [each.id, each])).values()]
  const [first] = offers
  const read = {
    subject,
    kind,
    kinds,
    offers,
    id,
    committees: first ? await committeesOfProvince(deps.db, first.unitId) : [],
    back: id === null ? '/' : recordPath(deps, {subject, subjectId: id}),
  }
  const page = offeringPage(read, formState, meetingReader(ctx, deps))
  show(ctx, deps, 'committee/offer/new', page, formState.status)
}

async function submitOffering(ctx: Ctx, deps: Deps): Promise<Done> {
  const {ability} = ctx.state.caller
  if (![...offerKinds(deps.modules).values()].some((kind) => kind.may(ability))) throw forbidden()
  const input = readForm(offerForm, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await offerRecords(tx, deps, input)
    const [only] = input.ids.length === 1 ? input.ids : []
    return only
      ? recordPath(deps, {subject: input.subject, subjectId: only})
      : `${offersPath}/new?subject=${input.subject}`
  })
  return {location, flash: {key: 'offer.said.made', values: {count: input.ids.length}}, created: true}
}
