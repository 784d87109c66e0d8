import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, correctionForm, loadEntry, type Routes, type ShownForm, translatorFor, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {correctionPage, matterForms} from '../desk/matter-form.ts'
import {placeOf} from '../matter/matter.page.ts'
import {isOpen} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {pictureProblems, pictureWidgets} from './pictures.ts'
import {recordVisit, visitCorrection, visitWithdrawal} from './visit.actions.ts'
import {longestPlace, type VisitInput, visitFields} from './visit.fields.ts'
import {minutesSheet} from './visit.page.ts'
import {visitsOf} from './visit.store.ts'
import {visitPath, visitSubject} from './visit.ts'

export function visitRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'siteVisit')
  const load = loadEntry(deps, (ctx) => openMatter(ctx, deps, 'edit'), visitsOf, 'visit')
  const shared = {
    fields: visitFields,
    view: 'damrongtham/field/form',
    async model(_: MatterTable, shown: ShownForm) {
      const page = await shown.page()
      return {...page, rest: page.form.list.slice(page.form.list.findIndex(({name}) => name === 'coordinates') + 1)}
    },
    check: async (input: Partial<VisitInput>, {receivedOn}: MatterTable) => [
      ...dayProblems(input, receivedOn, deps.clock.today()),
      ...(await pictureProblems(deps, input)),
    ],
  }
  form('siteVisit', {
    path: visitPath(':id', 'new'),
    ...shared,
    requireOpen(matter) {
      if (!isOpen(matter)) throw conflict('siteVisit.problem.ended')
    },
    widgets: () => pictureWidgets([]),
    values: (matter, {state}) => ({
      visitedOn: deps.clock.today(),
      place: placeOf(matter).slice(0, longestPlace),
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
    widgets: async ({entry}, t) => pictureWidgets(await filesFor(deps, visitSubject, entry.id, t)),
    page: ({title}, t) => ({title: t('siteVisit.correct'), lead: title, verb: t('siteVisit.save')}),
    flash: 'siteVisit.said.corrected',
  })
  form('centreCorrection', {
    path: `${visitPath(':id', ':visit')}/withdrawal`,
    load,
    ...withdrawalForm(deps, visitWithdrawal),
    page: ({entry}, t) => correctionPage('withdraw', 'note', entry.place, t),
  })
  router.get(`${visitPath(':id', ':visit')}/print`, async (ctx) => {
    const matter = await openMatter(ctx, deps)
    const sheet = minutesSheet(matter, await visitOf(ctx, deps, matter.id))
    await showDocument(ctx, deps, 'damrongtham/field/minutes', sheet)
  })
}

async function visitOf(ctx: Ctx, deps: Deps, matterId: string) {
  const all = await visitsOf(deps.db, matterId)
  const visit = all.find(({id}) => id === ctx.params.visit)
  if (!visit) throw notFound()
  return {visit, nth: all.indexOf(visit) + 1, files: await filesFor(deps, visitSubject, visit.id, translatorFor(ctx))}
}

/** A visit lies between the day on which its matter came and today. */
function dayProblems({visitedOn}: Partial<VisitInput>, receivedOn: Day, today: Day) {
  const day = visitedOn ?? today
  if (day > today) return [problemAt('visitedOn', 'siteVisit.problem.future')]
  return day < receivedOn ? [problemAt('visitedOn', 'siteVisit.problem.early', {receivedOn})] : []
}
