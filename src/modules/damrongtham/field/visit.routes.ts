import type {Deps} from '#core'
import {conflict, orNotFound} from '#lib'
import {showDocument} from '#services/documents'
import {type FileView, listFileViews, listFileViewsByRecord} from '#services/files'
import {type Day, formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  createChildEntryLoader,
  type FormViewContext,
  fact,
  type Routes,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {buildCorrectionFormLabels, createMatterFormGroup} from '../desk/matter-form.ts'
import {requireMatter} from '../matter/load.ts'
import {listMatterDateProblems} from '../matter/matter.invariants.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {isMatterOpen, matterNumber, matterPath} from '../matter/matter.ts'
import type {MatterSection} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {validateInternalTexts} from '../petitioner/naming.ts'
import {buildPictureList, buildPictureRemovalOptions, validatePictures} from './pictures.ts'
import {
  maxVisitPlaceLength,
  recordVisit,
  type VisitInput,
  visitCorrection,
  visitFields,
  visitWithdrawal,
} from './visit.actions.ts'
import {listSiteVisits} from './visit.store.ts'
import {type VisitTable, visitPath, visitSubject} from './visit.ts'

/** `entry` is the visit that is being corrected. */
type VisitedMatter = MatterTable & {entry?: VisitTable}

export function visitRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'siteVisit')
  const load = createChildEntryLoader(deps, (ctx) => requireMatter(ctx, deps, 'edit'), listSiteVisits, 'visit')
  const shared = {
    fields: visitFields,
    view: 'damrongtham/field/form',
    async model(_: MatterTable, shown: FormViewContext) {
      const page = await shown.page()
      return {...page, rest: page.form.list.slice(page.form.list.findIndex(({name}) => name === 'coordinates') + 1)}
    },
    check: async (input: Partial<VisitInput>, matter: VisitedMatter) => [
      ...(await validateVisitDate(deps, matter, input.visitedOn)),
      ...(await validateInternalTexts(deps.db, deps.keys, matter, {found: input.found, visitors: input.visitors})),
      ...(await validatePictures(deps, input)),
    ],
  }
  form('siteVisit', {
    path: visitPath(':id', 'new'),
    ...shared,
    requireOpen(matter) {
      if (!isMatterOpen(matter)) throw conflict('siteVisit.problem.ended')
    },
    widgets: () => buildPictureRemovalOptions([]),
    values: (matter, {state}) => ({
      visitedOn: deps.clock.today(),
      place: [formatMatterLocation(matter), matter.spot].find((place) => place && place.length <= maxVisitPlaceLength),
      visitors: state.caller.actor.name,
    }),
    page: ({title}, t) => ({title: t('siteVisit.add'), lead: title, verb: t('siteVisit.save')}),
    run: (tx, {id}, input) => recordVisit(tx, deps, id, input),
    flash: 'siteVisit.said.recorded',
  })
  form('siteVisit', {
    path: `${visitPath(':id', ':visit')}/edit`,
    load,
    ...shared,
    ...correctionForm(deps, visitCorrection),
    widgets: async ({entry}, t) => buildPictureRemovalOptions(await listFileViews(deps, visitSubject, entry.id, t)),
    page: ({title}, t) => ({title: t('siteVisit.correct'), lead: title, verb: t('siteVisit.save')}),
    flash: 'siteVisit.said.corrected',
  })
  form('centreCorrection', {
    path: `${visitPath(':id', ':visit')}/withdrawal`,
    load,
    ...withdrawalForm(deps, visitWithdrawal),
    page: ({entry}, t) => buildCorrectionFormLabels('withdraw', 'note', entry.place, t),
  })
  router.get(`${visitPath(':id', ':visit')}/print`, async (ctx) => {
    const matter = await requireMatter(ctx, deps)
    const sheet = minutesSheet(matter, await loadVisitWithFiles(ctx, deps, matter.id))
    await showDocument(ctx, deps, 'damrongtham/field/minutes', sheet)
  })
}

async function loadVisitWithFiles(ctx: Ctx, deps: Deps, matterId: string) {
  const all = await listSiteVisits(deps.db, matterId)
  const visit = orNotFound(all.find(({id}) => id === ctx.params.visit))
  return {
    visit,
    nth: all.indexOf(visit) + 1,
    files: await listFileViews(deps, visitSubject, visit.id, translatorFor(ctx)),
  }
}

async function validateVisitDate({db, clock}: Deps, {id, entry}: VisitedMatter, visitedOn: Day | undefined) {
  const today = clock.today()
  if (!visitedOn) return []
  if (visitedOn > today) return [buildFieldError('visitedOn', 'siteVisit.problem.future')]
  return listMatterDateProblems({db, today}, id, {visits: [{id: entry?.id ?? '', visitedOn}]})
}

type LoadedVisit = {visit: VisitTable; nth: number; files: FileView[]}

const minutesSheet = (matter: MatterTable, {visit, nth, files}: LoadedVisit) => ({
  title: `บันทึกการลงพื้นที่ ครั้งที่ ${nth} เรื่องที่ ${matterNumber(matter)}`,
  crumbs: [],
  back: matterPath(matter.id),
  nth: `ครั้งที่ ${nth} ของเรื่องร้องทุกข์ที่ ${matterNumber(matter)}`,
  about: matter.title,
  when: formatDay(visit.visitedOn, 'th', 'long'),
  place: visit.place,
  coordinates: visit.coordinates,
  visitors: visit.visitors.split('\n').filter(Boolean),
  found: visit.found.split('\n').filter(Boolean),
  pictures: buildPictureList(files),
  by: visit.recordedByName,
})

export const visitSection: MatterSection = async ({deps, matter, may, t}) => {
  const rows = await listSiteVisits(deps.db, matter.id)
  const add = {name: 'visit', label: t('siteVisit.add'), href: visitPath(matter.id, 'new'), next: false}
  const links = may.keep && isMatterOpen(matter) ? [add] : []
  if (rows.length === 0) return {ways: links}
  const ids = rows.map(({id}) => id)
  const files = await listFileViewsByRecord(deps, visitSubject, ids, t)
  const visits = rows.map(({id, visitedOn, place, coordinates, visitors, found}, at) => ({
    nth: at + 1,
    visitedOn,
    facts: [
      fact(t('siteVisit.field.place'), place, {note: coordinates}),
      fact(t('siteVisit.field.visitors'), visitors.split(/\n+/).join(', ')),
    ],
    found,
    pictures: buildPictureList(files.get(id) ?? []),
    print: `${visitPath(matter.id, id)}/print`,
    edit: may.keep ? `${visitPath(matter.id, id)}/edit` : null,
    withdraw: may.keep ? `${visitPath(matter.id, id)}/withdrawal` : null,
  }))
  return {ways: links, main: {view: 'damrongtham/field/_visits', model: {visits}, tab: 'visits'}}
}
