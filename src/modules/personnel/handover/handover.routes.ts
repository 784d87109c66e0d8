import {transact} from '#core'
import {notFound, orNotFound} from '#lib'
import {showWithSignedCopies} from '#services/documents'
import type {Lang} from '#thai'
import {type Ctx, formGroup, getCallerWithSubmissionId, type PageRouteRegistrar, rowField, translatorFor} from '#web'
import {officialPath} from '../official/official.ts'
import {handBackResponsibilities, handOverResponsibilities} from './handover.actions.ts'
import {
  buildHandBackRowFields,
  buildHandoverRowFields,
  handBackFields,
  handoverFields,
  loadHandoverFormValues,
  resolveHandoverChoices,
} from './handover.fields.ts'
import {refreshHandoverNotice} from './handover.jobs.ts'
import {buildHandoverMemo, handBackPage, handoverPage, readFormerUnitStatus} from './handover.page.ts'
import {
  buildHandoverView,
  calculateHandoverVersion,
  canArrangeHandover,
  type HandoverView,
  readHandover,
} from './handover.read.ts'
import {findHandoverNotice} from './handover.store.ts'
import {handoverPath} from './handover.ts'
import {editableHandoverMemo} from './handover.wording.ts'

export const handoverRoutes: PageRouteRegistrar = (router, deps) => {
  async function load({state: {caller}, params}: Ctx, lang: Lang): Promise<HandoverView> {
    const handover = orNotFound(await readHandover(deps, caller, String(params.id), lang))
    // Handover tasks are recalculated at night, so a task on the Today page may link here when the user has nothing
    // left to do.
    const notice = await findHandoverNotice(deps.db, handover.from.officialId)
    return orNotFound(buildHandoverView(handover, caller, notice?.steps.includes(`"${caller.actor.accountId}"`)))
  }
  /**
   * Recalculates the handover's tasks on the Today page.
   * @returns the path to redirect to
   */
  async function announced({state: {caller}}: Ctx, {handover}: HandoverView): Promise<string> {
    const {officialId} = handover.from
    const after = await refreshHandoverNotice(deps, caller, officialId)
    return after && buildHandoverView(after, caller) ? handoverPath(officialId) : '/'
  }
  const form = formGroup<HandoverView>(router, deps, {
    messages: 'succession',
    load: (ctx) => load(ctx, ctx.state.lang),
    above: ({handover, person}) =>
      canArrangeHandover(handover, person)
        ? [{label: handover.from.name, href: officialPath(handover.from.officialId)}]
        : [],
  })
  form('arrange', {
    path: handoverPath(':id'),
    fields: handoverFields,
    adapt: (view) => ({rows: buildHandoverRowFields(view)}),
    values: (view) => loadHandoverFormValues(deps.db, view),
    version: ({rows, handover}) => calculateHandoverVersion(rows, handover.entries),
    page: ({handover}, t) => ({title: t('succession.title', {name: handover.from.name})}),
    view: 'personnel/handover/show',
    async model(view, {page}, ctx) {
      const plain = await page()
      return {
        ...plain,
        ...handoverPage(view, plain.form, translatorFor(ctx)),
        unitStatus: await readFormerUnitStatus(deps, view, translatorFor(ctx)),
      }
    },
    // Check the successors' names here only if the date is invalid, because `handle` will not run then. Otherwise
    // `handle` reports unknown names together with all other errors.
    check: async (input, view) =>
      input.fromDay ? [] : (await resolveHandoverChoices(deps.db, view, input, view.day)).problems,
    async handle(view, input, {ctx, version}): Promise<string> {
      const {lang} = ctx.state
      await handOverResponsibilities(
        deps,
        getCallerWithSubmissionId(ctx),
        lang === 'th' ? view : await load(ctx, 'th'),
        input,
        version,
      )
      return announced(ctx, view)
    },
    redirect: (location) => location,
  })
  form('return', {
    path: `${handoverPath(':id')}/return`,
    fields: handBackFields,
    adapt: (view) => ({rows: buildHandBackRowFields(view)}),
    values: ({undone}) =>
      Object.fromEntries(undone.map(({entry, item}) => [rowField('outcome', entry.itemKey), item ? 'back' : null])),
    lead: ({handover}) => ({name: handover.from.name}),
    view: 'personnel/handover/return',
    async model(view, {page}, ctx) {
      const plain = await page()
      return {...plain, ...handBackPage(view, plain.form, translatorFor(ctx))}
    },
    async handle(view, input, {ctx}): Promise<string> {
      await transact(deps, getCallerWithSubmissionId(ctx), (tx) => handBackResponsibilities(tx, deps, view, input))
      return announced(ctx, view)
    },
    redirect: (location) => location,
  })
  router.get(`${handoverPath(':id')}/print`, async (ctx) => {
    const view = await load(ctx, 'th')
    if (!view.seesWhole) throw notFound()
    const sheet = {view: 'personnel/handover/print', model: await buildHandoverMemo(deps, view)}
    await showWithSignedCopies(ctx, deps, editableHandoverMemo, view.handover.from.officialId, sheet)
  })
}
