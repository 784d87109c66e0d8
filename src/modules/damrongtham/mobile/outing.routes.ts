import {can, canSome, type Deps, type Translate} from '#core'
import {notFound, pluckIds} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {showDocument} from '#services/documents'
import {listFileViews} from '#services/files'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {readSetting} from '#services/settings'
import {addDays, fiscalYearOf, type Lang} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {buildFieldError, readYearFilter} from '#web/fields'
import {
  buildTitleAndButtonLabels,
  createMatterFormGroup,
  hasFormFieldParseFailure,
  matterSubpath,
} from '../desk/matter-form.ts'
import {buildPictureRemovalOptions, validatePictures} from '../field/pictures.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import * as act from './outing.actions.ts'
import {
  buildServiceCountFields,
  outingCancellationFields,
  outingPlaceField,
  outingPlanFields,
  outingPostponementFields,
  outingResultFields,
} from './outing.fields.ts'
import {outingList} from './outing.list.ts'
import {outingCrumbs, outingName, outingPage, outingYearPage, outingYearPath} from './outing.page.ts'
import {
  findMatterOuting,
  listFiscalYearOutings,
  listOutingMatters,
  listOutingsBetween,
  outings,
} from './outing.store.ts'
import {
  listOutingServices,
  mobileUnitPath,
  type OutingTable,
  outingPath,
  outingSubject,
  parseServiceCounts,
  serviceCountFieldName,
} from './outing.ts'

async function requireOutingProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await findRootUnitId(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', outingSubject, {unitId})) throw notFound()
  return unitId
}

function outingFormRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const group = {messages: 'outing', flashOf: (name: string) => `outing.said.${name}`}
  const places = async (own?: OutingTable) => ({
    place: outingPlaceField((await loadCentreOptionLists(db, clock.today())).places, own),
  })
  formGroup(router, deps, {...group, above: (_, t) => [{label: t('outing.many'), href: mobileUnitPath}]})('new', {
    path: outingPath('new'),
    load: (ctx) => requireOutingProvince(ctx, deps),
    fields: outingPlanFields,
    adapt: () => places(),
    page: (_, t) => ({...buildTitleAndButtonLabels('outing.way.new', t), lead: t('outing.planLead')}),
    check: ({onDay}) => act.validateOutingDate(onDay, clock.today()),
    run: act.planOuting,
    redirect: outingPath,
    created: true,
  })

  const form = formGroup<OutingTable>(router, deps, {
    ...group,
    load: createRecordByIdLoader(deps, outings, 'edit'),
    above: (outing, t) => [...outingCrumbs(outing, t), {label: outing.villages, href: outingPath(outing.id)}],
  })
  const at = (name: string) => ({
    path: `${outingPath(':id')}/${name}`,
    version: ({version}: OutingTable) => version,
    page: (outing: OutingTable, t: Translate, {state}: Ctx) => ({
      ...buildTitleAndButtonLabels(`outing.way.${name}`, t),
      lead: outingName(outing, state.lang),
    }),
  })
  form('edit', {
    ...at('edit'),
    fields: outingPlanFields,
    adapt: places,
    merges: true,
    values: (outing) => ({...outing, place: `${outing.district} ${outing.subdistrict}`}),
    check: ({onDay}, outing) => act.validateOutingDate(onDay, clock.today(), outing),
    run: (tx, {id}, input, {version}) => act.correctOuting(tx, id, input, version),
  })
  form('postponement', {
    ...at('postponement'),
    fields: outingPostponementFields,
    check: (input, outing) =>
      hasFormFieldParseFailure(input) ? act.validateOutingPostponement(input.onDay, clock.today(), outing) : [],
    run: (tx, {id}, input, {version}) => act.postponeOuting(tx, id, {...input, version}),
  })
  form('cancellation', {
    ...at('cancellation'),
    fields: outingCancellationFields,
    run: (tx, {id}, input, {version}) => act.cancelOuting(tx, id, {...input, version}),
  })
  form('result', {
    ...at('result'),
    requireOpen: (outing) => act.assertOutingReportable(outing, clock.today()),
    fields: outingResultFields,
    adapt: async (outing) => ({
      served: buildServiceCountFields(
        listOutingServices(await readSetting(db, 'centre.services', clock.today()), outing),
      ),
    }),
    widgets: async ({id}, t) => buildPictureRemovalOptions(await listFileViews(deps, outingSubject, id, t)),
    values: (outing) => ({
      ...outing,
      ...Object.fromEntries(
        parseServiceCounts(outing).map(([service, people]) => [serviceCountFieldName(service), people]),
      ),
    }),
    check: async ({people = Infinity, served = [], ...input}) => [
      ...served
        .filter(({count}) => (count ?? 0) > people)
        .map(({key}) => buildFieldError(`served-${key}`, 'outing.problem.moreThanAll', {people})),
      ...(await validatePictures(deps, input)),
    ],
    run: (tx, {id}, input, {version}) => act.recordOutingResults(tx, id, {...input, version}),
  })

  const matterForm = createMatterFormGroup(router, deps, 'outing')
  matterForm('outing', {
    path: matterSubpath(':id', 'outing'),
    fields: {mobile: field.reference({label: 'outing.takenAt', blank: 'outing.atNone', optional: true})},
    async widgets({id, receivedOn}, _, {state}) {
      const own = await findMatterOuting(db, id)
      const near = await listOutingsBetween(
        db,
        state.caller.ability,
        addDays(receivedOn, -nearbyOutingDays),
        addDays(receivedOn, nearbyOutingDays),
      )
      const offered = [...(own ? [{...own, id: own.outingId}] : []), ...near.filter((it) => it.id !== own?.outingId)]
      return {
        mobile: {optional: false, options: offered.map((it) => ({value: it.id, label: outingName(it, state.lang)}))},
      }
    },
    values: async ({id}) => ({mobile: (await findMatterOuting(db, id))?.outingId}),
    page: ({title}, t) => ({...buildTitleAndButtonLabels('outing.way.tie', t), lead: title}),
    run: (tx, {id}, {mobile}) => act.changeMatterOuting(tx, id, mobile),
    flash: 'outing.said.tie',
  })
}

const nearbyOutingDays = 90

export function outingRoutes(router: Routes, deps: Deps): void {
  outingFormRoutes(router, deps)
  serveList(router, deps, outingList)
  router.get(`${mobileUnitPath}/print`, async (ctx) => {
    const page = await readYear(ctx, deps)
    const sheet = {...page, crumbs: [], back: outingYearPath(page.year)}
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

async function readYear(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  const today = clock.today()

  if (!canSome(ability, 'read', outingSubject)) throw notFound()
  const year = readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(today)
  const all = await listFiscalYearOutings(db, ability, year)
  return outingYearPage(year, all, await listOutingMatters(db, ability, pluckIds(all)), {
    today,
    lang: 'th',
    keeps: false,
  })
}

async function readOuting(ctx: Ctx, deps: Deps, lang: Lang) {
  const outing = await createRecordByIdLoader(deps, outings, 'read')(ctx)
  const {ability} = ctx.state.caller
  const taken = await listOutingMatters(deps.db, ability, [outing.id])
  const files = await listFileViews(deps, outingSubject, outing.id, translatorFor(ctx))
  const canEdit = can(ability, 'edit', outingSubject, outing)
  return outingPage(outing, taken, files, {today: deps.clock.today(), lang, keeps: canEdit})
}

async function showOuting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const page = await readOuting(ctx, deps, lang)
  const history = await loadTimeline(deps, caller, outingSubject, page.id, lang, 5)
  show(ctx, deps, 'damrongtham/mobile/show', {...page, ...toHistoryViewModel(history)})
}
