import {can, canSome, type Deps, type Translate} from '#core'
import {idsOf, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import {historyModel, timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {readSetting} from '#services/settings'
import {addDays, fiscalYearOf, type Lang} from '#thai'
import {type Ctx, earlierWork, field, formGroup, loadById, queryOf, type Routes, show, translatorFor} from '#web'
import {problemAt} from '#web/fields'
import {below, hasWrongField, matterForms, titled} from '../desk/matter-form.ts'
import {centreTabs} from '../desk/tabs.ts'
import {pictureProblems, pictureWidgets} from '../field/pictures.ts'
import {listsOn} from '../lists.ts'
import * as act from './outing.actions.ts'
import {
  cancellationFields,
  placeField,
  planFields,
  postponementFields,
  resultFields,
  servedRows,
} from './outing.fields.ts'
import {outingCrumbs, outingName, outingPage, yearPage, yearPath} from './outing.page.ts'
import {mattersTaken, outings, outingsBetween, outingsOfYear, takenAt, unreportedBefore} from './outing.store.ts'
import {mobilePath, type OutingTable, outingPath, outingSubject, servedIn, serviceField, servicesFor} from './outing.ts'

async function ownProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', outingSubject, {unitId})) throw notFound()
  return unitId
}

function outingFormRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const group = {messages: 'outing', flashOf: (name: string) => `outing.said.${name}`}
  const places = async (own?: OutingTable) => ({place: placeField((await listsOn(db, clock.today())).places, own)})
  formGroup(router, deps, {...group, above: (_, t) => [{label: t('outing.many'), href: mobilePath}]})('new', {
    path: outingPath('new'),
    load: (ctx) => ownProvince(ctx, deps),
    fields: planFields,
    adapt: () => places(),
    page: (_, t) => ({...titled('outing.way.new', t), lead: t('outing.planLead')}),
    check: ({onDay}) => act.dayProblems(onDay, clock.today()),
    run: act.planOuting,
    redirect: outingPath,
    created: true,
  })

  const form = formGroup<OutingTable>(router, deps, {
    ...group,
    load: loadById(deps, outings, 'edit'),
    above: (outing, t) => [...outingCrumbs(outing, t), {label: outing.villages, href: outingPath(outing.id)}],
  })
  const at = (name: string) => ({
    path: `${outingPath(':id')}/${name}`,
    version: ({version}: OutingTable) => version,
    page: (outing: OutingTable, t: Translate, {state}: Ctx) => ({
      ...titled(`outing.way.${name}`, t),
      lead: outingName(outing, state.lang),
    }),
  })
  form('edit', {
    ...at('edit'),
    fields: planFields,
    adapt: places,
    merges: true,
    values: (outing) => ({...outing, place: `${outing.district} ${outing.subdistrict}`}),
    check: ({onDay}, outing) => act.dayProblems(onDay, clock.today(), outing),
    run: (tx, {id}, input, {version}) => act.correctOuting(tx, id, input, version),
  })
  form('postponement', {
    ...at('postponement'),
    fields: postponementFields,
    check: (input, outing) =>
      hasWrongField(input) ? act.postponementProblems(input.onDay, clock.today(), outing) : [],
    run: (tx, {id}, input, {version}) => act.postponeOuting(tx, id, {...input, version}),
  })
  form('cancellation', {
    ...at('cancellation'),
    fields: cancellationFields,
    run: (tx, {id}, input, {version}) => act.cancelOuting(tx, id, {...input, version}),
  })
  form('result', {
    ...at('result'),
    requireOpen: (outing) => act.assertReportable(outing, clock.today()),
    fields: resultFields,
    adapt: async (outing) => ({
      served: servedRows(servicesFor(await readSetting(db, 'centre.services', clock.today()), outing)),
    }),
    widgets: async ({id}, t) => pictureWidgets(await filesFor(deps, outingSubject, id, t)),
    values: (outing) => ({
      ...outing,
      ...Object.fromEntries(servedIn(outing).map(([service, people]) => [serviceField(service), people])),
    }),
    check: async ({people = Infinity, served = [], ...input}) => [
      ...served
        .filter(({count}) => (count ?? 0) > people)
        .map(({key}) => problemAt(`served-${key}`, 'outing.problem.moreThanAll', {people})),
      ...(await pictureProblems(deps, input)),
    ],
    run: (tx, {id}, input, {version}) => act.reportOuting(tx, id, {...input, version}),
  })

  const matterForm = matterForms(router, deps, 'outing')
  matterForm('outing', {
    path: below(':id', 'outing'),
    fields: {mobile: field.reference({label: 'outing.takenAt', blank: 'outing.atNone', optional: true})},
    async widgets({id, receivedOn}, _, {state}) {
      const own = await takenAt(db, id)
      const near = await outingsBetween(
        db,
        state.caller.ability,
        addDays(receivedOn, -daysAround),
        addDays(receivedOn, daysAround),
      )
      const offered = [...(own ? [{...own, id: own.outingId}] : []), ...near.filter((it) => it.id !== own?.outingId)]
      return {
        mobile: {optional: false, options: offered.map((it) => ({value: it.id, label: outingName(it, state.lang)}))},
      }
    },
    values: async ({id}) => ({mobile: (await takenAt(db, id))?.outingId}),
    page: ({title}, t) => ({...titled('outing.way.tie', t), lead: title}),
    run: (tx, {id}, {mobile}) => act.retie(tx, id, mobile),
    flash: 'outing.said.tie',
  })
}

const daysAround = 90

export function outingRoutes(router: Routes, deps: Deps): void {
  outingFormRoutes(router, deps)
  listRoutes(router, deps, {path: mobilePath, view: 'damrongtham/mobile/index', page: (ctx) => loadYear(ctx, deps)})
  router.get(`${mobilePath}/print`, async (ctx) => {
    const page = await readYear(ctx, deps, 'th')
    const sheet = {...page, crumbs: [], back: yearPath(page.year)}
    await showDocument(ctx, deps, 'damrongtham/mobile/year-sheet', sheet)
  })
  router.get(outingPath(':id'), (ctx) => showOuting(ctx, deps))
  router.get(`${outingPath(':id')}/print`, async (ctx) => {
    const page = await readOuting(ctx, deps, 'th')
    // The printout goes to other offices, so it omits the matters' titles, which may name people.
    const matters = page.matters.map(({named, topic, badge}) => ({named, topic, badge}))
    const sheet = {...page, matters, crumbs: [], back: outingPath(page.id)}
    await showDocument(ctx, deps, 'damrongtham/mobile/sheet', sheet)
  })
}

async function readYear(ctx: Ctx, {db, clock}: Deps, lang: Lang) {
  const {ability} = ctx.state.caller
  const today = clock.today()
  const {year: typedYear = ''} = queryOf(ctx)
  if (!canSome(ability, 'read', outingSubject)) throw notFound()
  const year = /^2[56]\d\d$/.test(typedYear) ? Number(typedYear) : fiscalYearOf(today)
  const all = await outingsOfYear(db, ability, year)
  return yearPage(year, all, await mattersTaken(db, ability, idsOf(all)), {today, lang, keeps: false})
}

async function loadYear(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const page = await readYear(ctx, deps, lang)
  return {
    ...page,
    crumbs: [{label: t('outing.many'), href: null}],
    tabs: centreTabs(caller.ability, mobilePath, t),
    years: [page.year - 1, page.year + 1].map((year) => ({year, href: yearPath(year)})),
    add: canSome(caller.ability, 'edit', outingSubject) ? outingPath('new') : null,
    print: `${mobilePath}/print?year=${page.year}`,
    earlier: await earlierWork(page.year, {today: deps.clock.today(), t}, async () =>
      (await unreportedBefore(deps.db, caller.ability, page.year)).map((outing) => ({
        label: outingName(outing, lang),
        note: t('outing.unreported'),
        href: outingPath(outing.id),
      })),
    ),
    empty: {why: t('outing.none'), todo: null, action: null},
  }
}

async function readOuting(ctx: Ctx, deps: Deps, lang: Lang) {
  const outing = await loadById(deps, outings, 'read')(ctx)
  const {ability} = ctx.state.caller
  const taken = await mattersTaken(deps.db, ability, [outing.id])
  const files = await filesFor(deps, outingSubject, outing.id, translatorFor(ctx))
  const canEdit = can(ability, 'edit', outingSubject, outing)
  return outingPage(outing, taken, files, {today: deps.clock.today(), lang, keeps: canEdit})
}

async function showOuting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const page = await readOuting(ctx, deps, lang)
  const history = await timelineFor(deps, caller, outingSubject, page.id, lang, 5)
  show(ctx, deps, 'damrongtham/mobile/show', {...page, ...historyModel(history)})
}
